import { expect, test } from "vitest";
import { summarize } from "./summary";

const nginx = "nginx is not installed here (apt-get install nginx)";
const skips = [
  { file: "/a/proxy.test.ts", text: `behind nginx: skipped, ${nginx} keeps the host` },
  { file: "anywhere.spec.ts", text: nginx },
  { file: "/a/stop.test.ts", text: "ends on SIGTERM" },
];
const results = [
  { name: "unit", seconds: 2, log: "unit.log", counts: { passed: 5, failed: 0, skips } },
  {
    name: "conformance",
    seconds: 0,
    log: "",
    optional: true as const,
    counts: { passed: 0, failed: 0, skips: [{ file: "", text: "the cases are missing" }] },
  },
];

test("skipped tests are counted for each part, with what to install", () => {
  const { lines, failed } = summarize(results, false);
  expect(failed).toBe(0);
  expect(lines.map((line) => line.replace(/\s+/g, " ").trim())).toEqual([
    "✓ unit 5 passed 0 failed 3 skipped 2 s",
    "- conformance 0 passed 0 failed 1 skipped 0 s",
    "",
    "Skipped:",
    `2 ${nginx}`,
    "1 in stop.test.ts",
    "1 the cases are missing",
    "5 passed, 0 failed",
  ]);
});

test("where everything is installed, a skip fails unless its part is optional", () => {
  const { lines, failed } = summarize(results, true);
  expect(failed).toBe(3);
  expect(lines[0]).toMatch(/^✗ unit/);
  expect(lines.at(-1)).toBe("5 passed, 3 failed");
});
