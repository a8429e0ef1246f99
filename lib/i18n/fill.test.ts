import { expect, it } from "vitest";
import { fill } from "./fill";
import { fillCount } from "./fill-count";

it("numbers are put into words", () =>
  expect(fill("{correct} of {total} {x}", { correct: 2, total: 5 })).toBe("2 of 5 {x}"));

it("inserts a value as it is, even if it looks like a pattern or a placeholder", () =>
  expect(fill("{file}:{line}", { file: "$&{line}", line: 3 })).toBe("$&{line}:3"));

it("chooses the form for a count, and falls back on the general one", () => {
  const lines = { zero: "no lines", one: "{count} line", other: "{count} lines" };
  expect([0, 1, 2, 1200].map((count) => fillCount(lines, count))).toEqual([
    "no lines",
    "1 line",
    "2 lines",
    "1,200 lines",
  ]);
  expect(fillCount({ other: "{count} lines" }, 0)).toBe("0 lines");
  expect(fillCount("{count} 行", 1)).toBe("1 行");
});
