import type { PerDirection } from "./config";

/** Whether `ratio` (measured value ÷ target) is too close to 1 to act on. */
export function withinTolerance(ratio: number, tolerances: PerDirection<number>): boolean {
  throw new Error("not written yet: withinTolerance");
}

/**
 * The total usage of the pods in `usage`, as an integer percentage of their total requests. Both
 * maps are keyed by pod name.
 */
export function utilization(
  usage: ReadonlyMap<string, number>,
  requests: ReadonlyMap<string, number>,
): number {
  throw new Error("not written yet: utilization");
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
  throw new Error("not written yet: replicasForRatio");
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
  throw new Error("not written yet: replicasForTotal");
}
