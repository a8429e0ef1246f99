import { expect, it } from "vitest";
import { split } from "./solution/split";

it("gives everybody the same share", () => {
  expect(split(90, 3)).toEqual([30, 30, 30]);
});

it("gives the leftover cents to the first people", () => {
  expect(split(101, 3)).toEqual([34, 34, 33]);
});

it("refuses a bill that nobody pays", () => {
  expect(() => split(100, 0)).toThrow(RangeError);
});
