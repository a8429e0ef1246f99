import { expect, it } from "vitest";
import type { Report, Stop } from "../contract/report";
import { listPassingStages } from "../contract/report-stages";
import { findStop, listTestStops } from "../contract/report-stops";
import { type ReportedLab, ReportBuilder } from "./build-report";
import { type StageRun, withRemainingStages } from "./remaining-stages";

const title = { en: "x", zh: "x" };
const stages = [..."abcdef"];
/** The stage `a` has the visible tests `a1` and `a2`, and the hidden test `a3`. */
const tests = [
  ...stages.flatMap((group) => [1, 2].map((n) => ({ id: group + n, group, title, hidden: false }))),
  ...stages.map((group) => ({ id: `${group}3`, group, title, hidden: true })),
];
const manifest: ReportedLab = { id: "l", version: "v", files: [], starter: {}, tests };
const limit = 600;

interface Program {
  /** Why the sandbox ends in a test, by the test's id. `load` is the time before the first test. */
  readonly stops: Readonly<Record<string, Stop["code"]>>;
  readonly compileStop?: Stop;
  /** The output of each test. */
  readonly output?: object;
}

/** Plays one sandbox. Every test passes unless it is stopped, which uses all of the run's fuel. */
function runOnce(program: Program, hidden: boolean, stage?: StageRun): Report {
  const { stops, compileStop, output } = program;
  const only = stage && { only: stage.only };
  const builder = new ReportBuilder({ manifest, seed: 1, files: {}, hidden, engine: "e", ...only });
  const send = (event: object) => builder.add(JSON.stringify([event]), 0);
  const stopWith = (code: Stop["code"]) =>
    builder.finish({ stop: { code }, compileStop, fuel: limit * (stage?.share ?? 1), realMs: 0 });
  if (stops.load && !stage) return stopWith(stops.load);
  for (const test of tests) {
    const { id, group } = test;
    if ((test.hidden && !hidden) || (stage && !stage.only.includes(id))) continue;
    send({ type: "started", test: id });
    if (stops[id]) return stopWith(stops[id]);
    const result = { status: "passed", virtualMs: 0, logs: [], ...output };
    send({ type: "finished", report: { id, group, hidden: test.hidden, ...result } });
  }
  send({ type: "done", traceHash: "0123456789abcdef", virtualMs: 0 });
  return builder.finish({ compileStop, fuel: 1, realMs: 0 });
}

async function grade(program: Program, hidden = true) {
  const runs: StageRun[] = [];
  const first = runOnce(program, hidden);
  async function run(stage: StageRun) {
    runs.push(stage);
    return runOnce(program, hidden, stage);
  }
  const report = await withRemainingStages(first, run, { hidden });
  return { first, report, runs, passing: listPassingStages(report).join("") };
}

it.each<[Program["stops"], passing: string]>([
  [{ a1: "too-slow" }, "bcdef"],
  [{ c2: "out-of-memory" }, "abdef"],
  [{ b3: "too-slow", d3: "too-slow" }, "acef"],
  [{ a1: "timeout", b2: "too-much-output", c3: "too-slow", e1: "out-of-memory" }, "df"],
  [{ load: "too-slow", a1: "too-slow" }, "bcdef"],
])("passes every stage that is not stopped itself: %j", async (stops, expected) => {
  const { first, report, passing } = await grade({ stops });
  expect(passing).toBe(expected);
  expect(report).toMatchObject({ verdict: "failed", stop: first.stop });
  const { load: _, ...inTests } = stops;
  const listed = listTestStops(report).map(({ test, code }) => [test, code]);
  expect(Object.fromEntries(listed)).toEqual(inTests);
});

it("uses at most four times the limit, even if every stage loops", async () => {
  const loops = ["load", ...tests.map(({ id }) => id)].map((id) => [id, "too-slow"]);
  const { report, runs } = await grade({ stops: Object.fromEntries(loops) });
  expect(runs).toHaveLength(stages.length);
  expect(report.fuel).toBe(4 * limit);
});

it("starts no further run without a limit, or for tests that the sandbox lacks", async () => {
  expect((await grade({ stops: {} })).runs).toEqual([]);
  expect((await grade({ stops: { load: "load-error" } })).runs).toEqual([]);
  const inBrowser = await grade({ stops: { e1: "timeout" } }, false);
  expect(inBrowser.runs.map(({ only }) => only)).toEqual([["f1", "f2"]]);
});

it("finds a loop beside a file that does not compile, and still reports that file", async () => {
  const compileStop = { code: "compile-error" } as const;
  const { report, passing } = await grade({ stops: { a1: "too-slow" }, compileStop });
  expect(passing).toBe("bcdef");
  expect([report.stop, findStop(report, ["b"])]).toEqual([compileStop, compileStop]);
});

it.each([undefined, { code: "compile-error" } as const])(
  "passes no stage if any run is tampered with (compiler: %j)",
  async (compileStop) => {
    const stops = { c1: "too-slow", e1: "tampered" } as const;
    const { report, passing } = await grade({ stops, compileStop });
    expect(report).toMatchObject({ verdict: "failed", stop: { code: "tampered" } });
    expect(passing).toBe("");
  },
);

it.each(["infrastructure", "cancelled", "busy"] as const)(
  "is no verdict on the code if a later run ends as %s",
  async (code) => {
    const { report, runs } = await grade({ stops: { a1: "too-slow", b1: code } });
    expect(report).toMatchObject({ verdict: "error", stop: { code } });
    expect(runs).toHaveLength(1);
  },
);

it("keeps the report small: traces go first, and then console output", async () => {
  const line = { level: "log", text: "x".repeat(4_000), virtualMs: 0 } as const;
  const event = {
    id: 0,
    time: 0,
    process: "p",
    kind: "log",
    cause: 0,
    detail: "x".repeat(150_000),
  };
  const trace = { seed: 1, processes: [], events: [event], truncated: false };
  const printing = async (lines: number) => {
    const output = { trace, logs: Array(lines).fill(line) };
    const { report, passing } = await grade({ stops: { a1: "too-slow" }, output });
    expect(passing).toBe("bcdef");
    expect(JSON.stringify(report).length).toBeLessThan(2_000_000);
    return report.tests.find(({ id }) => id === "f1")?.logs.length;
  };
  expect([await printing(1), await printing(50)]).toEqual([1, 0]);
});

it("shows a stop only for the stages that it concerns, also in a report of 1.3", async () => {
  const { first, report } = await grade({ stops: { b1: "too-slow", d3: "out-of-memory" } });
  const { stops: _, ...released } = first;
  const shown = (results: Report) => stages.map((id) => findStop(results, [id])?.test ?? "-");
  expect(shown(report)).toEqual(["-", "b1", "-", "d3", "-", "-"]);
  expect(shown(released)).toEqual(["-", "b1", "b1", "b1", "b1", "b1"]);
});
