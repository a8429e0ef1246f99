import type { Failure } from "../../contract/report";
import { toText, type Text, type WrittenText } from "../../contract/text";
import type { Expectation } from "./api";
import { describe, equal, print } from "./print";
import { printCompared } from "./print-compared";

/** The index of the first item in which two lists of equal length differ. */
export interface Difference {
  readonly index: number;
  readonly of: number;
}

type Report = (failure: Failure, difference?: Difference) => never;
type Thrown = Parameters<Expectation<unknown>["toThrow"]>[0];

const unlabeled: Text = { en: "The test got an unexpected result", zh: "测试得到的结果与预期不符" };

/** Creates the assertions for one value. `report` receives a failed assertion and throws. */
export function expectation<T>(
  actual: T,
  what: WrittenText = unlabeled,
  report: Report,
  isNegated = false,
): Expectation<T> {
  const fail = (wanted: string, shown = print(actual), difference?: Difference): never => {
    const expected = isNegated ? `[not] ${wanted}` : wanted;
    return report(
      { code: "assertion", message: toText(what), expected, actual: shown },
      difference,
    );
  };

  const compare = (limit: number, sign: string, holds: (value: number) => boolean) => {
    // Here and below, `condition === isNegated` means that the assertion fails, with or without
    // `not`.
    if (typeof actual !== "number" || holds(actual) === isNegated) fail(`${sign} ${print(limit)}`);
  };

  return {
    get not() {
      return expectation(actual, what, report, !isNegated);
    },
    toEqual(expected) {
      const same = equal(actual, expected);
      if (same === undefined) report({ code: "limit", message: tooLarge(toText(what)) });
      if (same !== isNegated) return;
      const printed = printCompared(expected, actual);
      fail(printed.expected, printed.actual, differenceOf(actual, expected));
    },
    toBe(expected) {
      if (Object.is(actual, expected) !== isNegated) return;
      const { expected: left, actual: right } = printCompared(expected, actual);
      const looksSame = left === right && !isNegated;
      fail(left, looksSame ? `${right} (another object that looks the same)` : right);
    },
    toBeTruthy() {
      if (!actual !== isNegated) fail("[truthy]");
    },
    toBeFalsy() {
      if (!actual === isNegated) fail("[falsy]");
    },
    toBeLessThanOrEqual(limit) {
      compare(limit, "<=", (value) => value <= limit);
    },
    toBeGreaterThanOrEqual(limit) {
      compare(limit, ">=", (value) => value >= limit);
    },
    toContain(item) {
      const isContainer =
        typeof actual === "string" || Array.isArray(actual) || actual instanceof Set;
      if (!isContainer || contains(actual, item) === isNegated) fail(`[contains] ${print(item)}`);
    },
    toThrow(expected) {
      const kind = typeof expected === "function" ? expected.name : String(expected ?? "");
      const wanted = `[throws] ${kind}`.trimEnd();
      if (typeof actual !== "function") return fail(wanted, `[not a function] ${print(actual)}`);
      let returned: unknown;
      try {
        returned = actual();
      } catch (error) {
        if (matchesError(error, expected) === isNegated)
          fail(wanted, `[throws] ${describe(error)}`);
        return;
      }
      if (!isNegated) fail(wanted, `[returns] ${print(returned)}`);
    },
  };
}

function matchesError(error: unknown, expected: Thrown = ""): boolean {
  if (typeof expected === "function") return error instanceof expected;
  const message = String(error instanceof Error ? error.message : error);
  return typeof expected === "string" ? message.includes(expected) : message.search(expected) >= 0;
}

function contains(actual: unknown, item: unknown): boolean {
  if (typeof actual === "string") return typeof item === "string" && actual.includes(item);
  if (actual instanceof Set) return Set.prototype.has.call(actual, item);
  if (!Array.isArray(actual)) return false;
  for (let i = 0; i < actual.length; i++) if (equal(actual[i], item)) return true;
  return false;
}

/** Longer lists are not searched for a difference. They are unlikely to be lists of test cases. */
const maxCases = 50;

function differenceOf(actual: unknown, expected: unknown): Difference | undefined {
  try {
    if (
      !Array.isArray(actual) ||
      !Array.isArray(expected) ||
      actual.length !== expected.length ||
      expected.length > maxCases
    )
      return undefined;
    const of = expected.length;
    for (let index = 0; index < of; index++)
      if (equal(actual[index], expected[index]) === false) return { index, of };
  } catch {
    // Any operation on a proxy may throw.
  }
  return undefined;
}

const tooLarge = (what: Text): Text => ({
  en: `${what.en} (the value is too large to be compared)`,
  zh: `${what.zh}（值过大，无法比较）`,
});
