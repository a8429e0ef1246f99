/** Reads why tests were stopped. A report without `stops` has at most one stop, in `stop`. */
import type { Report, Stop } from "./report";

type Results = Pick<Report, "tests" | "stop" | "stops">;

/** A stop that happened during a test. */
export type TestStop = Stop & { readonly test: string };

const limitCodes: readonly Stop["code"][] = [
  "too-slow",
  "timeout",
  "out-of-memory",
  "too-much-output",
];

/** Whether the student's code reached a limit on its computation, its memory or its output. */
export function isLimitStop(stop: Stop | undefined): boolean {
  return stop !== undefined && limitCodes.includes(stop.code);
}

/** The stop of each test that was stopped. A stage has at most one. */
export function listTestStops({ stop, stops = stop ? [stop] : [] }: Results): TestStop[] {
  return stops.filter((each): each is TestStop => each.test !== undefined);
}

/**
 * The stop that concerns these stages, if any. A limit that another stage reached concerns them
 * only if it kept their tests from running.
 */
export function findStop(results: Results, stages: readonly string[]): Stop | undefined {
  const { stop } = results;
  if (!isLimitStop(stop)) return stop;
  const tests = results.tests.filter(({ group }) => stages.includes(group));
  const own = listTestStops(results).find(({ test }) => tests.some(({ id }) => id === test));
  if (own) return own;
  if (tests.length === results.tests.length) return stop;
  // A browser never runs hidden tests.
  return tests.some(({ status, hidden }) => status === "not-run" && !hidden) ? stop : undefined;
}

/** Whether a run has no verdict because the course has changed. Nothing has failed then. */
export function isCourseChange(stop: Stop | undefined): boolean {
  return stop?.code === "outdated" || stop?.code === "withdrawn";
}
