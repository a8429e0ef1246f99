import { describe, expect, test } from "vitest";
import type { Calls, FailurePlan } from "./api";
import { TestRun } from "./context";

function started() {
  const run = new TestRun({
    seed: 1,
    sources: new Map(),
    drain: () => Promise.resolve(),
    whenDrained: queueMicrotask,
    drainRejections: () => Promise.resolve(),
    traced: true,
  });
  return { run, t: run.context(() => ({ module: {} })) };
}

class Store {
  readonly saved: string[] = [];
  async read() {
    return this.saved.length;
  }
  async save(item: string) {
    this.saved.push(item);
  }
}

/** For each run: the call that failed, the errors seen, and what was saved. */
async function runsOf(plan?: FailurePlan) {
  const runs: string[] = [];
  await started().t.failEachCall(async (calls) => {
    const store = new Store();
    const wrapped = calls.wrap("store", store, () => "error");
    const results = await Promise.allSettled([
      wrapped.read(),
      wrapped.save("a"),
      wrapped.save("b"),
    ]);
    const outcome = results.map(({ status }) => (status === "rejected" ? "x" : ".")).join("");
    runs.push(`${calls.failed} ${outcome} ${store.saved.join("")}`);
  }, plan);
  return runs;
}

describe("t.failEachCall", () => {
  test("runs once without a failure, then once for each call", async () => {
    expect(await runsOf()).toEqual([
      "undefined ... ab",
      "store.read x.. ab",
      "store.save .x. b",
      "store.save ..x a",
    ]);
  });

  test("can lose the response of a call that took effect, and limits the calls of one name", async () => {
    expect(await runsOf({ perName: 1, lostResponses: /save/g })).toEqual([
      "undefined ... ab",
      "store.read x.. ab",
      "store.save .x. b",
      "store.save .x. ab",
    ]);
  });

  test("evaluates the student's modules again for each run", async () => {
    const { t } = started();
    const seen = new Set();
    await t.failEachCall((calls) => {
      calls.next("write");
      seen.add(t.student.module);
    });
    expect(seen.size).toBe(2);
  });

  test("names the failed call in both languages, and keeps that run's trace and log", async () => {
    const { run, t } = started();
    const scenario = (calls: Calls) => {
      calls.next("backup");
      const sim = t.sim();
      run.lines.add("log", ["backing up"], 0);
      if (calls.next("backup") === undefined) return;
      sim.note("lost");
      t.fail({ en: "The data is lost.", zh: "数据丢失了。" });
    };
    await expect(t.failEachCall(scenario)).rejects.toThrow("The data is lost.");
    expect(run.explained(run.failure)?.message).toEqual({
      en: "In this run, call 2 to backup failed. The data is lost.",
      zh: "这次运行中，对 backup 的第 2 次调用失败了。数据丢失了。",
    });
    expect(run.trace(10_000).trace?.events).toMatchObject([{ kind: "note" }]);
    expect(run.lines.all()).toHaveLength(1);
  });

  test("does not blame a call for a failure after the scenario", async () => {
    const { run, t } = started();
    await t.failEachCall((calls) => void calls.next("backup"));
    expect(run.explained({ code: "threw" })).toEqual({ code: "threw" });
  });
});
