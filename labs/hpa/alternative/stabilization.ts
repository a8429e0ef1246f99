import type { PerDirection } from "./config";

export interface Recommendation {
  readonly replicas: number;
  readonly time: number;
}

export function highestRecommendation(
  desired: number,
  history: readonly Recommendation[],
  window: number,
  now: number,
): number {
  return history.reduce(
    (highest, { replicas, time }) => (now - time < window ? Math.max(highest, replicas) : highest),
    desired,
  );
}

export function stabilize(
  current: number,
  desired: number,
  history: readonly Recommendation[],
  windows: PerDirection<number>,
  now: number,
): number {
  if (desired <= current)
    return Math.min(current, highestRecommendation(desired, history, windows.down, now));
  const recent = history.filter(({ time }) => now - time < windows.up);
  return Math.max(current, Math.min(desired, ...recent.map(({ replicas }) => replicas)));
}
