import { describe, expect, test } from "vitest";
import type { EarlyResult } from "../../contract/debugging";
import type { ReportedLab } from "../build-report";
import type { CallOutcome } from "./frame-host";
import { type CallRunner, runTests } from "./run-tests";

const title = { en: "x", zh: "x" };
const manifest: ReportedLab = {
  id: "l",
  version: "v",
  files: [{ path: "a.ts" }],
  starter: {},
  tests: ["a0", "b0", "b1", "c0"].map((id) => ({ id, group: id.charAt(0), title, hidden: false })),
};
const about = { manifest, seed: 1, files: { "a.ts": "one\ntwo" }, engine: "browser" };

function passed(id: string): object {
  return { id, group: id.charAt(0), status: "passed", hidden: false, virtualMs: 0, logs: [] };
}
const early = (id: string) => ({ type: "early", report: passed(id) });
const started = (id: string) => ({ type: "started", test: id });
const ran = (...ids: string[]) =>
  ids.flatMap((id) => [started(id), { type: "finished", report: passed(id) }]);
const stage = [early("b0"), early("b1")];
const whole = [
  ...ran("a0", "b0", "b1", "c0"),
  { type: "done", traceHash: "0123456789abcdef", virtualMs: 0 },
];
const finished: CallOutcome = { type: "result", result: {} };
const loopAt = (line: number): CallOutcome => ({
  type: "result",
  result: { stop: { code: "too-slow", at: { file: "a.ts", line, column: 1 } } },
});

/** Runs stage "b" first. Each worker sends its events, and then ends with its outcome. */
async function run(...workers: (readonly [events: object[], outcome: CallOutcome])[]) {
  const orders: (string | undefined)[] = [];
  const shown: EarlyResult[] = [];
  const call: CallRunner = ({ first }, { signal, onProgress }) => {
    const [events, outcome] = workers[orders.push(first) - 1] ?? [[], { type: "busy" }];
    for (const event of events) onProgress(JSON.stringify([event]), 0);
    return Promise.resolve(signal.aborted ? { type: "cancelled" } : outcome);
  };
  const { builder, stop } = await runTests(call, about, {
    signal: new AbortController().signal,
    first: { stage: "b", onResult: (result) => void shown.push(result) },
  });
  const report = builder.finish({ fuel: 0, realMs: 0, ...(stop && { stop }) });
  return { orders, shown, report, statuses: report.tests.map(({ status }) => status) };
}

describe("a run with one stage first", () => {
  test("shows that stage once, and needs one worker", async () => {
    const { orders, shown, report } = await run([[...stage, ...whole], finished]);
    expect(orders).toEqual(["b"]);
    expect(shown).toMatchObject([{ stage: "b", tests: [{ id: "b0" }, { id: "b1" }] }]);
    expect(report.verdict).toBe("passed");
  });

  test("leaves the early results out of the report if an earlier stage hangs", async () => {
    const { orders, report, statuses } = await run([[...stage, started("a0")], { type: "late" }]);
    expect(orders).toEqual(["b"]);
    expect(report.stop).toEqual({ code: "timeout", test: "a0" });
    expect(new Set(statuses)).toEqual(new Set(["not-run"]));
  });

  test("is repeated up to the test that hung ahead of its turn", async () => {
    const { orders, shown, report, statuses } = await run(
      [[early("b0")], { type: "late" }],
      [whole, finished],
    );
    expect([orders, shown]).toEqual([["b", undefined], []]);
    expect(report.stop).toEqual({ code: "timeout", test: "b1" });
    expect(statuses).toEqual(["passed", "passed", "not-run", "not-run"]);
  });

  test("names the test in which it was cancelled, also ahead of that test's turn", async () => {
    const ahead = await run([[early("b0")], { type: "cancelled" }]);
    expect(ahead.report.stop).toEqual({ code: "cancelled", test: "b1" });
    const inTurn = await run([[...stage, started("a0")], { type: "cancelled" }]);
    expect(inTurn.report.stop).toEqual({ code: "cancelled", test: "a0" });
  });

  test("reports the loop that the usual order finds", async () => {
    const { report } = await run([[], loopAt(2)], [[started("a0")], loopAt(1)]);
    expect(report.stop).toMatchObject({ code: "too-slow", test: "a0", at: { line: 1 } });
  });

  test("tries three workers in all if they crash", async () => {
    const crash = [[], { type: "broken", message: "gone", begun: true }] as [object[], CallOutcome];
    const { orders, report } = await run(crash, crash, crash, crash);
    expect(orders).toEqual(["b", undefined, undefined]);
    expect(report.stop?.code).toBe("out-of-memory");
  });

  test("treats an early result of another stage as tampering", async () => {
    const { shown, report } = await run([[early("b0"), early("c0"), ...whole], finished]);
    expect(shown).toEqual([]);
    expect(report.stop?.code).toBe("tampered");
  });
});
