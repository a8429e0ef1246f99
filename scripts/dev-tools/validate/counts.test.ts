import { expect, test } from "vitest";
import { parseCountLine, playwrightCounts, vitestCounts } from "./counts";

test("the last count line of an output is the one that counts", () => {
  expect(parseCountLine("1 passed, 0 failed\nnoise\n12 passed, 3 failed, 2 pending\n")).toEqual({
    passed: 12,
    failed: 3,
  });
});

test("what was not run is counted apart", () => {
  expect(parseCountLine("5 passed, 0 failed, 120 unchanged since they passed\n")).toEqual({
    passed: 5,
    failed: 0,
    unchanged: 120,
  });
});

test("an output without a count line has no counts", () => {
  expect(parseCountLine("all is well")).toBeUndefined();
});

test("a test file that cannot be loaded is a failure", () => {
  const json = JSON.stringify({
    numPassedTests: 2,
    numFailedTests: 0,
    testResults: [
      { status: "failed", assertionResults: [] },
      {
        status: "passed",
        name: "a.test.ts",
        assertionResults: [{ status: "passed" }, { status: "skipped", fullName: "needs nginx" }],
      },
    ],
  });
  expect(vitestCounts(json)).toEqual({
    passed: 2,
    failed: 1,
    skips: [{ file: "a.test.ts", text: "needs nginx" }],
  });
});

test("flaky browser tests and errors outside of tests are failures", () => {
  expect(
    playwrightCounts(
      JSON.stringify({ stats: { expected: 5, unexpected: 1, flaky: 1 }, errors: [{}] }),
    ),
  ).toEqual({ passed: 5, failed: 3, skips: [] });
});

test("skipped browser tests keep their reason, and so does a skipped part", () => {
  const tests = [{ status: "skipped", annotations: [{ description: "no Firefox" }] }];
  const suites = [{ suites: [{ specs: [{ title: "story", file: "a.spec.ts", tests }] }] }];
  const stats = { expected: 0, unexpected: 0, flaky: 0 };
  expect(playwrightCounts(JSON.stringify({ stats, suites })).skips).toEqual([
    { file: "a.spec.ts", text: "no Firefox" },
  ]);
  expect(parseCountLine("Skipped: no cases\n0 passed, 0 failed")?.skips).toEqual([
    { file: "", text: "no cases" },
  ]);
});

test("a command that skipped everything needs no line of counts", () => {
  const skips = [{ file: "", text: "no data" }];
  expect(parseCountLine("Skipped: no data\n")).toEqual({ passed: 0, failed: 0, skips });
});
