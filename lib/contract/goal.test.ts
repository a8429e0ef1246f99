import { describe, expect, it } from "vitest";
import { describeVerdict } from "@/lib/ui/progress/verdict-text";
import { findCurrentGoal, findGoalToSubmit, type Goal, listAskedStages, listGoals } from "./goal";
import { judgeGoal } from "./goal-verdict";
import { computeLabStatus } from "./stage-status";
import { passesOf } from "./testing";

// A stage's id is its number, and a set of stages is written as its digits.
const stages = [..."123456"].map((id) => ({ id }));
const name = (digits: string) => [...digits].map((id) => (id === "*" ? "lab" : `lab/${id}`));
const statusOf = (passed: string, verified = "") =>
  computeLabStatus(
    { id: "lab", stages },
    passesOf({ stages: name(passed), verified: name(verified) }),
  );
const assign = (digits: string, more = {}): Goal => ({
  kind: "assignment",
  stages: [...digits],
  assignment: {
    id: digits,
    points: { score: 15, maximum: 15 },
    hasPartialCredit: false,
    isSettled: false,
    ...more,
  },
});
const sources = {
  stages: [..."123456"],
  assignments: [],
  tracks: { short: [[..."13"]] },
  path: [[..."12"], [..."3456"]],
};
const goalsOf = (assignments: Goal[], track = "") => listGoals({ ...sources, assignments }, track);

it.each([
  ["the default path", [], "", "path 12"],
  ["the default path on a track without the lab", [], "constructor", "path 12"],
  ["the track", [], "short", "track 13"],
  ["an assignment before the track", [assign("46")], "short", "assignment 46"],
  ["the track after the assignment", [assign("46", { isSettled: true })], "short", "track 13"],
  ["the next assignment", [assign("1", { isSettled: true }), assign("2")], "", "assignment 2"],
  ["the last assignment once all are in", [assign("46", { isSettled: true })], "", "assignment 46"],
])("takes the goal from %s", (_, assignments, track, expected) => {
  const goal = findCurrentGoal(goalsOf(assignments, track), statusOf(""));
  expect(`${goal.kind} ${goal.stages.join("")}`).toBe(expected);
});

it("stays at an assignment until it is handed in, but leaves a step once it passes", () => {
  expect(findCurrentGoal(goalsOf([assign("1"), assign("2")]), statusOf("1")).stages).toEqual(["1"]);
  expect(findCurrentGoal(goalsOf([]), statusOf("12")).stages).toEqual([..."3456"]);
});

it("makes the whole lab the goal if nobody asks for less", () => {
  expect(listGoals({ ...sources, path: [] }, "")).toEqual([
    { kind: "lab", stages: sources.stages },
  ]);
});

it.each([
  ["all of its stages pass", assign("13"), "13", "", true],
  ["only some pass, and it is all or nothing", assign("13"), "1", "", false],
  [
    "a new stage passes, with partial credit",
    assign("13", { hasPartialCredit: true }),
    "1",
    "",
    true,
  ],
  ["that stage is verified already", assign("13", { hasPartialCredit: true }), "12", "1", false],
  ["it is handed in", assign("13", { isSettled: true }), "13", "13", false],
])("offers to submit an assignment, or not, if %s", (_, goal, passing, verified, isOffered) => {
  expect(findGoalToSubmit([goal], statusOf(passing, verified), [...passing]) === goal).toBe(
    isOffered,
  );
});

describe("a closed part of the lab", () => {
  const closed = assign("123", { isClosed: true });
  const dependent = assign("45", { buildsOn: [..."123"] });

  it.each<[string, Goal[], string, string, string, string]>([
    ["gives way to the part that is due", [assign("45"), closed], "", "12", "45", "45"],
    ["does not come back through a track", [assign("45"), closed], "short", "1", "45", "45"],
    [
      "does not follow a finished part",
      [assign("45", { isSettled: true }), closed],
      "",
      "1245",
      "45",
      "45",
    ],
    ["leads if the due part needs its code", [dependent, closed], "", "1", "45", "12345"],
    ["still leads if only some due stages pass", [dependent, closed], "", "4", "45", "12345"],
    ["is not needed once all due stages pass", [dependent, closed], "", "145", "45", "145"],
    ["leads if it is alone", [closed], "", "1", "123", "123"],
    ["leads after a link to it", [closed, assign("45")], "", "1", "123", "12345"],
  ])("%s", (_, assignments, track, passed, current, asked) => {
    const goals = goalsOf(assignments, track);
    expect(findCurrentGoal(goals, statusOf(passed)).stages.join("")).toBe(current);
    expect(listAskedStages(goals, [...passed]).join("")).toBe(asked);
  });

  it("is not offered for submission", () => {
    expect(findGoalToSubmit([closed], statusOf("123"), [..."123"])).toBeUndefined();
  });

  it.each<[string, Goal, string, string | undefined, string]>([
    ["no run in the terminal", assign("45"), "12", undefined, "45 failed"],
    ["a grade that gets no further", assign("45"), "12", "this", "123 partial"],
    ["no grade that has begun the due part", assign("45"), "124", "this", "45 partial"],
    [
      "no grade that repeats a later part",
      assign("45", { isSettled: true }),
      "1245",
      "this",
      "45 verified",
    ],
  ])("is the subject of %s", (_, other, passing, submission, expected) => {
    const facts = { faulty: ["3"], submission };
    const { goal, result } = judgeGoal([other, closed], statusOf("", passing), facts);
    expect(`${goal.stages.join("")} ${result}`).toBe(expected);
  });
});

describe("the verdict on a goal", () => {
  const handedIn = (completedBy: string) => assign("12", { isSettled: true, completedBy });
  const twoWeeks = [handedIn("earlier"), assign("34")];
  it.each<[string, Goal[], string, string, string, string]>([
    [
      "assigned stages",
      [assign("123")],
      "",
      "123",
      "",
      "verified: Stages 1–3 verified, 15 of 15 points",
    ],
    [
      "a mistake elsewhere",
      [assign("46")],
      "",
      "46",
      "1",
      "verified: Stages 4, 6 verified, 15 of 15 points",
    ],
    ["only other stages", [assign("46")], "", "123", "", "failed: Submission didn’t pass"],
    [
      "a part of the goal",
      [assign("123")],
      "",
      "1",
      "",
      "partial: Stage 1 verified, 15 of 15 points Stages 2–3 are still to do.",
    ],
    [
      "a mistake in the goal",
      [assign("12")],
      "",
      "1",
      "2",
      "failed: Submission didn’t pass Stage 2 didn’t pass on the server. Stage 1 verified, 15 of 15 points.",
    ],
    ["one week of two", twoWeeks, "", "12", "", "verified: Stages 1–2 verified, 15 of 15 points"],
    [
      "the second week alone",
      twoWeeks,
      "",
      "34",
      "",
      "verified: Stages 3–4 verified, 15 of 15 points",
    ],
    [
      "a first week that is complete now",
      [assign("12"), assign("34")],
      "",
      "12",
      "3",
      "verified: Stages 1–2 verified, 15 of 15 points",
    ],
    [
      "the same submission later",
      [handedIn("this"), assign("34")],
      "",
      "12",
      "3",
      "verified: Stages 1–2 verified, 15 of 15 points",
    ],
    ["a mistake in the second week", twoWeeks, "", "12", "3", "failed: Submission didn’t pass"],
    [
      "a part of a lab that is also assigned whole",
      [assign("12"), assign("123456")],
      "",
      "12",
      "",
      "verified: Stages 1–2 verified, 15 of 15 points",
    ],
    [
      "an assignment within a longer track",
      [assign("1")],
      "short",
      "1",
      "3",
      "verified: Stage 1 verified, 15 of 15 points",
    ],
    ["a track's step", [], "short", "13", "2", "verified: Stages 1, 3 verified"],
    [
      "a step of the path and more",
      [],
      "",
      "123",
      "",
      "partial: Stages 1–3 verified Stages 4–6 are still to do.",
    ],
    ["the whole lab", [], "short", "123456*", "", "verified: Verified pass"],
    [
      "all tests, but not the limit on the run",
      [assign("123456")],
      "",
      "123456",
      "",
      "failed: Submission didn’t pass",
    ],
  ])("judges %s", (_, assignments, track, passing, faulty, expected) => {
    const verdict = judgeGoal(goalsOf(assignments, track), statusOf("", passing), {
      faulty: [...faulty],
      submission: "this",
    });
    const { title, details } = describeVerdict(verdict, stages, "en", true);
    expect([`${verdict.result}:`, title, ...details].join(" ")).toBe(expected);
  });
});
