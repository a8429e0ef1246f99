import { fieldErrorText, type FieldError, type JSONSchemaProps } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { schemas } from "../databases";
import { Journey } from "./journey";
import type { Builder, Context } from "./student";

/** What is found wrong, as a user reads it, sorted. */
function problems(t: Context, value: unknown, schema: JSONSchemaProps, path = "", old?: unknown) {
  const journey = new Journey(t);
  if (old !== undefined) journey.show("old", old);
  const sent = frozen(journey.show("sent", value));
  const found = t.student.validation.validateValue(path, sent, frozen(schema), frozen(old));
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
    const found = t.student.validation.validateValue(
      "spec",
      frozen(value),
      frozen(schema),
      frozen(old),
    );
    const call = `validateValue("spec", ${[value, schema, ...(old === undefined ? [] : [old])].map((one) => JSON.stringify(one)).join(", ")})`;
    t.expect(
      found.map((error) => fieldErrorText(error).split(": ").slice(0, 2).join(": ")).sort(),
      {
        en: `${call} returned errors with the wrong paths or types`,
        zh: `${call} 返回的错误，路径或类型不对`,
      },
    ).toEqual(expected);
  }
}

const invalid = (path = "spec") => `${path}: Invalid value`;
const text: JSONSchemaProps = { type: "string" };

export function validationTests(lab: Builder): void {
  lab.test(
    "validation.type",
    { en: "A value of the wrong type is an error", zh: "值的类型不对时报错" },
    (t) => {
      const replicas: JSONSchemaProps = { type: "integer" };
      t.expect(problems(t, "3", replicas, "spec.replicas"), {
        en: 'The string "3" should be a type error where an integer is expected',
        zh: '要求整数的地方写了字符串 "3"，应报类型错误',
      }).toEqual([wrongType("spec.replicas", "string", "integer")]);
      t.expect(problems(t, 3, replicas, "spec.replicas"), {
        en: "The number 3 should be valid where an integer is expected",
        zh: "要求整数的地方写了数字 3，不应报错",
      }).toEqual([]);
    },
  );

  lab.test(
    "validation.numbers",
    {
      en: "An integer is also a number, and int-or-string accepts integers and strings",
      zh: "整数也是 number；有 x-kubernetes-int-or-string 时，整数和字符串都合法",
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
        en: 'Only 1.5 as an int-or-string should be an error. The cases are 3 as a number; 1.5, 80 and "http" as int-or-string; and a list with no type in its schema',
        zh: '只有 1.5 作为 int-or-string 时应报错。各情况依次是：3 作为 number；1.5、80、"http" 作为 int-or-string；schema 没有 type 的列表',
      }).toEqual([[], [wrongType("b", "number", "integer,string")], [], [], []]);
      expectEach(t, [
        [{ type: "number" }, 1.5, []],
        [{ type: "number" }, "1", [invalid()]],
        [text, 0, [invalid()]],
        [{ type: "object" }, [], [invalid()]],
        [port, true, [invalid()]],
      ]);
      t.expect(problems(t, 1.5, { type: "integer" }, "a"), {
        en: "1.5 should be a type error where an integer is expected",
        zh: "要求整数的地方写了 1.5，应报类型错误",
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
        {
          string: problems(t, null, { type: "string" }, "size"),
          "nullable string": problems(
            t,
            null,
            { type: "string", nullable: true, minLength: 1 },
            "limit",
          ),
        },
        {
          en: "null should be a type error for a string, unless the string is nullable",
          zh: "字符串字段为 null 时应报类型错误，除非它是 nullable",
        },
      ).toEqual({ string: [wrongType("size", "null", "string")], "nullable string": [] });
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
      en: "Errors include the field's path, even inside lists and maps",
      zh: "错误带有字段的路径，列表和 map 里的也一样",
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
        en: "The second user's name and the label app are numbers instead of strings. Each should be a type error with its full path",
        zh: "第二个用户的 name 和标签 app 都写成了数字，应各报一个带完整路径的类型错误",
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
    { en: "A missing required field is an error", zh: "缺少 required 字段时报错" },
    (t) => {
      t.expect(problems(t, { spec: { replicas: 1 } }, schemas.v1), {
        en: "spec.engine is required, so a Database without it should be an error",
        zh: "spec.engine 是必填字段，Database 缺少它时应报错",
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
      zh: "值不在 enum 里时报错",
    },
    (t) => {
      t.expect(problems(t, { spec: { engine: "oracle" } }, schemas.v1), {
        en: 'The engine value "oracle" is not in the enum, so it should be an error',
        zh: "engine 的值 oracle 不在 enum 里，应报错",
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
      en: "Bounds, patterns and combined schemas are checked",
      zh: "检查上下限、正则表达式和 schema 的组合",
    },
    (t) => {
      const schema: JSONSchemaProps = {
        type: "object",
        properties: { replicas: { type: "integer", minimum: 1 }, a: { type: "string" } },
        not: { required: ["a"] },
      };
      t.expect(problems(t, { replicas: 0, a: "" }, schema, "spec"), {
        en: "The field replicas is below its minimum, and a `not` forbids the field a. Both should be reported, using keywordErrors and combinationErrors",
        zh: "replicas 小于最小值，字段 a 又被 `not` 禁止。应分别用 keywordErrors 和 combinationErrors 报告这两个错误",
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
      en: "A value that an update leaves unchanged is valid, even if the schema has become stricter",
      zh: "更新中没有改动的值不报错，即使 schema 已经变严",
    },
    (t) => {
      const old = { spec: { engine: "oracle", replicas: 1 } };
      t.expect(problems(t, { spec: { engine: "oracle", replicas: 2 } }, schemas.v1, "", old), {
        en: 'An update changes only replicas. The engine value "oracle" is no longer allowed, but it is unchanged, so there should be no error',
        zh: "这次更新只改了 replicas。engine 的值 oracle 虽已不被允许，但没有改动，所以不应报错",
      }).toEqual([]);
      t.expect(problems(t, { spec: { engine: "db2", replicas: 1 } }, schemas.v1, "", old), {
        en: "An update changes the engine from oracle to db2, which is not allowed either. That should be an error",
        zh: "这次更新把 engine 从 oracle 改成了同样不被允许的 db2，应报错",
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
