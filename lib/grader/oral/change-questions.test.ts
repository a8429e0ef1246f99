import { expect, it } from "vitest";
import { condenseFailure, diffOf } from "./change-questions";
import { outlineOf } from "./outline";

it.each(["\n", "\r\n"])("marks only the lines that change, with the line break %j", (lineBreak) => {
  const lines = [
    "const f = (pods) =>",
    "  pods",
    "    .flat()",
    "    .filter(isUp)",
    "    .length;",
  ];
  const text = lines.join(lineBreak);
  const { slips } = outlineOf({ files: { "a.ts": text }, starters: [{}] });
  expect(slips.map((slip) => diffOf(text, slip).map(({ sign }) => sign))).toEqual([
    [undefined, undefined, undefined, "-", undefined],
  ]);
});

it("puts a failure's values on one line each", () => {
  const failure = { code: "assertion", expected: "{\n  a: 1,\n  b: 2,\n}", actual: "{}" } as const;
  expect(condenseFailure(failure)).toEqual({ ...failure, expected: "{ a: 1, b: 2 }" });
});

it("shortens long values to the part in which they differ", () => {
  const same = "x".repeat(2_000);
  const { expected, actual } = condenseFailure({
    code: "assertion",
    expected: `${same}old${same}`,
    actual: `${same}new${same}`,
  });
  expect(expected).toMatch(/^…x{1,300}oldx{1,300}…$/);
  expect(actual).toMatch(/^…x{1,300}newx{1,300}…$/);
});
