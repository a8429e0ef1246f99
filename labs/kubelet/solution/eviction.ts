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

/** Stage 11. The thresholds below which the node has fallen (pkg/kubelet/eviction/helpers.go, for all of this file). */
export function thresholdsMet(
  thresholds: readonly Threshold[],
  observations: Observations,
  withMinReclaim = false,
): Threshold[] {
  return thresholds.filter(({ signal, value, minReclaim }) => {
    const observed = observations[signal];
    if (observed === undefined) return false;
    const { available, capacity } = observed;
    const limit = quantityOf(value, capacity);
    const more = withMinReclaim && minReclaim && quantityOf(minReclaim, capacity);
    return available.cmp(more ? limit.add(more) : limit) < 0;
  });
}

/**
 * Stage 11. Returns the thresholds that have been met for at least their grace period.
 * @param observedAt the time at which each threshold was first met, in ms
 */
export function thresholdsMetGracePeriod(
  observedAt: ReadonlyMap<Threshold, number>,
  now: number,
): Threshold[] {
  return [...observedAt]
    .filter(([{ gracePeriod }, since]) => now - since >= gracePeriod)
    .map(([threshold]) => threshold);
}

/** Stage 11. Returns the pods in eviction order. */
export function rankPods(signal: Signal, pods: readonly PodUsage[]): PodUsage[] {
  const { resource } = signals[signal];
  return pods
    .map((pod) => ({ pod, excess: excessOf(pod, resource) }))
    .sort(
      (a, b) =>
        // Pods about which nothing is known come first, then those that use more than they have asked for.
        Number(b.excess === undefined) - Number(a.excess === undefined) ||
        Number((b.excess?.sign() ?? 0) > 0) - Number((a.excess?.sign() ?? 0) > 0) ||
        priorityOf(a.pod) - priorityOf(b.pod) ||
        (a.excess && b.excess ? b.excess.cmp(a.excess) : 0),
    )
    .map(({ pod }) => pod);
}

/** How much more it uses than it requests. Inodes and processes cannot be requested. */
function excessOf({ pod, usage }: PodUsage, resource: string): Quantity | undefined {
  if (usage === undefined) return undefined;
  const none = newQuantity(0, "BinarySI");
  return (usage[resource] ?? none).sub(podRequests(pod)[resource] ?? none);
}

function priorityOf({ pod }: PodUsage): number {
  return pod.spec?.priority ?? 0;
}
