import type { Report, TestReport } from "@/lib/contract/report";
import type { InspectedTest } from "./test-inspector";

/** The stops that can come after the student's code has run for a while. */
const whileRunning = ["load-error", "too-slow", "timeout", "out-of-memory", "too-much-output"];

/** Finds the visible test in which a run was stopped. Any test repeats a stop during loading. */
export function findStoppedTest(run: Pick<Report, "stop" | "tests">): TestReport | undefined {
  const { stop, tests } = run;
  // A run that was cancelled outside a test may not have started any code.
  if (stop?.code === "cancelled") return tests.find(({ id }) => id === stop.test);
  if (!stop || !whileRunning.includes(stop.code)) return undefined;
  const unfinished = tests.filter(({ hidden, status }) => !hidden && status === "not-run");
  return unfinished.find(({ id }) => stop.test === undefined || id === stop.test);
}

/** A report has no log for a test that was stopped, so only its code can tell. */
export function mayHavePrinted({ result, files }: InspectedTest): boolean {
  if (result.status !== "not-run") return result.logs.length > 0;
  return Object.values(files).some((text) => /\bconsole\b/.test(text));
}
