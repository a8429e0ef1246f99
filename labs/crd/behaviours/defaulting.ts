import { deepCopy, type JSONSchemaProps } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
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
    t.expect(value, {
      en: `The value is wrong after ${call}`,
      zh: `调用 ${call} 之后，值与预期不符`,
    }).toEqual(expected);
  }
}

export function defaultingTests(lab: Builder): void {
  lab.test(
    "defaulting.missing",
    { en: "A missing field gets its default", zh: "缺少的字段填上默认值" },
    (t) => {
      const schema: JSONSchemaProps = { type: "object", properties: { size } };
      t.expect(applyDefaults(t, {}, schema), {
        en: "An empty object should get the default size, 10Gi",
        zh: "空对象应得到 size 的默认值 10Gi",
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
      en: "An existing field keeps its value, even if it is 0, false or empty",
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
        en: "0, false and the empty string are real values, so defaults should not replace them",
        zh: "0、false 和空字符串都是有效的值，不应被默认值替换",
      }).toEqual(value);
    },
  );

  lab.test(
    "defaulting.depth",
    {
      en: "Defaults apply at every depth, in objects, lists and maps",
      zh: "默认值在对象、列表和 map 的每一层都生效",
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
          en: "Every volume without a size should get the default, whether it is in an object, a list or a map",
          zh: "无论位于对象、列表还是 map 里，没有 size 的卷（volume）都应得到默认值",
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
      en: "A missing object is not created just because its fields have defaults",
      zh: "不会因为内部字段有默认值就创建缺少的对象",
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
        en: "The objects storage and logs each have a field with a default, but only logs has a default of its own. Only logs should be created",
        zh: "storage 和 logs 的内部字段都有默认值，但只有 logs 自己有默认值，所以只应创建 logs",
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
        en: "The fields size and limit, and the first item of the list sizes, are null. Each should get the default 10Gi, except limit, which is nullable",
        zh: "size、limit 和 sizes 的第一个元素都是 null。除了 nullable 的 limit，其余都应得到默认值 10Gi",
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
      en: "Each object gets its own copy of a default",
      zh: "每个对象得到默认值的独立副本",
    },
    (t) => {
      const schema: JSONSchemaProps = {
        type: "object",
        properties: { labels: { type: "object", default: { app: "db" } } },
      };
      const first: { labels?: Record<string, string> } = {};
      const second: { labels?: Record<string, string> } = {};
      t.student.defaulting.applyDefaults(first, schema);
      if (first?.labels) first.labels.app = "changed";
      t.student.defaulting.applyDefaults(second, schema);
      t.expect(second, {
        en: "Changing the first object's default labels should not affect the second object",
        zh: "修改第一个对象的默认 labels，不应影响第二个对象",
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
        t.expect(
          { second: other, schema: JSON.stringify(holder) },
          {
            en: `Two null values get their defaults from the schema ${before}. Adding a tag to the first should change neither the second nor the schema`,
            zh: `两个 null 按 ${before} 填入默认值。给第一个添加 tag，不应影响第二个，也不应影响 schema`,
          },
        ).toEqual({ second: { tags: ["db"] }, schema: before });
      }
    },
  );

  lab.test(
    "defaulting.drop-nulls",
    {
      en: "A null field is removed if it is not nullable and has no default",
      zh: "既不允许为 null 又没有默认值时，删除 null",
    },
    (t) => {
      const text: JSONSchemaProps = { type: "string" };
      const schema: JSONSchemaProps = frozen({
        type: "object",
        properties: {
          engine: text,
          limit: { ...text, nullable: true },
          size,
          storage: { type: "object", properties: { name: text } },
        },
      });
      const journey = new Journey(t);
      const object = journey.show("sent", {
        engine: null,
        limit: null,
        size: null,
        storage: { name: null },
      });
      t.student.defaulting.dropNulls(object, schema);
      t.expect(journey.show("without nulls", object), {
        en: "dropNulls should remove the null fields engine and storage.name. It should keep limit, which is nullable, and size, which has a default",
        zh: "dropNulls 应删除值为 null 的 engine 和 storage.name，保留 nullable 的 limit 和有默认值的 size",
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
