import type { PerDirection } from "./config";

/**
 * The replica count that the metrics called for at `time` (in ms), before stabilization and rate
 * limits.
 */
export interface Recommendation {
  readonly replicas: number;
  readonly time: number;
}

/** The highest of `desired` and the recommendations from the last `window` ms. */
export function highestRecommendation(
  desired: number,
  history: readonly Recommendation[],
  window: number,
  now: number,
): number {
  throw new Error("not written yet: highestRecommendation");
}

/** Changes `current` only as far as all recent recommendations agree. */
export function stabilize(
  current: number,
  desired: number,
  history: readonly Recommendation[],
  windows: PerDirection<number>,
  now: number,
): number {
  throw new Error("not written yet: stabilize");
}
