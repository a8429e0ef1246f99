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
   * Takes in a message from the leader. Returns the last index that the message vouches for, or
   * undefined if this log does not contain `prev`.
   */
  maybeAppend(prev: Place, entries: readonly Entry[]): number | undefined {
    throw new Error("not written yet: RaftLog.maybeAppend");
  }

  /**
   * Stage 4. Finds the last entry up to `place.index` whose term is not too high for another log
   * that contains `place`. An unknown term is reported as 0.
   */
  findConflictByTerm(place: Place): Place {
    throw new Error("not written yet: RaftLog.findConflictByTerm");
  }
}
