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
  throw new Error("not written yet: reconcileNewReplicaSet");
}

/** Returns the old ReplicaSets, resized for the next step of the rollout, in any order. */
export function reconcileOldReplicaSets(
  deployment: Deployment,
  newSet: ReplicaSet,
  oldSets: readonly ReplicaSet[],
): ReplicaSet[] {
  throw new Error("not written yet: reconcileOldReplicaSets");
}
