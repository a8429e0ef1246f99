/** Reads the results of the different test runners into one form. */

export interface Skip {
  readonly file: string;
  /** The test's full name, or the reason that its runner recorded. */
  readonly text: string;
}

export interface Counts {
  readonly passed: number;
  readonly failed: number;
  /** The name of each failed test, and the start of its error. */
  readonly failures?: readonly string[];
  readonly skips?: readonly Skip[];
  /** Not run, because nothing has changed since they passed on this machine. */
  readonly unchanged?: number;
}

/** The last line of the form `N passed, N failed` in a command's output, or undefined where there is none. */
export function parseCountLine(output: string): Counts | undefined {
  const line = output.match(/^\d+ passed, \d+ failed.*$/gm)?.at(-1);
  const numbers = line?.match(/^(\d+) passed, (\d+) failed(?:, (\d+) unchanged)?/);
  if (!numbers) return undefined;
  const [, passed, failed, unchanged] = numbers;
  const skips = [...output.matchAll(/^Skipped: (.*)$/gm)].map(([, text = ""]) => ({
    file: "",
    text,
  }));
  const failures = output.match(/^(?: *✗ |\S+:\d+ error ).*/gm);
  return {
    ...(failures && { failures }),
    ...(skips.length > 0 && { skips }),
    passed: Number(passed),
    failed: Number(failed),
    ...(unchanged === undefined ? {} : { unchanged: Number(unchanged) }),
  };
}

/**
 * Counts of a Vitest JSON report. A file that could not even be loaded has no tests, so it counts as one failure.
 *
 * @param leftOut tests with this in their name were filtered out, which Vitest reports as a skip
 */
export function vitestCounts(json: string, leftOut?: string): Counts {
  const report = JSON.parse(json) as {
    numPassedTests: number;
    numFailedTests: number;
    testResults: {
      name: string;
      status: string;
      message?: string;
      assertionResults: { status: string; fullName: string; failureMessages?: string[] }[];
    }[];
  };
  const unloaded = report.testResults.filter(
    (file) => file.status === "failed" && file.assertionResults.length === 0,
  ).length;
  const skips = report.testResults.flatMap(({ name, assertionResults }) =>
    assertionResults
      .filter(({ status }) => status !== "passed" && status !== "failed")
      .filter(({ fullName }) => !leftOut || !fullName.includes(leftOut))
      .map(({ fullName }) => ({ file: name, text: fullName })),
  );
  const failures = report.testResults.flatMap(({ name, message, assertionResults }) => [
    ...(message ? [`${name}\n${message}`] : []),
    ...assertionResults
      .filter(({ status }) => status === "failed")
      .map(({ fullName, failureMessages }) => `${name} › ${fullName}\n${failureMessages?.[0]}`),
  ]);
  return {
    passed: report.numPassedTests,
    failed: report.numFailedTests + unloaded,
    skips,
    ...(failures.length > 0 && { failures }),
  };
}

interface PlaywrightSuite {
  suites?: PlaywrightSuite[];
  specs?: {
    title: string;
    file: string;
    tests: {
      status: string;
      annotations: { description?: string }[];
      results?: { error?: { message?: string } }[];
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

function playwrightFailures({ suites = [], specs = [] }: PlaywrightSuite): string[] {
  const own = specs.flatMap(({ title, file, tests }) =>
    tests
      .filter(({ status }) => status === "unexpected" || status === "flaky")
      .map(({ results }) => `${file} › ${title}\n${results?.[0]?.error?.message}`),
  );
  return [...own, ...suites.flatMap(playwrightFailures)];
}

/** Counts of a Playwright JSON report; what passed only on a retry has not passed. */
export function playwrightCounts(json: string): Counts {
  const report = JSON.parse(json) as PlaywrightSuite & {
    stats: { expected: number; unexpected: number; flaky: number };
    errors?: unknown[];
  };
  const { stats, errors = [] } = report;
  const failed = stats.unexpected + stats.flaky + errors.length;
  const failures = playwrightFailures(report);
  return {
    passed: stats.expected,
    failed,
    skips: playwrightSkips(report),
    ...(failures.length > 0 && { failures }),
  };
}
