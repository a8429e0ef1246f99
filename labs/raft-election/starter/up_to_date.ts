import type { Term } from "@reconcile/api";

/** Where a log ends. Both numbers are 0 if the log is empty. */
export interface LastEntry {
  readonly lastTerm: Term;
  readonly lastIndex: number;
}

/** Stage 3. Whether a candidate's log is at least as up to date as the server's own. */
export function isUpToDate(candidate: LastEntry, own: LastEntry): boolean {
  throw new Error("not written yet: isUpToDate");
}
