import type { Deployment, ReplicaSet } from "@reconcile/api";
import { limitsOf } from "./limits";
import {
  annotatedNumber,
  availableOf,
  desiredReplicasAnnotation,
  isRollingUpdate,
  maxReplicasAnnotation,
  oldestFirst,
  resized,
  sizeOf,
  sum,
} from "./objects";

/**
 * Applies a change to `spec.replicas` without advancing the rollout. Returns the resized
 * ReplicaSets (pkg/controller/deployment/sync.go).
 */
export function scale(
  deployment: Deployment,
  newSet: ReplicaSet | undefined,
  oldSets: readonly ReplicaSet[],
): ReplicaSet[] {
  const active = (newSet ? [...oldSets, newSet] : oldSets).filter((set) => sizeOf(set) > 0);
  if (active.length <= 1) {
    const only = active[0] ?? newSet ?? oldestFirst(oldSets).at(-1);
    return only ? [resized(only, sizeOf(deployment))] : [];
  }
  if (newSet && isSaturated(deployment, newSet)) return oldSets.map((set) => resized(set, 0));
  return isRollingUpdate(deployment) ? scaleProportionally(deployment, active) : [];
}

function isSaturated(deployment: Deployment, set: ReplicaSet): boolean {
  const counts = [sizeOf(set), availableOf(set), annotatedNumber(set, desiredReplicasAnnotation)];
  return counts.every((count) => count === sizeOf(deployment));
}

function scaleProportionally(deployment: Deployment, active: readonly ReplicaSet[]): ReplicaSet[] {
  const desired = sizeOf(deployment);
  const allowed = desired === 0 ? 0 : desired + limitsOf(deployment).surge;
  let left = allowed - sum(active, sizeOf);
  const growing = left > 0;
  const order = growing ? oldestFirst(active).reverse() : oldestFirst(active);
  order.sort((a, b) => sizeOf(b) - sizeOf(a));
  const scaled = order.map((set) => {
    const before = annotatedNumber(set, maxReplicasAnnotation) || deployment.status?.replicas;
    if (allowed === 0) return resized(set, 0);
    if (left === 0 || !before) return set;
    const share = Math.round((sizeOf(set) * allowed) / before) - sizeOf(set);
    const change = growing ? Math.min(share, left) : Math.max(share, left);
    left -= change;
    return resized(set, sizeOf(set) + change);
  });
  return scaled.map((set, i) => (i === 0 ? resized(set, Math.max(sizeOf(set) + left, 0)) : set));
}
