import { describe, expect, it } from "vitest";
import {
  isSubmitted,
  type SubmissionEvent,
  type SubmissionState,
  submissionReducer,
} from "./submission-state";
import { report } from "./testing/reports";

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

it("counts code as submitted while it waits, and after a grade until the lab is updated", () => {
  expect(isSubmitted(play({ type: "send", files }), files, "v1")).toBe(true);
  const state = play({ type: "found", files, submission: graded });
  expect(isSubmitted(state, files, "v1")).toBe(true);
  expect(isSubmitted(state, { "queue.ts": "other" }, "v1")).toBe(false);
  expect(isSubmitted(state, files, "v2")).toBe(false);
});

describe("the latest verdict", () => {
  const failed = { ...graded, id: "s0", report: report({ verdict: "failed" }) };
  const found: SubmissionEvent = { type: "found", files, submission: failed };
  const send: SubmissionEvent = { type: "send", files };
  const refuse: SubmissionEvent = { type: "problem", problem: "offline" };
  const error = { ...graded, report: report({ verdict: "error" }) };

  it.each<[string, SubmissionEvent[]]>([
    ["is being sent", [found, send]],
    ["is queued", [found, send, { type: "news", submission: queued }]],
    ["is refused twice", [found, send, refuse, send, refuse]],
    ["cannot be graded", [found, send, { type: "news", submission: error }]],
    ["was sent before the rejection had loaded", [send, found]],
  ])("stays if the next submission %s", (_, events) => {
    expect(play(...events).judged?.submission).toBe(failed);
  });

  it("is replaced by a newer one from another page, while a third submission waits", () => {
    const waiting = { ...found, submission: { ...queued, id: "s2", at: 3 } };
    const passed = { ...found, submission: { ...graded, at: 2 } };
    expect(play(found, waiting, passed).judged?.submission).toBe(passed.submission);
  });

  it("is replaced by the next one", () => {
    expect(play(found, send, { type: "news", submission: graded }, send).judged?.submission).toBe(
      graded,
    );
  });
});
