import { expect, it } from "vitest";
import { en, zh } from "@/lib/i18n/messages/class-work";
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

it("names no kind of work in the usual rule, which may come from problem sets alone", () => {
  expect(findUsualPenalty([work("problem-set", 100)])).toBe(100);
  expect(en.work.usualLateRule(en.work.noCredit, false)).toBe("Late work: no credit.");
  expect(zh.work.usualLateRule(zh.work.noCredit, false)).toBe("迟交规则：不计分。");
});
