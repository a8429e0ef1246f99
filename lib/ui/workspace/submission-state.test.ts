import { describe, expect, it } from "vitest";
import type { Report } from "@/lib/contract/report";
import { findRejection, listDoneDespiteFailure, listOutdatedStages } from "./server-verdict";
import { type SubmissionEvent, type SubmissionState, submissionReducer } from "./submission-state";
import { report, test } from "./testing/reports";

const files = { "queue.ts": "mine" };
const queued = { state: "queued" as const, id: "s1", at: 1 };
const graded = { state: "graded" as const, id: "s1", at: 1, report: report() };
const play = (...events: SubmissionEvent[]): SubmissionState =>
  events.reduce(submissionReducer, { phase: "none" } as SubmissionState);

describe("a submission on its way", () => {
  it("is sent, stored, then graded", () => {
    expect(play({ type: "send", files }, { type: "news", submission: queued })).toMatchObject({
      phase: "stored",
      submission: queued,
    });
    expect(
      play(
        { type: "send", files },
        { type: "news", submission: queued },
        { type: "news", submission: graded },
      ),
    ).toMatchObject({ phase: "stored", submission: graded, files });
  });

  it("gives way to a newer one from another page", () => {
    const newer = { ...graded, id: "s2", at: 2 };
    const state = play(
      { type: "found", files, submission: graded },
      { type: "found", files, submission: newer },
    );
    expect(state).toMatchObject({ submission: newer, judged: { submission: newer } });
  });

  it("never takes a verdict back when an older message arrives late", () => {
    expect(
      play(
        { type: "send", files },
        { type: "news", submission: graded },
        { type: "news", submission: queued },
      ),
    ).toMatchObject({ submission: graded });
  });

  it("ignores news of a submission that a newer one replaced", () => {
    const newer = { ...queued, id: "s2" };
    expect(
      play(
        { type: "send", files },
        { type: "news", submission: newer },
        { type: "news", submission: graded },
      ),
    ).toMatchObject({ submission: newer });
  });

  it("says what went wrong while sending, and can be sent again", () => {
    expect(play({ type: "send", files }, { type: "problem", problem: "offline" })).toEqual({
      phase: "problem",
      problem: "offline",
    });
    expect(
      play(
        { type: "send", files },
        { type: "problem", problem: "offline" },
        { type: "send", files },
      ),
    ).toEqual({ phase: "sending", files });
  });

  it("does not let what the server knew before hide what was just sent", () => {
    expect(
      play({ type: "send", files }, { type: "found", files, submission: graded }),
    ).toMatchObject({
      phase: "sending",
      files,
    });
  });
});

describe("the server's rejection", () => {
  const failed = { ...graded, id: "s0", report: report({ verdict: "failed" }) };
  const found: SubmissionEvent = { type: "found", files, submission: failed };
  const send: SubmissionEvent = { type: "send", files };
  const refuse: SubmissionEvent = { type: "problem", problem: "offline" };
  const error = { ...graded, report: report({ verdict: "error" }) };
  const lab = { version: "v1", groups: [{ id: "basics" }, { id: "delay" }] };
  const findAfter = (events: SubmissionEvent[], code = files) =>
    findRejection(play(...events), lab, code, { files: code, report: report(), before: [] });

  it.each<[string, SubmissionEvent[]]>([
    ["is being sent", [found, send]],
    ["is queued", [found, send, { type: "news", submission: queued }]],
    ["is refused twice", [found, send, refuse, send, refuse]],
    ["cannot be graded", [found, send, { type: "news", submission: error }]],
    ["was sent before the rejection had loaded", [send, found]],
  ])("holds for the same code if the next submission %s", (_, events) => {
    expect(findAfter(events)).toBe(failed.report);
    expect(findAfter(events, { "queue.ts": "other" })).toBeUndefined();
  });

  it("ends with a newer verdict from another page, while a third submission waits", () => {
    const waiting = { ...found, submission: { ...queued, id: "s2", at: 3 } };
    const passed = { ...found, submission: { ...graded, at: 2 } };
    expect(findAfter([found, waiting, passed])).toBeUndefined();
  });

  it("holds after an earlier version's pass only if a stage fails that was added since", () => {
    const findAfterFailing = (group: string) => {
      const tests = [test("hidden", { group, status: "failed" })];
      const submission = {
        ...failed,
        report: { ...failed.report, tests },
        passedEarlierVersion: true as const,
        passedStages: ["basics"],
      };
      return findAfter([{ ...found, submission }]);
    };
    expect(findAfterFailing("basics")).toBeUndefined();
    expect(findAfterFailing("delay")).toMatchObject({ verdict: "failed" });
  });

  it("ends with the next verdict", () => {
    expect(findAfter([found, send, { type: "news", submission: graded }, send])).toBeUndefined();
  });
});

describe("a pass from before the lab's update", () => {
  const groups = [{ id: "add", splitFrom: "basics" }, { id: "basics" }, { id: "delay" }];
  const listOutdated = (part: Partial<Report>, passedStages?: string[]) =>
    listOutdatedStages(
      { version: "v2", groups },
      {
        state: "graded",
        id: "s",
        at: 0,
        report: report(part),
        ...(passedStages && { passedStages }),
      },
    );

  it("covers a split stage, but not an added one", () => {
    expect(listOutdated({ labVersion: "v1" })).toEqual(["add", "basics"]);
  });

  it("covers the same stages after a failed resubmission", () => {
    const failed = {
      verdict: "failed",
      labVersion: "v2",
      tests: [test("late", { group: "delay" })],
    } as const;
    expect(listOutdated(failed, ["basics"])).toEqual(["add", "basics"]);
  });

  it("covers the whole lab if every stage was renamed", () => {
    const tests = [test("old", { group: "renamed" })];
    expect(listOutdated({ labVersion: "v1", tests })).toEqual(["add", "basics", "delay"]);
  });

  it("is not assumed for a pass of this version, or for a failure", () => {
    expect(listOutdated({ labVersion: "v2" })).toBeUndefined();
    expect(listOutdated({ verdict: "failed", labVersion: "v1" })).toBeUndefined();
  });
});

it("takes a stage from a failed submission only if all of today's tests have passed in it", () => {
  const groups = [{ id: "basics" }, { id: "delay" }, { id: "added" }];
  const tests = [
    test("dedup"),
    test("late", { group: "delay" }),
    test("hangs", { group: "delay", hidden: true, status: "not-run" }),
  ];
  const submission = { ...graded, report: report({ verdict: "failed", tests }) };
  const listIn = (version: string) =>
    listDoneDespiteFailure({ version, groups }, { files, submission });
  expect(listIn("v1")).toEqual(["basics"]);
  expect(listIn("v2")).toEqual([]);
});

it("takes no stage from a submission that was caught tampering", () => {
  const caught = report({ verdict: "failed", stop: { code: "tampered" }, tests: [test("dedup")] });
  const submission = { ...graded, report: caught };
  const lab = { version: "v1", groups: [{ id: "basics" }] };
  expect(listDoneDespiteFailure(lab, { files, submission })).toEqual([]);
});
