import type { FieldError, JSONSchemaProps } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { schemas } from "../databases";
import { Journey } from "./journey";
import type { Builder, Context } from "./student";

const reasons: Readonly<Record<string, string>> = {
  FieldValueRequired: "required",
  FieldValueForbidden: "forbidden",
  FieldValueInvalid: "invalid",
};

/** Where a schema is not structural, and in which way: `properties[spec].type: required`. The words are the student's own. */
export function problems(t: Context, schema: JSONSchemaProps) {
  const journey = new Journey(t);
  const found = t.student.structural.structuralErrors("", frozen(journey.show("schema", schema)));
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
    const found = t.student.structural.structuralErrors("s", frozen(schema), place);
    t.expect(found.map(({ field, type }) => `${field}: ${reasons[type] ?? type}`).sort(), {
      en: `${call} returned the wrong errors`,
      zh: `${call} 返回的错误不对`,
    }).toEqual(expected.map((error) => `s.${error}`));
  }
}

const text: JSONSchemaProps = { type: "string" };
const keeps: JSONSchemaProps = { "x-kubernetes-preserve-unknown-fields": true };

export function structuralTests(lab: Builder): void {
  lab.test(
    "structural.types",
    {
      en: "Every field, list item and map value needs a type",
      zh: "每个字段、列表元素和 map 的值都要有 type",
    },
    (t) => {
      t.expect(problems(t, schemas.v1), {
        en: "The Database schema is structural, so there should be no errors",
        zh: "Database 的 schema 是结构化的，不应有错误",
      }).toEqual([]);
      const schema = object({
        engine: {},
        users: { type: "array", items: {} },
        labels: { type: "object", additionalProperties: {} },
      });
      t.expect(problems(t, schema), {
        en: "The field engine, the items of users and the values of labels have no type. Each should be reported",
        zh: "engine、users 的元素和 labels 的值都没有 type，三处都应报错",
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
      en: "No type is needed with int-or-string or preserve-unknown-fields",
      zh: "带有 int-or-string 或 preserve-unknown-fields 时不需要 type",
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
        en: "The field port is int-or-string, and the field config preserves unknown fields, so there should be no errors. Use withoutIntOrString to allow the types in port's anyOf",
        zh: "port 是 int-or-string，config 保留未知字段，所以不应有错误。请用 withoutIntOrString 放行 port 的 anyOf 里的 type",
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
      en: "The root must be an object, and an array must have items",
      zh: "根必须是 object，array 必须有 items",
    },
    (t) => {
      t.expect(
        {
          "root without a type": problems(t, {}),
          "root of type string": problems(t, { type: "string" }),
          "array without items": problems(t, object({ users: { type: "array" } })),
        },
        {
          en: "Each of these three schemas should produce one error",
          zh: "这三个 schema 应各产生一个错误",
        },
      ).toEqual({
        "root without a type": ["type: required"],
        "root of type string": ["type: invalid"],
        "array without items": ["properties[users].items: required"],
      });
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
      en: "allOf, anyOf, oneOf and not can restrict values, but not define structure",
      zh: "allOf、anyOf、oneOf 和 not 只能限制取值，不能定义结构",
    },
    (t) => {
      const size: JSONSchemaProps = {
        type: "string",
        anyOf: [{ pattern: "Gi$" }, { type: "string", default: "1Ti" }],
        not: { allOf: [{ nullable: true }] },
      };
      t.expect(problems(t, object({ size })), {
        en: "An anyOf sets type and default, and an allOf inside a not sets nullable. All three keywords should be reported as forbidden",
        zh: "anyOf 里写了 type 和 default，not 内部的 allOf 里写了 nullable，三处都应报 forbidden",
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
      en: "Fields and items inside allOf, anyOf, oneOf and not cannot define structure either",
      zh: "allOf、anyOf、oneOf 和 not 内部的字段和元素也不能定义结构",
    },
    (t) => {
      const schema: JSONSchemaProps = {
        ...object({ users: { type: "array", items: { type: "string" } } }),
        oneOf: [{ properties: { users: { items: { type: "string" } } } }],
      };
      t.expect(problems(t, schema), {
        en: "A oneOf sets the type of the items in the list users, which should be reported as forbidden",
        zh: "oneOf 里写了 users 元素的 type，应报 forbidden",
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
      en: "A field used in allOf, anyOf, oneOf or not must also be defined outside it",
      zh: "allOf、anyOf、oneOf 和 not 里提到的字段，在外层也必须有定义",
    },
    (t) => {
      const schema: JSONSchemaProps = {
        ...object({ engine: { type: "string" } }),
        allOf: [{ properties: { engine: { minLength: 1 }, size: { minLength: 1 } } }],
      };
      t.expect(problems(t, schema), {
        en: "An allOf restricts the field size, which the outer schema does not define. That should be an error, because size would be pruned before validation",
        zh: "allOf 限制了 size，但外层 schema 没有定义它。size 在校验之前就会被裁剪掉，所以应报错",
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
