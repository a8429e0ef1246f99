import type { FieldError, JSONSchemaProps } from "@reconcile/api";
import { schemas } from "../databases";
import { Journey } from "./journey";
import type { Builder, Context } from "./student";

const reasons: Readonly<Record<string, string>> = {
  FieldValueRequired: "required",
  FieldValueForbidden: "forbidden",
  FieldValueInvalid: "invalid",
};

/** Where a schema is not structural, and in which way: `properties[spec].type: required`. The words are the student's own. */
function problems(t: Context, schema: JSONSchemaProps) {
  const journey = new Journey(t);
  const found = t.student.structural.structuralErrors("", journey.show("schema", schema));
  journey.show("checked", schema, found);
  return Array.isArray(found)
    ? found.map(({ field, type }: FieldError) => `${field}: ${reasons[type] ?? type}`).sort()
    : found;
}

const object = (properties: Record<string, JSONSchemaProps>): JSONSchemaProps => ({
  type: "object",
  properties,
});

/** Checks the errors of each schema, which stands at the path `s`. */
function expectEach(
  t: Context,
  place: "root" | "field" | "item",
  cases: readonly [JSONSchemaProps, errors: string[]][],
): void {
  for (const [schema, expected] of cases) {
    const call = `structuralErrors("s", ${JSON.stringify(schema)}, "${place}")`;
    const found = t.student.structural.structuralErrors("s", schema, place);
    t.expect(found.map(({ field, type }) => `${field}: ${reasons[type] ?? type}`).sort(), {
      en: `The errors from ${call}`,
      zh: `${call} 返回的错误`,
    }).toEqual(expected.map((error) => `s.${error}`));
  }
}

const text: JSONSchemaProps = { type: "string" };
const keeps: JSONSchemaProps = { "x-kubernetes-preserve-unknown-fields": true };

export function structuralTests(lab: Builder): void {
  lab.test(
    "structural.types",
    {
      en: "Every field, item and value of a map needs a type",
      zh: "每个字段、列表元素和映射的值都要有 type",
    },
    (t) => {
      t.expect(problems(t, schemas.v1), {
        en: "What is wrong with the schema of a Database, which is structural",
        zh: "Database 的 schema 是结构化的，有什么错误",
      }).toEqual([]);
      const schema = object({
        engine: {},
        users: { type: "array", items: {} },
        labels: { type: "object", additionalProperties: {} },
      });
      t.expect(problems(t, schema), {
        en: "What is wrong if engine, the items of users and the values of labels have no type",
        zh: "engine、users 的元素和 labels 的值都没有写 type，有什么错误",
      }).toEqual([
        "properties[engine].type: required",
        "properties[labels].additionalProperties.type: required",
        "properties[users].items.type: required",
      ]);
      expectEach(t, "item", [
        [
          { properties: { a: object({ b: {} }) } },
          ["properties[a].properties[b].type: required", "type: required"],
        ],
        [{ type: "object", additionalProperties: true }, []],
        [{ type: "object", additionalProperties: { type: "array", items: text } }, []],
      ]);
    },
  );

  lab.test(
    "structural.any-type",
    {
      en: "No type is needed where an integer or a string is allowed, or unknown fields are kept",
      zh: "允许整数或字符串、或者保留未知字段的地方，不需要 type",
    },
    (t) => {
      const schema = object({
        port: {
          "x-kubernetes-int-or-string": true,
          anyOf: [{ type: "integer" }, { type: "string" }],
        },
        config: { "x-kubernetes-preserve-unknown-fields": true },
      });
      t.expect(problems(t, schema), {
        en: "What is wrong with port and config. The anyOf of port is the one form in which types may stand there (withoutIntOrString)",
        zh: "port 和 config 有什么错误。port 的 anyOf 是唯一允许在里面写 type 的形式（withoutIntOrString）",
      }).toEqual([]);
      expectEach(t, "field", [
        [{ ...keeps, properties: { a: {} } }, ["properties[a].type: required"]],
        [{ "x-kubernetes-preserve-unknown-fields": false }, ["type: required"]],
        [{ type: "array", items: { "x-kubernetes-int-or-string": true } }, []],
      ]);
    },
  );

  lab.test(
    "structural.root",
    {
      en: "A custom resource is an object, and a list says what its items are",
      zh: "自定义资源必须是对象，列表必须说明元素的样子",
    },
    (t) => {
      t.expect(
        [
          problems(t, {}),
          problems(t, { type: "string" }),
          problems(t, object({ users: { type: "array" } })),
        ],
        {
          en: "What is wrong with a schema without a type, with one for a string, and with a list without items",
          zh: "没有 type 的 schema、字符串的 schema、没有 items 的列表，各有什么错误",
        },
      ).toEqual([["type: required"], ["type: invalid"], ["properties[users].items: required"]]);
      expectEach(t, "root", [
        [{ type: "array" }, ["items: required", "type: invalid"]],
        [{ ...keeps, type: "string" }, ["type: invalid"]],
      ]);
      expectEach(t, "item", [[{ ...keeps, type: "array" }, ["items: required"]]]);
    },
  );

  lab.test(
    "structural.branches",
    {
      en: "allOf, anyOf, oneOf and not may restrict values, but not define them",
      zh: "allOf、anyOf、oneOf 和 not 只能限制取值，不能定义结构",
    },
    (t) => {
      const size: JSONSchemaProps = {
        type: "string",
        anyOf: [{ pattern: "Gi$" }, { type: "string", default: "1Ti" }],
        not: { allOf: [{ nullable: true }] },
      };
      t.expect(problems(t, object({ size })), {
        en: "What is wrong with an anyOf that has a type and a default, and with a not that has nullable within an allOf",
        zh: "anyOf 里写了 type 和 default，not 的 allOf 里写了 nullable，有什么错误",
      }).toEqual([
        "properties[size].anyOf[1].default: forbidden",
        "properties[size].anyOf[1].type: forbidden",
        "properties[size].not.allOf[0].nullable: forbidden",
      ]);
    },
  );

  lab.test(
    "structural.inside-branches",
    {
      en: "The same goes for fields and items inside them",
      zh: "它们里面的字段和列表元素同样如此",
    },
    (t) => {
      const schema: JSONSchemaProps = {
        ...object({ users: { type: "array", items: { type: "string" } } }),
        oneOf: [{ properties: { users: { items: { type: "string" } } } }],
      };
      t.expect(problems(t, schema), {
        en: "What is wrong with a oneOf that names the type of the items of users",
        zh: "oneOf 里写了 users 元素的 type，有什么错误",
      }).toEqual(["oneOf[0].properties[users].items.type: forbidden"]);
      expectEach(t, "item", [
        [
          {
            ...object({ a: text, b: text }),
            not: { type: "object", properties: { a: { anyOf: [text] }, b: { default: "" } } },
          },
          [
            "not.properties[a].anyOf[0].type: forbidden",
            "not.properties[b].default: forbidden",
            "not.type: forbidden",
          ],
        ],
        [{ "x-kubernetes-int-or-string": true, oneOf: [text] }, ["oneOf[0].type: forbidden"]],
      ]);
    },
  );

  lab.test(
    "structural.complete",
    {
      en: "A field that they restrict must also be defined outside",
      zh: "它们提到的字段，在外面也必须有定义",
    },
    (t) => {
      const schema: JSONSchemaProps = {
        ...object({ engine: { type: "string" } }),
        allOf: [{ properties: { engine: { minLength: 1 }, size: { minLength: 1 } } }],
      };
      t.expect(problems(t, schema), {
        en: "What is wrong with an allOf that restricts engine and size, of which the schema knows engine only. Pruning would remove size before anybody checks it",
        zh: "allOf 限制了 engine 和 size，而 schema 只定义了 engine，有什么错误。size 还没检查就会被裁剪掉",
      }).toEqual(["properties[size]: required"]);
      const names = (name: string, inner: JSONSchemaProps = {}) => ({
        properties: { [name]: inner },
      });
      expectEach(t, "root", [
        [
          { type: "object", anyOf: [names("a"), { not: names("b") }] },
          ["properties[a]: required", "properties[b]: required"],
        ],
        [
          {
            ...object({ a: object({ b: text }) }),
            oneOf: [names("a", names("b")), names("a", names("a"))],
          },
          ["properties[a].properties[a]: required"],
        ],
        [
          { ...object({ a: text }), not: names("a", { items: {} }) },
          ["properties[a].items: required"],
        ],
        [
          {
            ...object({ a: { type: "array", items: object({ b: text }) } }),
            allOf: [names("a", { items: { properties: { b: {}, c: {} } } })],
          },
          ["properties[a].items.properties[c]: required"],
        ],
      ]);
      expectEach(t, "field", [[{ type: "object", anyOf: [names("a")] }, []]]);
    },
  );
}
