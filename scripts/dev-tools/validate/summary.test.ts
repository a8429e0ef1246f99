import { expect, test } from "vitest";
import type { Counts } from "./counts";
import { summarize } from "./summary";

const nginx = "nginx is not installed here (apt-get install nginx)";
const skips = [
  { file: "/a/proxy.test.ts", text: `behind nginx: skipped, ${nginx} keeps the host` },
  { file: "anywhere.spec.ts", text: nginx },
  { file: "/a/stop.test.ts", text: "ends on SIGTERM" },
];
const results = [
  {
    name: "unit",
    seconds: 2,
    cpuSeconds: 90,
    log: "unit.log",
    counts: { passed: 5, failed: 0, skips },
  },
  {
    name: "conformance",
    seconds: 0,
    log: "",
    optional: true as const,
    counts: { passed: 0, failed: 0, skips: [{ file: "", text: "the cases are missing" }] },
  },
];

const run = { title: "The ci tier", seconds: 60, scope: ["Left for later"], failOnSkip: false };

test("skipped tests are counted for each part, with what to install", () => {
  const { lines, failed } = summarize(results, run);
  expect(failed).toBe(0);
  expect(lines.map((line) => line.replace(/\s+/g, " ").trim())).toEqual([
    "The ci tier took 1.0 min, and 1.5 min of processor time.",
    "✓ unit 5 passed 0 failed 3 skipped 2 s 90 s CPU",
    "- conformance 0 passed 0 failed 1 skipped 0 s",
    "",
    "Left for later",
    "",
    "Skipped:",
    `2 ${nginx}`,
    "1 in stop.test.ts",
    "1 the cases are missing",
    "5 passed, 0 failed",
  ]);
});

test("where everything is installed, a skip fails unless its part is optional", () => {
  const { lines, failed } = summarize(results, { ...run, failOnSkip: true });
  expect(failed).toBe(3);
  expect(lines[1]).toMatch(/^✗ unit/);
  expect(lines.at(-1)).toBe("5 passed, 3 failed");
});

test("a run with a failure, or with a skip outside an optional part, is not complete", () => {
  const [unit, conformance] = [results[0]!, results[1]!];
  const isComplete = (counts: Counts) =>
    summarize([{ ...unit, counts }, conformance], run).isComplete;
  expect(isComplete({ passed: 5, failed: 0 })).toBe(true);
  expect(isComplete({ passed: 5, failed: 1 })).toBe(false);
  expect(isComplete(unit.counts)).toBe(false);
});
