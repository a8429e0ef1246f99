import { expect, it } from "vitest";
import type { Expectation } from "./api";
import { expectation } from "./expect";

const check = (actual: unknown): Expectation<unknown> =>
  expectation(actual, undefined, (failure) => {
    throw new Error(`${failure.message?.en}: ${failure.expected} / ${failure.actual}`);
  });

const overflow = (): never => {
  throw new RangeError("is full");
};

it.each<[Exclude<keyof Expectation<unknown>, "not">, unknown, unknown, unknown]>([
  ["toBe", 1, 1, 2],
  ["toEqual", [1], [1], [2]],
  ["toBeTruthy", undefined, 1, 0],
  ["toBeFalsy", undefined, 0, 1],
  ["toBeLessThanOrEqual", 1, 1, 2],
  ["toBeGreaterThanOrEqual", 1, 1, 0],
  ["toContain", 1, [1], [2]],
  ["toThrow", undefined, overflow, () => 1],
  ["toThrow", "full", overflow, () => BigInt("x")],
  ["toThrow", /^is f/, overflow, () => BigInt("x")],
  ["toThrow", RangeError, overflow, () => BigInt("x")],
])("%s(%s) and its negation give opposite results", (name, argument, right, wrong) => {
  check(right)[name](argument as never);
  check(wrong).not[name](argument as never);
  expect(() => check(wrong)[name](argument as never)).toThrow("unexpected result");
  expect(() => check(right).not[name](argument as never)).toThrow("[not]");
});

it("fails a negated assertion on a value of the wrong kind", () => {
  expect(() => check(undefined).not.toContain(1)).toThrow("[not] [contains] 1 / undefined");
  expect(() => check(1).not.toThrow()).toThrow("[not a function] 1");
});

it.each(["toBe", "toEqual"] as const)("%s shows where two long values differ", (name) => {
  const numbers = Array.from({ length: 5_000 }, (_, index) => index);
  expect(() => check(numbers.with(-1, 0))[name](numbers)).toThrow("…[4999]: 4999 / …[4999]: 0");
});
