import type { Term } from "@reconcile/api";

/** The position of a log's last entry. Both fields are 0 for an empty log. */
export interface LastEntry {
  readonly lastTerm: Term;
  readonly lastIndex: number;
}

/**
 * Whether the candidate's log is at least as up to date as this server's. The later last term wins,
 * then the longer log (section 5.4.1 of the paper; isUpToDate in etcd's raft/log.go).
 */
export function isUpToDate(candidate: LastEntry, own: LastEntry): boolean {
  if (candidate.lastTerm !== own.lastTerm) return candidate.lastTerm > own.lastTerm;
  return candidate.lastIndex >= own.lastIndex;
}
