import { newQuantity, podRequests, type Pod, type Quantity } from "@reconcile/api";
import { quantityOf, signals, type Signal, type Threshold } from "./thresholds";

/** A measurement of one resource on the node. */
export interface Observation {
  readonly available: Quantity;
  readonly capacity: Quantity;
  /** When it was measured, in ms. */
  readonly time?: number;
}

export type Observations = Readonly<Partial<Record<Signal, Observation>>>;

/**
 * A pod and its usage of each resource: `memory`, `ephemeral-storage`, `inodes` and `pids`. `usage`
 * is absent if there are no statistics for the pod.
 */
export interface PodUsage {
  readonly pod: Pod;
  readonly usage?: Readonly<Record<string, Quantity>>;
}

/**
 * Stage 15. Returns the thresholds that are met, meaning that too little of the resource is
 * available.
 */
export function thresholdsMet(
  thresholds: readonly Threshold[],
  observations: Observations,
  withMinReclaim = false,
): Threshold[] {
  throw new Error("not written yet: thresholdsMet");
}

/**
 * Stage 15. Returns the thresholds that have been met for at least their grace period.
 * @param observedAt the time at which each threshold was first met, in ms
 */
export function thresholdsMetGracePeriod(
  observedAt: ReadonlyMap<Threshold, number>,
  now: number,
): Threshold[] {
  throw new Error("not written yet: thresholdsMetGracePeriod");
}

/** Stage 15. Returns the pods in eviction order. */
export function rankPods(signal: Signal, pods: readonly PodUsage[]): PodUsage[] {
  throw new Error("not written yet: rankPods");
}

/**
 * Given. Returns the pod's usage minus its request. Inodes and pids cannot be requested, so their
 * request is 0.
 */
function excessOf({ pod, usage }: PodUsage, resource: string): Quantity | undefined {
  if (usage === undefined) return undefined;
  const none = newQuantity(0, "BinarySI");
  return (usage[resource] ?? none).sub(podRequests(pod)[resource] ?? none);
}

function priorityOf({ pod }: PodUsage): number {
  return pod.spec?.priority ?? 0;
}
