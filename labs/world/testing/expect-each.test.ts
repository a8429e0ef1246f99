import { expect, it, vi } from "vitest";
import type { Failure } from "@/lib/contract/report";
import type { WrittenText } from "@/lib/contract/text";
import { expectation } from "@/lib/grader/harness/expect";
import { expectEach, numberCases } from "./expect-each";

const rule = { en: "The rule.", zh: "规则" };
const calls = numberCases(3, { en: "Call #", zh: "第 # 次调用" });

function findFailure(results: unknown[], expected: unknown[]): Failure | undefined {
  const report = vi.fn((failure: Failure): never => {
    throw new Error(failure.code);
  });
  try {
    const t = {
      expect: <T>(actual: T, what?: WrittenText) => expectation(actual, what, report),
    };
    expectEach(t, results, rule, calls).toEqual(expected);
  } catch {
    return report.mock.calls[0]![0];
  }
  return undefined;
}

it("names the first case that differs, and shows only its values", () => {
  expect(findFailure([false, true, false], [false, false, true])).toMatchObject({
    message: { en: "The rule.\nCall 2", zh: "规则。\n第 2 次调用" },
    expected: "false",
    actual: "true",
  });
});

it("has the verdict of a comparison of the whole lists", () => {
  expect(findFailure([1, 2, 3], [1, 2, 3])).toBeUndefined();
  expect(findFailure([1, 2, 3, 4], [1, 2, 3])).toMatchObject({ actual: "[1, 2, 3, 4]" });
  expect(findFailure([1, 2, { a: undefined }], [1, 2, {}])).toBeDefined();
});
