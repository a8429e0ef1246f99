import { fieldErrorText, type FieldError, type JSONSchemaProps } from "@reconcile/api";
import { schemas } from "../databases";
import { Journey } from "./journey";
import type { Builder, Context } from "./student";

/** What is found wrong, as a user reads it, sorted. */
function problems(t: Context, value: unknown, schema: JSONSchemaProps, path = "", old?: unknown) {
  const journey = new Journey(t);
  if (old !== undefined) journey.show("old", old);
  const sent = journey.show("sent", value);
  const found = t.student.validation.validateValue(path, sent, schema, old);
  journey.show("checked", value, found);
  return Array.isArray(found)
    ? found.map((error: FieldError) => fieldErrorText(error)).sort()
    : found;
}

const wrongType = (path: string, is: string, wanted: string) =>
  `${path}: Invalid value: "${is}": ${path} in body must be of type ${wanted}: "${is}"`;

/** Checks the kinds and paths of the errors for each value, which stands at `spec`. */
function expectEach(
  t: Context,
  cases: readonly [JSONSchemaProps, value: unknown, errors: string[], old?: unknown][],
): void {
  for (const [schema, value, expected, old] of cases) {
    const found = t.student.validation.validateValue("spec", value, schema, old);
    const call = `validateValue("spec", ${[value, schema, ...(old === undefined ? [] : [old])].map((one) => JSON.stringify(one)).join(", ")})`;
    t.expect(
      found.map((error) => fieldErrorText(error).split(": ").slice(0, 2).join(": ")).sort(),
      {
        en: `The path and kind of each error from ${call}`,
        zh: `${call} 返回的每个错误的路径和种类`,
      },
    ).toEqual(expected);
  }
}

const invalid = (path = "spec") => `${path}: Invalid value`;
const text: JSONSchemaProps = { type: "string" };

export function validationTests(lab: Builder): void {
  lab.test(
    "validation.type",
    { en: "A value of the wrong type is an error", zh: "类型不对的值是错误" },
    (t) => {
      const replicas: JSONSchemaProps = { type: "integer" };
      t.expect(problems(t, "3", replicas, "spec.replicas"), {
        en: 'What is wrong with the text "3" where an integer belongs',
        zh: '应该是整数的地方写了字符串 "3"，有什么错误',
      }).toEqual([wrongType("spec.replicas", "string", "integer")]);
      t.expect(problems(t, 3, replicas, "spec.replicas"), {
        en: "What is wrong with the number 3 there",
        zh: "写数字 3 时有什么错误",
      }).toEqual([]);
    },
  );

  lab.test(
    "validation.numbers",
    {
      en: "An integer is a number, too; with x-kubernetes-int-or-string an integer or a string is right",
      zh: "整数也是 number；有 x-kubernetes-int-or-string 时，整数和字符串都对",
    },
    (t) => {
      const port: JSONSchemaProps = { "x-kubernetes-int-or-string": true };
      const found = [
        problems(t, 3, { type: "number" }, "a"),
        problems(t, 1.5, port, "b"),
        problems(t, 80, port, "c"),
        problems(t, "http", port, "d"),
        problems(t, [], {}, "e"),
      ];
      t.expect(found, {
        en: "What is wrong with 3 as a number; with 1.5, 80 and http as int-or-string; with a list where the schema names no type",
        zh: "3 作为 number；1.5、80、http 作为 int-or-string；schema 没有写类型时的列表。各有什么错误",
      }).toEqual([[], [wrongType("b", "number", "integer,string")], [], [], []]);
      expectEach(t, [
        [{ type: "number" }, 1.5, []],
        [{ type: "number" }, "1", [invalid()]],
        [text, 0, [invalid()]],
        [{ type: "object" }, [], [invalid()]],
        [port, true, [invalid()]],
      ]);
      t.expect(problems(t, 1.5, { type: "integer" }, "a"), {
        en: "The errors for 1.5 where an integer belongs",
        zh: "应该是整数的地方写了 1.5，得到的错误",
      }).toContain(wrongType("a", "number", "integer"));
    },
  );

  lab.test(
    "validation.null",
    {
      en: "null is valid only where the schema says nullable",
      zh: "只有 schema 写了 nullable，null 才有效",
    },
    (t) => {
      t.expect(
        [
          problems(t, null, { type: "string" }, "size"),
          problems(t, null, { type: "string", nullable: true, minLength: 1 }, "limit"),
        ],
        {
          en: "What is wrong with null as a string, and as a string that is nullable",
          zh: "null 作为字符串，以及作为 nullable 的字符串，各有什么错误",
        },
      ).toEqual([[wrongType("size", "null", "string")], []]);
      expectEach(t, [
        [{ ...text, nullable: true }, false, [invalid()]],
        [{ ...text, nullable: false }, null, [invalid()]],
        [{}, null, []],
        [{ "x-kubernetes-int-or-string": true, nullable: true }, null, []],
        [{ type: "object", nullable: true, required: ["a"], not: {} }, null, []],
      ]);
    },
  );

  lab.test(
    "validation.fields",
    {
      en: "Errors name the path of the field, also in lists and maps",
      zh: "错误会指出字段的路径，在列表和映射里也一样",
    },
    (t) => {
      const user: JSONSchemaProps = { type: "object", properties: { name: { type: "string" } } };
      const schema: JSONSchemaProps = {
        type: "object",
        properties: {
          users: { type: "array", items: user },
          labels: { type: "object", additionalProperties: { type: "string" } },
        },
      };
      t.expect(problems(t, { users: [{ name: "ann" }, { name: 7 }], labels: { app: 1 } }, schema), {
        en: "What is wrong if the name of the second user and the label app are numbers",
        zh: "第二个用户的 name 和标签 app 都写成了数字，有什么错误",
      }).toEqual([
        wrongType("labels.app", "integer", "string"),
        wrongType("users[1].name", "integer", "string"),
      ]);
      expectEach(t, [
        [{ items: text }, [1, "a", null], [invalid("spec[0]"), invalid("spec[2]")]],
        [{ items: { items: text } }, [[], ["a", 1]], [invalid("spec[1][1]")]],
        [
          { properties: { a: text, b: text, c: text } },
          { unknown: 1, a: null, b: false },
          [invalid("spec.a"), invalid("spec.b")],
        ],
        [{ type: "array" }, [1], []],
        [{ type: "array", items: text }, "a", [invalid()]],
      ]);
    },
  );

  lab.test(
    "validation.required",
    { en: "A required field that is missing is an error", zh: "缺少 required 的字段是错误" },
    (t) => {
      t.expect(problems(t, { spec: { replicas: 1 } }, schemas.v1), {
        en: "What is wrong with a Database without spec.engine",
        zh: "Database 没有 spec.engine，有什么错误",
      }).toEqual(["spec.engine: Required value"]);
      const required = { required: ["a", "b", "c"] };
      expectEach(t, [
        [required, { b: 1 }, ["spec.a: Required value", "spec.c: Required value"]],
        [required, { a: 0, b: false, c: "" }, []],
        [{ required: ["a"], properties: { a: { ...text, nullable: true } } }, { a: null }, []],
        [
          { required: ["a"], properties: { b: text } },
          { b: 1 },
          ["spec.a: Required value", invalid("spec.b")],
        ],
        [{ properties: { storage: required } }, {}, []],
        [required, [], []],
      ]);
    },
  );

  lab.test(
    "validation.enum",
    {
      en: "A value that is not in the enum is an error",
      zh: "不在 enum 里的值是错误",
    },
    (t) => {
      t.expect(problems(t, { spec: { engine: "oracle" } }, schemas.v1), {
        en: "What is wrong with the engine oracle",
        zh: "engine 写了 oracle，有什么错误",
      }).toEqual([
        'spec.engine: Unsupported value: "oracle": supported values: "postgres", "mysql"',
      ]);
      const unsupported = ["spec: Unsupported value"];
      expectEach(t, [
        [{ enum: [1, { a: 1, b: [2] }] }, { b: [2], a: 1 }, []],
        [{ enum: [1, 0] }, 0, []],
        [{ enum: ["0"] }, 0, unsupported],
      ]);
    },
  );

  lab.test(
    "validation.keywords",
    {
      en: "Limits, patterns and combinations of schemas are checked",
      zh: "检查上下限、正则表达式和 schema 的组合",
    },
    (t) => {
      const schema: JSONSchemaProps = {
        type: "object",
        properties: { replicas: { type: "integer", minimum: 1 }, a: { type: "string" } },
        not: { required: ["a"] },
      };
      t.expect(problems(t, { replicas: 0, a: "" }, schema, "spec"), {
        en: "What is wrong with replicas 0 (at least 1) and a field a, which a `not` forbids. keywordErrors and combinationErrors find it",
        zh: "replicas 为 0（至少为 1），还有 `not` 不允许的字段 a，有什么错误。由 keywordErrors 和 combinationErrors 检查",
      }).toEqual([
        "spec.replicas: Invalid value: 0: spec.replicas in body should be greater than or equal to 1",
        'spec: Invalid value: "": "spec" must not validate the schema (not)',
      ]);
      expectEach(t, [
        [{ minimum: 1 }, 0, [invalid()]],
        [{ minItems: 2, items: text }, [1], [invalid(), invalid("spec[0]")]],
        [{ anyOf: [{ minimum: 5 }, { maximum: 1 }] }, 0, []],
      ]);
    },
  );

  lab.test(
    "validation.unchanged",
    {
      en: "What an update leaves as it was is not an error, even if the schema is stricter today",
      zh: "更新时没有改动的部分不算错误，哪怕 schema 后来变严了",
    },
    (t) => {
      const old = { spec: { engine: "oracle", replicas: 1 } };
      t.expect(problems(t, { spec: { engine: "oracle", replicas: 2 } }, schemas.v1, "", old), {
        en: "An update changes replicas. The engine oracle was allowed when the object was made",
        zh: "这次更新只改了 replicas。创建对象时，engine 还可以是 oracle",
      }).toEqual([]);
      t.expect(problems(t, { spec: { engine: "db2", replicas: 1 } }, schemas.v1, "", old), {
        en: "An update changes the engine from oracle to db2, which is not allowed either",
        zh: "这次更新把 engine 从 oracle 改成 db2，db2 也不在允许的范围内",
      }).toEqual(['spec.engine: Unsupported value: "db2": supported values: "postgres", "mysql"']);
      const fields = { properties: { a: text, b: text } };
      expectEach(t, [
        [{ minimum: 1 }, 0, [], 0],
        [text, null, [], null],
        [fields, { a: 0, b: "new" }, [], { a: 0, b: "old" }],
        [{ ...fields, required: ["c"] }, { b: "", a: "" }, [], { a: "", b: "" }],
        [{ required: ["c"] }, { a: 1 }, ["spec.c: Required value"], { a: 1, c: 1 }],
        [fields, { a: 1, b: 1 }, [invalid("spec.b")], { a: 1 }],
        [fields, { a: null }, [invalid("spec.a")], {}],
        [fields, { a: 1 }, [invalid("spec.a")], null],
        [
          { additionalProperties: { items: text } },
          { a: [1], b: ["new", 2] },
          [invalid("spec.b[1]")],
          { a: [1], b: ["old"] },
        ],
      ]);
    },
  );
}
