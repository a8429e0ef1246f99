import type { Inspection } from "@/lib/contract/inspection";
import type { TestReport } from "@/lib/contract/report";
import { isSameFailure } from "../workspace/debug/repeated-failure";

/** Whether a finished test had another result when it was repeated, as after a lab's update. */
export function wentDifferently(result: TestReport, { report }: Inspection): boolean {
  if (!report || result.status === "not-run") return false;
  const again = report.tests.find(({ id }) => id === result.id);
  // An inspection records no trace.
  return again?.status !== result.status || !isSameFailure({ ...result, trace: undefined }, again);
}
