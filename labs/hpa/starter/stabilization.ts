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

/**
 * Scales from `current` toward `desired`, but only as far as every recent recommendation allows.
 */
export function stabilize(
  current: number,
  desired: number,
  history: readonly Recommendation[],
  windows: PerDirection<number>,
  now: number,
): number {
  throw new Error("not written yet: stabilize");
}
