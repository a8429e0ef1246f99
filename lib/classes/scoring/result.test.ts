import { describe, expect, it } from "vitest";
import { daysLate, parseLocalTime, weekOf } from "../basics/time";
import type { AssignmentOf } from "../model/assignments";
import { resultOf, totalsOf, type Work } from "./result";
import { type Milestone, summarize } from "./summary";

const timeZone = "America/New_York";
const at = (time: string): number => parseLocalTime(time, timeZone).getTime();

const homework: AssignmentOf<"lab"> = {
  kind: "lab",
  id: "homework",
  item: "lab:queue",
  lab: "queue",
  path: "/labs/queue",
  title: { en: "Queue", zh: "队列" },
  columnTitle: { en: "Queue", zh: "队列" },
  section: "",
  opensAt: null,
  dueAt: at("2026-10-31T23:59"),
  points: 100,
  lateDays: null,
  latePenalty: 10,
  partialCredit: false,
  withholdReference: false,
  releasedAt: null,
  stages: ["a", "b", "c"],
  assignedStages: [{ id: "a" }, { id: "b" }, { id: "c" }],
  files: [],
  category: null,
  absences: [],
  leftOut: false,
};

/** Attempts as pairs of a time and the stages that passed. */
function workOf(...attempts: [time: string, stages: string][]): Work {
  const list = attempts.map(([time, stages]) => ({
    id: time,
    lab: "queue",
    at: at(time),
    version: "1",
    passed: stages === "abc",
    stages: stages.split(""),
    failures: [],
    tests: 3,
    testsPassed: stages.length,
  }));
  return { lab: summarize(list)["queue"] };
}

const before = "2026-10-30T12:00";
const after = "2026-12-01T12:00";
const resultAt = (now: string, work: Work, terms: Partial<typeof homework> = {}) =>
  resultOf({ ...homework, ...terms }, work, { now: at(now), timeZone });

describe("late days", () => {
  it.each([
    ["2026-10-31T23:59", "2026-10-31T23:59", 0],
    ["2026-10-31T23:59", "2026-11-01T00:00", 1],
    // 1 November has 25 hours.
    ["2026-10-31T23:59", "2026-11-01T23:59", 1],
    ["2026-10-31T23:59", "2026-11-02T00:00", 2],
    ["2026-10-31T23:59", "2026-11-09T23:59", 9],
    // 14 March has 23 hours.
    ["2027-03-13T23:59", "2027-03-14T23:59", 1],
    ["2027-03-13T23:59", "2027-03-15T00:00", 2],
  ])("due %s and submitted %s is %i", (due, submitted, days) => {
    expect(daysLate(at(submitted), at(due), timeZone)).toBe(days);
  });

  it("cost one penalty on the day that clocks go back", () => {
    expect(resultAt(after, workOf(["2026-11-01T23:20", "abc"])).score).toBe(90);
  });
});

it("puts Sunday night in the week that it ends, by the class's clock", () => {
  expect(weekOf(at("2026-11-01T23:59"), timeZone)).toBe("2026-10-26");
});

it("gives each stage its share and its own late penalty", () => {
  const partial = { partialCredit: true };
  expect(resultAt(after, workOf([before, "ab"])).score).toBe(0);
  expect(resultAt(after, workOf([before, "ab"], ["2026-11-05T10:00", ""]), partial)).toMatchObject({
    score: 66.67,
    basis: "overdue",
  });
  expect(resultAt(after, workOf([before, "ab"], ["2026-11-03T10:00", "abc"]), partial).score).toBe(
    90,
  );
  expect(resultAt(after, workOf([before, "abc"]), partial).score).toBe(100);
});

it("totals what is due or has full points, and nothing that is excused", () => {
  const partial = { partialCredit: true, points: 30 };
  const results = [
    resultAt(before, workOf([before, "abc"])),
    resultAt(after, {}),
    resultAt(before, { adjustment: 50.5 }),
    resultAt(before, workOf([before, "a"]), { ...partial, dueAt: null }),
    resultAt(before, {}),
    resultAt(before, workOf([before, "a"]), partial),
    resultAt(after, { extension: at("2027-01-01T00:00") }),
    resultAt(before, workOf([before, "abc"]), { opensAt: at("2026-10-31T00:00") }),
    resultAt(after, { ...workOf([before, "abc"]), adjustment: "excused" }),
  ];
  expect(results.map(({ basis }) => basis).join(" ")).toBe(
    "work overdue override pending pending pending pending pending excused",
  );
  expect(totalsOf(results)).toEqual({ total: 100, maximum: 200, percent: 50 });
  expect(totalsOf(results.slice(2))).toEqual({ total: 0, maximum: 0, percent: null });
});

it("passes combined stages, but not the whole lab, with a run that only exceeded its limit", () => {
  const run = {
    id: "run",
    lab: "queue",
    at: at(before),
    version: "1",
    passed: false,
    failures: [],
  };
  const work = {
    lab: summarize([{ ...run, stages: ["a", "b", "c"], tests: 3, testsPassed: 3 }])["queue"],
  };
  const combined = { selectedStages: ["a", "b"], stages: ["a", "b"] };
  expect(resultAt(after, work, combined)).toMatchObject({ status: "done", score: 100 });
  expect(resultAt(after, work)).toMatchObject({ status: "overdue", score: 0 });
});

it("keeps a flag that release 1.5 set for the whole lab, until newer work earns the points", () => {
  const part = { ...homework, partialCredit: true, stages: ["b"], assignedStages: [{ id: "b" }] };
  const old = { id: "old", at: 1, passed: false, stages: ["a"], referenceShare: 0.9 };
  const newer = { id: "new", at: 2, passed: false, stages: ["a", "b"], referenceMatches: {} };
  function isFlagged(...milestones: Milestone[]): boolean {
    const lab = { attempts: milestones.length, latest: "", lastAt: 2, milestones };
    return resultOf(part, { lab }, { now: at(before), timeZone }).mostlyReference;
  }

  expect(isFlagged(old)).toBe(true);
  expect(isFlagged(old, newer)).toBe(false);
});
