import type { Server } from "./server";

/**
 * Stage 6. Returns the largest index that a majority has reached, given each server's `matchIndex`.
 */
export function committedIndex(matchIndexes: readonly number[]): number {
  throw new Error("not written yet: committedIndex");
}

/** Stage 6. Raises the leader's `commitIndex` as far as is safe, and returns whether it moved. */
export function maybeCommit(server: Server): boolean {
  throw new Error("not written yet: maybeCommit");
}
