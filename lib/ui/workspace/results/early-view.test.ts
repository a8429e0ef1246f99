import { describe, expect, it } from "vitest";
import type { StageState } from "@/lib/contract/stages";
import { test as result } from "../testing/reports";
import { stageToRunFirst, withEarlyResult } from "./early-view";
import type { GroupView, TestView } from "./view";

const title = { en: "x", zh: "x" };
const row = (id: string): TestView => ({ id, title, hidden: false, status: "not-run" });
const failed = (id: string, thrown = "Error: wrong") =>
  result(id, { status: "failed", failure: { code: "threw", thrown } });
const unwritten = (id: string) => failed(id, "Error: not written yet: add");

function stage(state: StageState): GroupView {
  const marks = { isBroken: false, failsNewTests: false, isKept: false, needs: [] };
  return { id: "basics", title, state, ...marks, tests: [row("one"), row("two")], passed: 0 };
}

describe("a stage with early results", () => {
  it.each(["at-work", "begun", "not-begun"] as const)("is not done if it was %s", (state) => {
    const { group } = withEarlyResult(stage(state), { tests: [result("one"), result("two")] });
    expect(group.passed).toBe(2);
    expect(group.state).not.toBe("done");
  });

  it("stays done only while its tests pass", () => {
    const state = (second = result("two")) =>
      withEarlyResult(stage("done"), { tests: [result("one"), second] }).group.state;
    expect([state(), state(failed("two"))]).toEqual(["done", "at-work"]);
  });

  it("opens a real failure before one of unwritten code", () => {
    const tests = [unwritten("one"), failed("two")];
    expect(withEarlyResult(stage("at-work"), { tests }).openId).toBe("two");
  });

  it("does not count unwritten code of a later stage as failed", () => {
    const { group } = withEarlyResult(stage("begun"), { tests: [unwritten("one"), failed("two")] });
    expect(group.tests.map(({ status }) => status)).toEqual(["not-begun", "failed"]);
  });
});

describe("the stage that runs first", () => {
  it("has the open failure, or else is the first unfinished one, or else has the open file", () => {
    const firstFailure = { ...row("one"), result: failed("one") };
    const file = { stage: "open" };
    expect(stageToRunFirst({ firstFailure }, "unfinished", file)).toBe("basics");
    expect(stageToRunFirst({}, "unfinished", file)).toBe("unfinished");
    expect(stageToRunFirst({}, undefined, file)).toBe("open");
  });
});
