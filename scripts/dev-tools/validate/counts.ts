/** Reads the results of the different test runners into one form. */

export interface Skip {
  readonly file: string;
  /** The test's full name, or the reason that its runner recorded. */
  readonly text: string;
}

/** A test that is skipped for lack of git's history has this in its name. */
export const lacksHistory = "this clone lacks an old commit (git fetch --unshallow)";

export interface Counts {
  readonly passed: number;
  readonly failed: number;
  readonly skips?: readonly Skip[];
  /** Not run, because nothing has changed since they passed on this machine. */
  readonly unchanged?: number;
}

/** Reads the last `N passed, N failed` line and each `Skipped:` line. Undefined without either. */
export function parseCountLine(output: string): Counts | undefined {
  const line = output.match(/^\d+ passed, \d+ failed.*$/gm)?.at(-1);
  const numbers = line?.match(/^(\d+) passed, (\d+) failed(?:, (\d+) unchanged)?/);
  const skips = [...output.matchAll(/^Skipped: (.*)$/gm)].map(([, text = ""]) => ({
    file: "",
    text,
  }));
  if (!numbers) return skips.length > 0 ? { passed: 0, failed: 0, skips } : undefined;
  const [, passed, failed, unchanged] = numbers;
  return {
    ...(skips.length > 0 && { skips }),
    passed: Number(passed),
    failed: Number(failed),
    ...(unchanged === undefined ? {} : { unchanged: Number(unchanged) }),
  };
}

/** Counts of a Vitest JSON report. A file that could not even be loaded has no tests, so it counts as one failure. */
export function vitestCounts(json: string): Counts {
  const report = JSON.parse(json) as {
    numPassedTests: number;
    numFailedTests: number;
    testResults: {
      name: string;
      status: string;
      assertionResults: { status: string; fullName: string }[];
    }[];
  };
  const unloaded = report.testResults.filter(
    (file) => file.status === "failed" && file.assertionResults.length === 0,
  ).length;
  const skips = report.testResults.flatMap(({ name, assertionResults }) =>
    assertionResults
      .filter(({ status }) => status !== "passed" && status !== "failed")
      .map(({ fullName }) => ({ file: name, text: fullName })),
  );
  return { passed: report.numPassedTests, failed: report.numFailedTests + unloaded, skips };
}

interface PlaywrightSuite {
  suites?: PlaywrightSuite[];
  specs?: {
    title: string;
    file: string;
    tests: {
      status: string;
      annotations: { description?: string }[];
    }[];
  }[];
}

function playwrightSkips({ suites = [], specs = [] }: PlaywrightSuite): Skip[] {
  const own = specs.flatMap(({ title, file, tests }) =>
    tests
      .filter(({ status }) => status === "skipped")
      .map(({ annotations }) => ({ file, text: annotations[0]?.description ?? title })),
  );
  return [...own, ...suites.flatMap(playwrightSkips)];
}

/** Counts of a Playwright JSON report; what passed only on a retry has not passed. */
export function playwrightCounts(json: string): Counts {
  const report = JSON.parse(json) as PlaywrightSuite & {
    stats: { expected: number; unexpected: number; flaky: number };
    errors?: unknown[];
  };
  const { stats, errors = [] } = report;
  const failed = stats.unexpected + stats.flaky + errors.length;
  return { passed: stats.expected, failed, skips: playwrightSkips(report) };
}
