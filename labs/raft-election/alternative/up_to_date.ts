import type { Term } from "@reconcile/api";

/** Where a log ends. Both numbers are 0 if the log is empty. */
export interface LastEntry {
  readonly lastTerm: Term;
  readonly lastIndex: number;
}

export function isUpToDate(candidate: LastEntry, own: LastEntry): boolean {
  return (candidate.lastTerm - own.lastTerm || candidate.lastIndex - own.lastIndex) >= 0;
}
