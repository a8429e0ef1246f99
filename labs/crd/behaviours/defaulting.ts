import { deepCopy, type JSONSchemaProps } from "@reconcile/api";
import { Journey } from "./journey";
import type { Builder, Context } from "./student";

const size: JSONSchemaProps = { type: "string", default: "10Gi" };

function applyDefaults<T>(t: Context, value: T, schema: JSONSchemaProps): T {
  const journey = new Journey(t);
  const object = journey.show("sent", value);
  t.student.defaulting.applyDefaults(object, schema);
  return journey.show("defaulted", object);
}

const listOf = (items: JSONSchemaProps): JSONSchemaProps => ({ type: "array", items });
const mapOf = (values: JSONSchemaProps): JSONSchemaProps => ({
  type: "object",
  additionalProperties: values,
});
const withA = (a: JSONSchemaProps): JSONSchemaProps => ({ type: "object", properties: { a } });

/** Checks what one of the two functions makes of each value. */
function expectEach(
  t: Context,
  name: "applyDefaults" | "dropNulls",
  cases: readonly [JSONSchemaProps | undefined, sent: unknown, expected: unknown][],
): void {
  for (const [schema, sent, expected] of cases) {
    const value = deepCopy(sent);
    t.student.defaulting[name](value, schema);
    const call = `${name}(${JSON.stringify(sent)}, ${JSON.stringify(schema)})`;
    t.expect(value, { en: `The value after ${call}`, zh: `调用 ${call} 之后的值` }).toEqual(
      expected,
    );
  }
}

export function defaultingTests(lab: Builder): void {
  lab.test(
    "defaulting.missing",
    { en: "A missing field gets its default", zh: "缺少的字段填上默认值" },
    (t) => {
      const schema: JSONSchemaProps = { type: "object", properties: { size } };
      t.expect(applyDefaults(t, {}, schema), {
        en: "{} with the default 10Gi for size",
        zh: "{}，size 的默认值是 10Gi",
      }).toEqual({ size: "10Gi" });
      expectEach(t, "applyDefaults", [
        [
          { properties: { a: { default: 0 }, b: { default: false }, c: { default: "" } } },
          {},
          { a: 0, b: false, c: "" },
        ],
        [withA({ ...size, nullable: true }), {}, { a: "10Gi" }],
        [withA({ type: "string" }), { unknown: [{}] }, { unknown: [{}] }],
        [undefined, { a: [null] }, { a: [null] }],
      ]);
    },
  );

  lab.test(
    "defaulting.present",
    {
      en: "A field that is there stays as it is, even if it is 0, false or empty",
      zh: "已有的字段保持不变，哪怕是 0、false 或空字符串",
    },
    (t) => {
      const value = { replicas: 0, backups: false, size: "" };
      const schema: JSONSchemaProps = {
        type: "object",
        properties: {
          replicas: { type: "integer", default: 1 },
          backups: { type: "boolean", default: true },
          size,
        },
      };
      t.expect(applyDefaults(t, value, schema), {
        en: "replicas 0, backups false and an empty size; the defaults are 1, true and 10Gi",
        zh: "replicas 为 0，backups 为 false，size 为空；默认值分别是 1、true 和 10Gi",
      }).toEqual(value);
    },
  );

  lab.test(
    "defaulting.depth",
    {
      en: "Defaults apply at every depth: in objects, lists and maps",
      zh: "默认值在每一层都生效：对象、列表和映射里都是",
    },
    (t) => {
      const volume: JSONSchemaProps = { type: "object", properties: { size } };
      const schema: JSONSchemaProps = {
        type: "object",
        properties: {
          main: volume,
          list: { type: "array", items: volume },
          map: { type: "object", additionalProperties: volume },
        },
      };
      t.expect(
        applyDefaults(t, { main: {}, list: [{}, { size: "1Gi" }], map: { logs: {} } }, schema),
        {
          en: "Volumes in an object, a list and a map; one of them has a size",
          zh: "对象、列表和映射里的卷，其中一个写了 size",
        },
      ).toEqual({
        main: { size: "10Gi" },
        list: [{ size: "10Gi" }, { size: "1Gi" }],
        map: { logs: { size: "10Gi" } },
      });
    },
  );

  lab.test(
    "defaulting.parent",
    {
      en: "A missing object is not created just because fields in it have defaults",
      zh: "缺少的对象不会因为里面的字段有默认值就凭空出现",
    },
    (t) => {
      const schema: JSONSchemaProps = {
        type: "object",
        properties: {
          storage: { type: "object", properties: { size } },
          logs: { type: "object", default: {}, properties: { size } },
        },
      };
      t.expect(applyDefaults(t, {}, schema), {
        en: "{}; storage and logs both have a size with a default, and logs has the default {} itself",
        zh: "{}；storage 和 logs 里的 size 都有默认值，而 logs 自己的默认值是 {}",
      }).toEqual({ logs: { size: "10Gi" } });
    },
  );

  lab.test(
    "defaulting.null",
    {
      en: "null is replaced by the default, unless the field is nullable",
      zh: "null 会被默认值替换，除非字段是 nullable",
    },
    (t) => {
      const schema: JSONSchemaProps = {
        type: "object",
        properties: {
          size,
          limit: { ...size, nullable: true },
          sizes: { type: "array", items: size },
        },
      };
      t.expect(applyDefaults(t, { size: null, limit: null, sizes: [null, "1Gi"] }, schema), {
        en: "size, limit and the first of sizes are null, and have the default 10Gi. Only limit is nullable",
        zh: "size、limit 和 sizes 的第一个元素都是 null，默认值都是 10Gi。只有 limit 是 nullable",
      }).toEqual({ size: "10Gi", limit: null, sizes: ["10Gi", "1Gi"] } as never);
      expectEach(t, "applyDefaults", [
        [mapOf(size), { a: null, b: "" }, { a: "10Gi", b: "" }],
        [listOf({ ...size, nullable: true }), [null], [null]],
        [listOf({ type: "integer", default: 1 }), [0, null], [0, 1]],
        [listOf({ type: "integer", default: 0 }), [null], [0]],
        [listOf({ ...withA(size), default: {} }), [null], [{ a: "10Gi" }]],
        [listOf(listOf(withA(size))), [null, [{}, "text"]], [null, [{ a: "10Gi" }, "text"]]],
        [withA(withA(size)), { a: null }, { a: null }],
        [withA({ type: "array" }), { a: [null] }, { a: [null] }],
      ]);
    },
  );

  lab.test(
    "defaulting.copy",
    {
      en: "Each object gets a default of its own, not the schema's",
      zh: "每个对象得到自己的一份默认值，而不是 schema 里的那一份",
    },
    (t) => {
      const schema: JSONSchemaProps = {
        type: "object",
        properties: { labels: { type: "object", default: { app: "db" } } },
      };
      const [first, second]: { labels?: Record<string, string> }[] = [{}, {}];
      t.student.defaulting.applyDefaults(first, schema);
      if (first?.labels) first.labels.app = "changed";
      t.student.defaulting.applyDefaults(second, schema);
      t.expect(second, {
        en: "A second object with the default labels { app: db }, after the labels of the first one were changed",
        zh: "先修改第一个对象的 labels，再看第二个对象得到的默认值 { app: db }",
      }).toEqual({ labels: { app: "db" } });
      const tagged = (): JSONSchemaProps => ({ type: "object", default: { tags: ["db"] } });
      for (const [holder, value] of [
        [listOf(tagged()), [null, null]],
        [mapOf(tagged()), { a: null, b: null }],
      ] as const) {
        const before = JSON.stringify(holder);
        t.student.defaulting.applyDefaults(value, holder);
        const [one, other] = Object.values(value) as ({ tags?: string[] } | null)[];
        one?.tags?.push("changed");
        t.expect([other, JSON.stringify(holder)], {
          en: `Two nulls get the default of ${before}. Then a tag is added to the first. The second one, and the schema`,
          zh: `两个 null 按 ${before} 填入默认值，随后给第一个添加一个 tag。第二个的值，以及 schema`,
        }).toEqual([{ tags: ["db"] }, before]);
      }
    },
  );

  lab.test(
    "defaulting.drop-nulls",
    {
      en: "null is removed if it is not allowed and there is no default",
      zh: "既不允许为 null 又没有默认值时，删除 null",
    },
    (t) => {
      const text: JSONSchemaProps = { type: "string" };
      const schema: JSONSchemaProps = {
        type: "object",
        properties: {
          engine: text,
          limit: { ...text, nullable: true },
          size,
          storage: { type: "object", properties: { name: text } },
        },
      };
      const journey = new Journey(t);
      const object = journey.show("sent", {
        engine: null,
        limit: null,
        size: null,
        storage: { name: null },
      });
      t.student.defaulting.dropNulls(object, schema);
      t.expect(journey.show("without nulls", object), {
        en: "dropNulls for engine, limit (nullable), size (has a default) and storage.name, all of them null. applyDefaults will replace that of size",
        zh: "engine、limit（nullable）、size（有默认值）和 storage.name 都是 null，经过 dropNulls。size 的 null 之后由 applyDefaults 替换",
      }).toEqual({ limit: null, size: null, storage: {} } as never);
      expectEach(t, "dropNulls", [
        [listOf(withA(text)), [null, { a: null }, { a: "" }], [null, {}, { a: "" }]],
        [mapOf({ type: "integer" }), { a: null, b: 0, c: null }, { b: 0 }],
        [mapOf(withA(text)), { x: { a: null } }, { x: {} }],
        [withA({ type: "boolean", default: false }), { a: null }, { a: null }],
        [withA({ ...withA(text), nullable: true, default: {} }), { a: { a: null } }, { a: {} }],
        [withA(text), { b: null, c: [{ a: null }] }, { b: null, c: [{ a: null }] }],
        [undefined, { a: null }, { a: null }],
      ]);
    },
  );
}
