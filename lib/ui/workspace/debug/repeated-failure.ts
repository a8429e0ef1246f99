import type { Position, TestReport } from "@/lib/contract/report";
import type { Trace } from "@/lib/sim";

/**
 * Whether a report may have left out a failed test's trace. Its room for traces is limited, and only
 * earlier failures and console output use that up. Otherwise, the test has no simulation to show.
 * @param tests the results of the same run, in order
 */
export function mayLackTrace(result: TestReport, tests: readonly TestReport[]): boolean {
  if (result.hidden || result.trace) return false;
  const earlier = tests.slice(0, tests.findIndex(({ id }) => id === result.id) + 1);
  return earlier.some(({ id, failure, logs }) => logs.length > 0 || (failure && id !== result.id));
}

/** Whether a failed test has a trace, or will have one when it runs again. A test that took no virtual time may have no simulation. */
export function expectsTrace(result: TestReport, tests: readonly TestReport[]): boolean {
  if (result.trace) return result.trace.events.length > 0;
  return mayLackTrace(result, tests) && result.virtualMs > 0;
}

/**
 * Whether a second run of a test went like the first. It may not, if the first was graded with an
 * earlier version of the lab. Texts that an engine wrote are not compared, because they differ.
 */
export function isSameFailure(first: TestReport, second: TestReport): boolean {
  const summarize = ({ failure, seed, virtualMs }: TestReport): string =>
    JSON.stringify([
      failure?.code,
      failure?.code === "threw" || failure?.message?.en,
      failure?.expected,
      failure?.actual,
      seed,
      virtualMs,
    ]);
  return (
    summarize(first) === summarize(second) && (!first.trace || endAlike(first.trace, second.trace))
  );
}

/** Whether one trace is the end of the other. A report keeps as much of the end as it has room for. */
function endAlike({ events }: Trace, other: Trace | undefined): boolean {
  if (!other) return false;
  const shared = Math.min(events.length, other.events.length);
  return events.slice(events.length - shared).every(({ id, time, process, kind, cause }, index) => {
    const twin = other.events[other.events.length - shared + index];
    return (
      twin?.id === id &&
      twin.time === time &&
      twin.process === process &&
      twin.kind === kind &&
      twin.cause === cause
    );
  });
}

/** The student's line for each event that has one, by the event's id. */
export function linesByEvent({ traceLines = [] }: TestReport): ReadonlyMap<number, Position> {
  return new Map(traceLines.flatMap(({ at, events }) => events.map((id) => [id, at] as const)));
}
