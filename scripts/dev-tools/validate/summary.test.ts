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
  name: "unit",
  seconds: 2,
  log: "unit.log",
  counts: { passed: 5, failed: 2, skips },
  failures: ["expected 2\nreceived 3"],
};
const conformance = {
  name: "conformance",
  seconds: 0,
  log: "",
  failures: [],
  counts: { passed: 0, failed: 0, skips: [{ file: "", text: "the cases are missing" }] },
};
const squeeze = (line: string) => line.replace(/ +/g, " ").trim();

test("a part prints one line, and then its failures", () => {
  expect([unit, conformance].map(describeResult).map(squeeze)).toEqual([
    "✗ unit 5 passed 2 failed 3 skipped 2 s\n\nexpected 2\nreceived 3",
    "- conformance 0 passed 0 failed 1 skipped 0 s",
  ]);
});

test("the summary says what to install, and where the logs of failures are", () => {
  const run = { seconds: 60, wasStopped: false };
  const { lines, failed } = summarize([unit, conformance], run);
  expect(failed).toBe(2);
  expect(lines.map(squeeze)).toEqual([
    "The run took 1.0 min.",
    "Skipped:",
    `2 ${nginx}`,
    "1 in stop.test.ts",
    "1 the cases are missing",
    "✗ unit failed. Its log is unit.log",
    "5 passed, 2 failed",
  ]);
});

test("the summary says how to get the history that a test needs", () => {
  const skip = { file: "/a/walk.test.ts", text: `an old tab: skipped, ${lacksHistory} saves` };
  const result = { ...unit, counts: { passed: 0, failed: 0, skips: [skip] } };
  const { lines } = summarize([result], { seconds: 60, wasStopped: false });
  expect(lines.map(squeeze)).toContain(`1 ${lacksHistory}`);
});

test("a run that was stopped has failed, even if no test has", () => {
  const { lines } = summarize([conformance], { seconds: 60, wasStopped: true });
  expect(lines.at(-1)).toBe("0 passed, 1 failed");
});
