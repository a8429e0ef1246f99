import type { Deployment, ReplicaSet } from "@reconcile/api";
import { limitsOf } from "./limits";
import { availableOf, isRollingUpdate, oldestFirst, resized, sizeOf, sum } from "./objects";

/**
 * Returns the new ReplicaSet, resized for the next step of the rollout
 * (pkg/controller/deployment/rolling.go).
 */
export function reconcileNewReplicaSet(
  deployment: Deployment,
  newSet: ReplicaSet,
  oldSets: readonly ReplicaSet[],
): ReplicaSet {
  if (sizeOf(newSet) >= sizeOf(deployment)) return resized(newSet, sizeOf(deployment));
  return resized(newSet, scaleUpTarget(deployment, newSet, [...oldSets, newSet]));
}

/**
 * Returns the size that the new ReplicaSet may grow to now, within the surge limit
 * (NewRSNewReplicas in Kubernetes).
 */
export function scaleUpTarget(
  deployment: Deployment,
  newSet: ReplicaSet,
  all: readonly ReplicaSet[],
): number {
  const desired = sizeOf(deployment);
  if (!isRollingUpdate(deployment)) return desired;
  const room = desired + limitsOf(deployment).surge - sum(all, sizeOf);
  return room <= 0 ? sizeOf(newSet) : Math.min(sizeOf(newSet) + room, desired);
}

/** Returns the old ReplicaSets, resized for the next step of the rollout, in any order. */
export function reconcileOldReplicaSets(
  deployment: Deployment,
  newSet: ReplicaSet,
  oldSets: readonly ReplicaSet[],
): ReplicaSet[] {
  const budget = sum(oldSets, sizeOf) + availableOf(newSet) - minAvailable(deployment);
  const cleaned = cleanupUnhealthyReplicas(oldSets, budget);
  return scaleDownAvailable(deployment, cleaned, sum([...cleaned, newSet], availableOf));
}

/**
 * Removes up to `budget` unavailable pods from the old ReplicaSets. They serve no traffic, so
 * availability does not drop.
 */
export function cleanupUnhealthyReplicas(
  oldSets: readonly ReplicaSet[],
  budget: number,
): ReplicaSet[] {
  return shrink(oldSets, budget, (set) => sizeOf(set) - availableOf(set));
}

/**
 * Scales down the old ReplicaSets as far as the minimum availability allows
 * (scaleDownOldReplicaSetsForRollingUpdate in Kubernetes).
 */
export function scaleDownAvailable(
  deployment: Deployment,
  oldSets: readonly ReplicaSet[],
  available: number,
): ReplicaSet[] {
  return shrink(oldSets, available - minAvailable(deployment), sizeOf);
}

function minAvailable(deployment: Deployment): number {
  return sizeOf(deployment) - limitsOf(deployment).unavailable;
}

function shrink(
  sets: readonly ReplicaSet[],
  budget: number,
  removable: (set: ReplicaSet) => number,
): ReplicaSet[] {
  let left = Math.max(budget, 0);
  return oldestFirst(sets).map((set) => {
    const removed = Math.min(left, removable(set));
    left -= removed;
    return resized(set, sizeOf(set) - removed);
  });
}
