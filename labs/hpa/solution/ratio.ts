import type { PerDirection } from "./config";

/** Whether `ratio` (measured value ÷ target) is too close to 1 to act on. */
export function withinTolerance(ratio: number, tolerances: PerDirection<number>): boolean {
  return 1 - tolerances.down <= ratio && ratio <= 1 + tolerances.up;
}

/**
 * The total usage of the pods in `usage`, as an integer percentage of their total requests. Both
 * maps are keyed by pod name.
 */
export function utilization(
  usage: ReadonlyMap<string, number>,
  requests: ReadonlyMap<string, number>,
): number {
  let used = 0;
  let requested = 0;
  for (const [pod, value] of usage) {
    used += value;
    requested += requests.get(pod) ?? 0;
  }
  return Math.floor((used * 100) / requested);
}

/**
 * Returns the replica count that would bring `ratio` to 1, given that `readyPods` pods carry the
 * load now.
 */
export function replicasForRatio(
  current: number,
  ratio: number,
  readyPods: number,
  tolerances: PerDirection<number>,
): number {
  if (current === 0) return Math.ceil(ratio);
  if (withinTolerance(ratio, tolerances)) return current;
  return Math.ceil(ratio * readyPods);
}

/**
 * Returns the replica count needed to handle a total, such as a queue's length, if each pod handles
 * `perPod`.
 */
export function replicasForTotal(
  current: number,
  total: number,
  perPod: number,
  tolerances: PerDirection<number>,
): number {
  if (current > 0 && withinTolerance(total / (perPod * current), tolerances)) return current;
  return Math.ceil(total / perPod);
}
