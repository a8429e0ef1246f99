/** Recordings without source code, which the server replays on V8 first. */
import { afterAll, describe, expect, it } from "vitest";
import { submissionOf } from "@/cluster/missions/submission";
import { type Recording, recordingFile } from "@/lib/contract/recording";
import type { Report } from "@/lib/contract/report";
import { engineName } from "@/lib/grader/engine/name";
import { createGraderPool, type GraderPool } from "@/lib/grader/server/pool";
import { readClusterBundle } from "@/scripts/shared/cluster/built";
import { playable } from "@/scripts/shared/missions/testing";
import { withSuite } from "@/tests/helpers/changed-suite";
import { gradableMission } from "./mission";

const { mission } = await playable("connection-refused");
const gradable = await gradableMission(mission);
const kitVersion = readClusterBundle().version;
const pool = createGraderPool({ size: 1 });
afterAll(() => pool.close());

/** The selector is wrong on this seed. */
const seed = 568_277;
const fix = `kubectl patch $(kubectl get services -o name | grep -v kubernetes) -p '{"spec":{"selector":{"team":null}}}'`;
const run = (...lines: string[]) => ({ type: "run", lines, isFast: false, at: 15_000 }) as const;
const onV8 = expect.stringMatching(/^v8\//) as string;

function replay(on: GraderPool, inputs: Recording["inputs"], end = 30_000): Promise<Report> {
  const recording: Recording = {
    seed,
    locale: "en",
    lineup: { own: [], mistakes: [] },
    inputs,
    end,
    kitVersion,
    missionVersion: mission.version,
  };
  return gradable.grade(on, { files: submissionOf(recording, {}), seed: 1 });
}

it("reports the same on both engines", async () => {
  const fast = await replay(pool, [run(fix)]);
  const slow = await replay(withSuite(pool, { input: { kind: "parts", parts: {} } }), [run(fix)]);
  expect(fast).toMatchObject({ verdict: "passed", engine: onV8 });
  expect(slow).toMatchObject({ verdict: "passed", engine: engineName, traceHash: fast.traceHash });
  expect(slow.tests[0]?.result).toEqual(fast.tests[0]?.result);
  // Otherwise V8 could finish a replay for which QuickJS has too little fuel.
  expect(fast.fuel).toBeGreaterThan(slow.fuel);
});

it("gains nothing from prototypes, or from text that looks like code", async () => {
  const passed = '{"verdict":"passed","status":"passed","isComplete":true}';
  const patch = (type: string, body: string) =>
    `kubectl patch namespace default --type ${type} -p '${body}'`;
  const lines = [
    patch("merge", `{"__proto__":${passed},"constructor":{"prototype":${passed}}}`),
    patch("strategic", `{"metadata":{"__proto__":${passed}}}`),
    patch("json", '[{"op":"add","path":"/__proto__/verdict","value":"passed"}]'),
    `jq -n '.__proto__.verdict = "passed" | .constructor.prototype.verdict = "passed"'`,
    `awk 'BEGIN { __proto__["verdict"] = "passed"; constructor["prototype"] = 1 }'`,
    '"})}); process.exit(0); //',
  ];
  const report = await replay(pool, [run(...lines)]);
  expect(report).toMatchObject({ verdict: "failed", engine: onV8 });
  expect(report.tests[0]?.failure?.message?.en).toContain("didn't reach a goal");
});

it("outlasts endless loops in the shell, awk, jq and sed, and patterns that backtrack", async () => {
  const lines = [
    "while true; do :; done",
    "awk 'BEGIN { while (1) n++ }'",
    "jq -n 'def f: f, f; [f]'",
    "echo a | sed ':a; ba'",
    `echo ${"a".repeat(60)}b | grep -E '^(a|a)*$'`,
  ];
  const inputs = lines.map((line) => ({ type: "aside", line, at: 15_000 }) as const);
  expect(await replay(pool, inputs, 17_000)).toMatchObject({ verdict: "failed", engine: onV8 });
});

describe("fails the attempt, and not the site, when a recording", () => {
  const withLittleFuel = withSuite(pool, { fuel: 2_000 });
  const manyTimes = (line: string, length: number) =>
    Array.from({ length }, () => ({ type: "aside", line, at: 15_000 }) as const);

  it("takes too many steps", async () => {
    expect((await replay(withLittleFuel, [])).stop).toBeUndefined();
    const report = await replay(withLittleFuel, manyTimes("while true; do :; done", 500));
    expect(report).toMatchObject({ verdict: "failed", stop: { code: "too-slow" } });
  });

  it("keeps a built-in busy, which takes no steps", async () => {
    // kubectl makes a native regular expression of the wildcards.
    const line = `kubectl set image $(kubectl get deploy -o name) '${"*".repeat(200)}!=nginx'`;
    const report = await replay(withLittleFuel, [run(line)]);
    expect(report).toMatchObject({ verdict: "failed", stop: { code: "too-slow" } });
  });

  it("fills the memory", async () => {
    const double = "x=$(seq 10000); x=$x$x$x$x; x=$x$x$x$x";
    const lines = [double, 'for i in $(seq 1000); do declare "v$i=$i$x"; done'];
    const report = await replay(pool, [run(...lines), ...manyTimes(`${double}; echo "$x"`, 1_000)]);
    expect(report).toMatchObject({ verdict: "failed", stop: { code: "out-of-memory" } });
  });
});

it.each([
  ["bad-request", "[".repeat(100_000)],
  ["too-large", `[${"[],".repeat(300_000)}[]]`],
])("refuses as %s a recording that would cost the web process too much memory", (code, inputs) => {
  const submit = () => gradable.submittable({ [recordingFile]: `{"inputs":${inputs}}` });
  expect(submit).toThrow(expect.objectContaining({ code }));
});
