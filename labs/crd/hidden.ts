import { suite } from "@/lib/grader/harness/api";
import { deepCopy, type JSONSchemaProps, type Random } from "@reconcile/api";
import type { Modules } from "./behaviours/student";
import { hiddenCases } from "./hidden-cases";
import { applyDefaults, dropNulls } from "./solution/defaulting";
import { prune } from "./solution/pruning";
import { validateValue } from "./solution/validation";

const names = ["engine", "size", "users", "labels"];
const scalars = ["string", "integer", "boolean"];
const values = ["postgres", "", 3, 1.5, 0, true, false, null];

/** Any structural schema. */
function anySchema(random: Random, depth = 0): JSONSchemaProps {
  const kind = depth < 3 ? random.int(0, 5) : 0;
  const inner = () => anySchema(random, depth + 1);
  const more: JSONSchemaProps = random.next() < 0.2 ? { nullable: true } : {};
  if (kind >= 3 || depth === 0) {
    const properties = Object.fromEntries(
      names.filter(() => random.next() < 0.6).map((name) => [name, inner()]),
    );
    return {
      ...more,
      type: "object",
      properties,
      ...(random.next() < 0.3 && { required: [random.pick(names)] }),
      ...(depth > 0 && random.next() < 0.3 && { default: {} }),
    };
  }
  if (kind === 1) return { ...more, type: "array", items: inner() };
  if (kind === 2) return { ...more, type: "object", additionalProperties: inner() };
  const type = random.pick(scalars);
  const usual = { string: "none", integer: 7, boolean: true }[type];
  return { ...more, type, ...(random.next() < 0.5 && { default: usual }) };
}

/** Any value, which fits the schema more or less. */
function anyValue(random: Random, depth = 0): unknown {
  const kind = depth < 4 ? random.int(0, 4) : 0;
  if (kind === 1)
    return Array.from({ length: random.int(0, 3) }, () => anyValue(random, depth + 1));
  if (kind >= 2 || depth === 0) {
    return Object.fromEntries(
      [...names, "typo"]
        .filter(() => random.next() < 0.6)
        .map((name) => [name, anyValue(random, depth + 1)]),
    );
  }
  return random.pick(values);
}

/**
 * Returns the paths that have an error. As in the visible tests, a value of the wrong type may get
 * further errors at the same path.
 */
function findInvalidPaths(
  validate: typeof validateValue,
  value: unknown,
  schema: JSONSchemaProps,
): string[] {
  const errors = validate("", deepCopy(value), deepCopy(schema));
  const paths = new Set(errors.map(({ field }) => field));
  return [...paths].sort();
}

/** The hidden tests. Titles name behaviours, nothing computed. */
export default suite<Modules>((lab) => {
  lab.group("validation", { en: "Stage 3: validation", zh: "阶段 3：校验" }, () => {
    lab.test(
      "hidden.any-object",
      {
        en: "Random objects are validated as an API server would",
        zh: "随机对象的校验结果与 API Server 一致",
      },
      (t) =>
        t.seeds(40, (seed) => {
          const { random } = t.sim({ seed });
          const schema = anySchema(random);
          const value = anyValue(random);
          // The reference prepares the value, so that only this stage's code is tested.
          prune(value, schema);
          dropNulls(value, schema);
          applyDefaults(value, schema);
          const expected = findInvalidPaths(validateValue, value, schema);
          const actual = findInvalidPaths(t.student.validation.validateValue, value, schema);
          t.expect(actual, {
            en: "validateValue reported errors at the wrong paths for a random object",
            zh: "对一个随机对象，validateValue 报错的路径不对",
          }).toEqual(expected);
        }),
    );
  });

  hiddenCases(lab);
});
