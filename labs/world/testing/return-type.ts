import type { Text } from "@/lib/contract/text";
import type { TestContext } from "@/lib/grader/harness/api";

/** A type that a student's function must return. */
export interface ExpectedType {
  readonly name: Text;
  readonly includes: (value: unknown) => boolean;
}

export const booleanType: ExpectedType = {
  name: { en: "`true` or `false`", zh: "布尔值" },
  includes: (value) => typeof value === "boolean",
};

export const numberType: ExpectedType = {
  name: { en: "a number", zh: "数字" },
  includes: (value) => typeof value === "number",
};

/** The result of a search. It includes `null`, which says "not found" just as clearly. */
export const optionalObjectType: ExpectedType = {
  name: { en: "one object, or `undefined`", zh: "单个对象或 `undefined`" },
  includes: (value) =>
    value === undefined ||
    (typeof value === "object" && !Array.isArray(value) && !(value instanceof Promise)),
};

/**
 * Returns `value`, or fails the test if it has the wrong type. Type errors do not stop a run, so a
 * test calls this before it summarizes a result, or `false` could be shown as "no problem".
 */
export function checkReturnType<T>(
  t: Pick<TestContext<unknown>, "fail">,
  functionName: string,
  type: ExpectedType,
  value: T,
): T {
  if (type.includes(value)) return value;
  const actual = describeType(value);
  const message = {
    en: `\`${functionName}\` returned ${actual.en}, but it must return ${type.name.en}.`,
    zh: `\`${functionName}\` 的返回值类型不对（${actual.zh}），应返回${type.name.zh}。`,
  };
  return t.fail(message, { actual: value });
}

function describeType(value: unknown): Text {
  if (value === undefined || value === null) return { en: String(value), zh: String(value) };
  if (typeof value !== "object") return { en: `a ${typeof value}`, zh: typeof value };
  if (Array.isArray(value)) return { en: "an array", zh: "数组" };
  if (value instanceof Promise) return { en: "a Promise", zh: "Promise" };
  if (value instanceof Set) return { en: "a Set", zh: "Set" };
  if (value instanceof Map) return { en: "a Map", zh: "Map" };
  if ("next" in value) return { en: "an iterator", zh: "迭代器" };
  return { en: "another kind of object", zh: "其他对象" };
}
