import type { Term } from "@reconcile/api";

/** The position of a log's last entry. Both fields are 0 for an empty log. */
export interface LastEntry {
  readonly lastTerm: Term;
  readonly lastIndex: number;
}

/**
 * Whether the candidate's log is at least as up to date as this server's. The log with the later
 * last term is more up to date; if those terms are equal, the longer log is (section 5.4.1 of the
 * paper; isUpToDate in etcd's raft/log.go).
 */
export function isUpToDate(candidate: LastEntry, own: LastEntry): boolean {
  if (candidate.lastTerm !== own.lastTerm) return candidate.lastTerm > own.lastTerm;
  return candidate.lastIndex >= own.lastIndex;
}
