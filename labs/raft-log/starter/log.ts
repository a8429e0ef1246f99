import type { Entry, Term } from "@reconcile/api";
import { Entries } from "./entries";

/** A position in a log: the index and term of an entry. */
export interface Place {
  readonly index: number;
  readonly term: Term;
}

/**
 * Stage 1. The operations that Raft needs on a log. `Entries` (entries.ts,
 * given) stores the entries: `term`, `slice`, `append`, `truncate`,
 * `lastIndex` …
 */
export class RaftLog extends Entries {
  /**
   * Appends the leader's entries that come after `prev`. Returns the index of
   * the last one in the message (or of `prev` if there are none), or undefined
   * if this log does not contain `prev`.
   */
  maybeAppend(prev: Place, entries: readonly Entry[]): number | undefined {
    throw new Error("not written yet: RaftLog.maybeAppend");
  }

  /**
   * Stage 4. Finds the last position where this log could match another log that contains `place`.
   * That is the last entry at or before `place.index` whose term is at most `place.term`. If the
   * search reaches an index whose term is unknown, it returns that index with term 0. If no entry
   * qualifies, it returns index 0 and term 0.
   */
  findConflictByTerm(place: Place): Place {
    throw new Error("not written yet: RaftLog.findConflictByTerm");
  }
}
