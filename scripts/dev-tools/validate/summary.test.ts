import { expect, test } from "vitest";
import { lacksHistory } from "./counts";
import { describeResult, summarize } from "./summary";

const nginx = "nginx is not installed here (apt-get install nginx)";
const skips = [
  { file: "/a/proxy.test.ts", text: `behind nginx: skipped, ${nginx} keeps the host` },
  { file: "anywhere.spec.ts", text: nginx },
  { file: "/a/stop.test.ts", text: "ends on SIGTERM" },
];
const unit = {
  name: "core: unit",
  seconds: 2,
  cpuSeconds: 90,
  log: "unit.log",
  counts: { passed: 5, failed: 2, skips },
  failures: ["expected 2\nreceived 3"],
};
const conformance = {
  name: "quick: conformance",
  seconds: 0,
  cpuSeconds: undefined,
  log: "",
  failures: [],
  counts: { passed: 0, failed: 0, skips: [{ file: "", text: "the cases are missing" }] },
};
const squeeze = (line: string) => line.replace(/ +/g, " ").trim();

test("a part prints one line, and then its failures", () => {
  expect([unit, conformance].map(describeResult).map(squeeze)).toEqual([
    "✗ core: unit 5 passed 2 failed 3 skipped 2 s 90 s CPU\n\nexpected 2\nreceived 3",
    "- quick: conformance 0 passed 0 failed 1 skipped 0 s",
  ]);
});

test("the summary says what did not run, what to install, and where the logs of failures are", () => {
  const run = { seconds: 60, left: ["classes", "hosting"], wasStopped: false };
  const { lines, failed } = summarize([unit, conformance], run);
  expect(failed).toBe(2);
  expect(lines.map(squeeze)).toEqual([
    "The run took 1.0 min, and 1.5 min of processor time.",
    "Not run (npm test -- <name>): classes, hosting",
    "Skipped:",
    `2 ${nginx}`,
    "1 in stop.test.ts",
    "1 the cases are missing",
    "✗ core: unit failed. Its log is unit.log",
    "5 passed, 2 failed",
  ]);
});

test("the summary says how to get the history that a test needs", () => {
  const skip = { file: "/a/walk.test.ts", text: `an old tab: skipped, ${lacksHistory} saves` };
  const result = { ...unit, counts: { passed: 0, failed: 0, skips: [skip] } };
  const { lines } = summarize([result], { seconds: 60, left: [], wasStopped: false });
  expect(lines.map(squeeze)).toContain(`1 ${lacksHistory}`);
});

test("a run that reaches its time limit between two parts has failed", () => {
  const { lines } = summarize([conformance], { seconds: 60, left: [], wasStopped: true });
  expect(lines.at(-1)).toBe("0 passed, 1 failed");
});

test("CI's run reports its time against the budget, and does not fail for being slow", () => {
  const run = { seconds: 36 * 60, left: [], wasStopped: false, hasBudget: true };
  const { lines, failed } = summarize([conformance], run);
  expect(lines[1]).toContain("120% of CI's budget of 30 min");
  expect(failed).toBe(0);
});
