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
  return Math.max(desired, ...recent(history, window, now));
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
  const lowest = Math.min(desired, ...recent(history, windows.up, now));
  const highest = highestRecommendation(desired, history, windows.down, now);
  return Math.min(Math.max(current, lowest), highest);
}

function recent(history: readonly Recommendation[], window: number, now: number): number[] {
  return history.filter(({ time }) => now - time < window).map(({ replicas }) => replicas);
}
