import { expect, it } from "vitest";
import { findLatePenalty, findUsualPenalty } from "./late-rules";

type Work = Parameters<typeof findLatePenalty>[0];

const work = (kind: string, latePenalty: number, dueAt: number | null = 1) =>
  ({ assignment: { kind, latePenalty }, result: { dueAt } }) as Work;

it("takes the most common penalty as the usual one, even if it is zero", () => {
  expect(findUsualPenalty([work("lab", 0), work("stage", 10), work("mission", 10)])).toBe(10);
  expect(findUsualPenalty([work("lab", 10), work("lab", 0), work("lab", 0)])).toBe(0);
});

it("does not count work that cannot be late", () => {
  const neverLate = [work("lesson", 0), work("exam", 0), work("lab", 0, null)];
  expect(neverLate.map(findLatePenalty)).toEqual([undefined, undefined, undefined]);
  expect(findUsualPenalty(neverLate)).toBeUndefined();
  expect(findUsualPenalty([...neverLate, work("lab", 10)])).toBe(10);
});
