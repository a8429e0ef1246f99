import type { NodeScore } from "@reconcile/api";

/**
 * Stage 3. Scales the scores so that the highest becomes maxScore. With reverse, the highest
 * becomes 0, and 0 becomes maxScore. Changes the `score` of each object in place. Scores must be
 * integers.
 */
export function defaultNormalizeScore(
  maxScore: number,
  reverse: boolean,
  scores: readonly NodeScore[],
): void {
  throw new Error("not written yet: defaultNormalizeScore");
}
