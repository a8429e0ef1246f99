import type { Random } from "@reconcile/api";

/** A node with its total score. */
export interface TotalScore {
  readonly name: string;
  readonly totalScore: number;
}

/**
 * Stage 9. Returns one of the nodes with the highest total, each equally likely. Use `random` as
 * the only source of randomness.
 */
export function selectHost(scores: readonly TotalScore[], random: Random): string {
  throw new Error("not written yet: selectHost");
}
