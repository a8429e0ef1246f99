/**
 * `node:assert`, made of the package `assert`. That is a copy of an old Node's module, which
 * compares NaN and errors differently, and cannot print a Map. So the comparisons are ours.
 */
import library from "assert";
import { printInline } from "../print";
import { isDeepEqual, isLooselyEqual } from "./deep-equal";

export type Check = (...args: unknown[]) => unknown;
type Test = (actual: unknown, expected: unknown) => boolean;

const show = (value: unknown): string =>
  typeof value === "string" ? JSON.stringify(printInline(value)) : printInline(value);

function fail(
  operator: string,
  actual: unknown,
  expected: unknown,
  customMessage: unknown,
  defaultMessage: string,
): never {
  if (customMessage instanceof Error) throw customMessage;
  const message = (customMessage ?? defaultMessage) as string;
  const error = new library.AssertionError({ actual, expected, message });
  throw Object.assign(error, { operator, generatedMessage: message === defaultMessage });
}

function describeDifference(relation: string, actual: unknown, expected: unknown): string {
  const got = show(actual);
  const wanted = show(expected);
  if (got !== wanted) return `Expected ${got} to ${relation} ${wanted}.`;
  const reason = isDeepEqual(actual, expected, "strict")
    ? "They have the same content, but are two objects."
    : "They differ in a part that is not shown here.";
  return `Expected ${got} to ${relation} another value. ${reason}`;
}

function requireEqual(operator: string, relation: string, isEqual: Test): Check {
  return (...args) => {
    const [actual, expected, message] = requireTwo(args);
    if (!isEqual(actual, expected))
      fail(operator, actual, expected, message, describeDifference(relation, actual, expected));
  };
}

function requireUnequal(operator: string, relation: string, isEqual: Test): Check {
  return (...args) => {
    const [actual, expected, message] = requireTwo(args);
    if (isEqual(actual, expected)) {
      fail(
        operator,
        actual,
        expected,
        message,
        `Expected ${show(actual)} not to ${relation} ${show(expected)}.`,
      );
    }
  };
}

function requireTwo(args: unknown[]): unknown[] {
  if (args.length < 2)
    throw new TypeError('The "actual" and "expected" arguments must be specified.');
  return args;
}

function ok(value: unknown, message?: unknown): void {
  if (!value) fail("==", value, true, message, `Expected a truthy value, but got ${show(value)}.`);
}

/** The library would compare the properties of an expected object by its own rules. */
function checkErrors(operator: "throws" | "rejects"): Check {
  return (source, ...rest) => {
    const [expected, message] = rest;
    const isObject =
      typeof expected === "object" && expected !== null && !(expected instanceof RegExp);
    const keys = isObject
      ? [...Object.keys(expected), ...(expected instanceof Error ? ["name", "message"] : [])]
      : [];
    const validate = (error: unknown): true => {
      for (const key of keys) {
        const wanted: unknown = Reflect.get(expected as object, key);
        const isPresent = typeof error === "object" && error !== null && key in error;
        const got: unknown = isPresent ? Reflect.get(error, key) : undefined;
        const matches = wanted instanceof RegExp && typeof got === "string" && wanted.test(got);
        if (matches || (isPresent && isDeepEqual(got, wanted, "strict"))) continue;
        fail(
          operator,
          error,
          expected,
          message,
          `Expected the error's "${key}" to be ${show(wanted)}, but it is ${show(got)}.`,
        );
      }
      return true;
    };
    // The library names the missing error after its validator.
    Object.defineProperty(validate, "name", {
      value: isObject ? Reflect.get(expected, "name") : "",
    });
    return (library[operator] as Check)(source, ...(keys.length > 0 ? [validate, message] : rest));
  };
}

const isLooselyDeepEqual: Test = (a, b) => isDeepEqual(a, b, "loose");
const isStrictlyDeepEqual: Test = (a, b) => isDeepEqual(a, b, "strict");

const common = {
  ok,
  strictEqual: requireEqual("strictEqual", "strictly equal", Object.is),
  notStrictEqual: requireUnequal("notStrictEqual", "strictly equal", Object.is),
  deepStrictEqual: requireEqual("deepStrictEqual", "deeply equal", isStrictlyDeepEqual),
  notDeepStrictEqual: requireUnequal("notDeepStrictEqual", "deeply equal", isStrictlyDeepEqual),
  partialDeepStrictEqual: requireEqual("partialDeepStrictEqual", "include", (a, b) =>
    isDeepEqual(a, b, "partial"),
  ),
  throws: checkErrors("throws"),
  rejects: checkErrors("rejects"),
};

const createAssert = (members: object): Check =>
  Object.assign((value: unknown, message: unknown) => ok(value, message), library, common, members);

export const strictAssert = createAssert({
  equal: common.strictEqual,
  notEqual: common.notStrictEqual,
  deepEqual: common.deepStrictEqual,
  notDeepEqual: common.notDeepStrictEqual,
});
Object.assign(strictAssert, { strict: strictAssert });

export const looseAssert = createAssert({
  equal: requireEqual("==", "loosely equal", isLooselyEqual),
  notEqual: requireUnequal("!=", "loosely equal", isLooselyEqual),
  deepEqual: requireEqual("deepEqual", "loosely deep-equal", isLooselyDeepEqual),
  notDeepEqual: requireUnequal("notDeepEqual", "loosely deep-equal", isLooselyDeepEqual),
  strict: strictAssert,
});
