import { expect, it } from "vitest";
import type { Grade } from "@/cluster/missions/attempt";
import { timeLimitOf, warningOf } from "./limits";

const open: Grade = { verdict: "open", reached: 0 };

const at = (minutes: number, status = {}, state = {}) =>
  ({
    variant: { kind: "mission" },
    status: { snapshot: { now: minutes * 60_000 }, grade: open, ...status },
    ...state,
  }) as Parameters<typeof warningOf>[0];

it("warns ten minutes before the limit, and again after it", () => {
  expect([35, 35.1, 45, 45.1].map((minutes) => warningOf(at(minutes)))).toEqual([
    undefined,
    "nearTime",
    "nearTime",
    "overTime",
  ]);
});

it("warns a minute before a rule's deadline, and shows that as the limit", () => {
  const status = { deadline: 255_000 };
  expect(timeLimitOf(at(1, status))).toBe(255_000);
  expect([3.2, 3.3].map((minutes) => warningOf(at(minutes, status)))).toEqual([
    undefined,
    "nearDeadline",
  ]);
});

it("warns of the size", () => {
  expect([700_000, 800_000].map((bytes) => warningOf(at(1), bytes))).toEqual([
    undefined,
    "nearSize",
  ]);
});

it("warns a student who has yet to name the cause, and no longer of the rule", () => {
  const grade = { verdict: "passed", awaitsDiagnosis: true };
  expect(warningOf(at(40, { grade, deadline: 255_000 }))).toBe("nearTime");
});

it.each([
  ["on the free cluster", at(46, { grade: undefined }, { variant: undefined })],
  ["in a branch", at(46, {}, { isCopy: true })],
  ["while the solution is played", at(46, {}, { isReplay: true })],
  ["after a pass", at(46, { grade: { verdict: "passed" } })],
  ["during a review", at(46, { grade: { ...open, review: { state: "running" } } })],
])("doesn't warn %s", (_name, state) => {
  expect(warningOf(state, 900_000)).toBeUndefined();
});
