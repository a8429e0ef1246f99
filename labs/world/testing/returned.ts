/**
 * These checks are for tests that filter or calculate with a student's result before they compare
 * it. JavaScript would otherwise turn a string, a promise or `undefined` into a valid answer.
 */
import type { TestContext } from "@/lib/grader/harness/api";

type Test = Pick<TestContext<unknown>, "expect">;

/** Returns the result of the student's function `name`. The test fails unless it is a boolean. */
export function expectBoolean(t: Test, name: string, result: boolean): boolean {
  expectType(t, name, result, "boolean");
  return result;
}

/** Returns the result of the student's function `name`. The test fails unless it is a number. */
export function expectNumber(t: Test, name: string, result: number): number {
  expectType(t, name, result, "number");
  return result;
}

function expectType(t: Test, name: string, result: unknown, expected: string): void {
  t.expect(describeType(result), {
    en: `\`${name}\` returned a value of the wrong type`,
    zh: `\`${name}\` 的返回值类型不对`,
  }).toBe(expected);
}

function describeType(value: unknown): string {
  if (value === null) return "null";
  if (value instanceof Promise) return "Promise";
  return Array.isArray(value) ? "array" : typeof value;
}
