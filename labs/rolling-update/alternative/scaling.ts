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

export function scale(
  deployment: Deployment,
  newSet: ReplicaSet | undefined,
  oldSets: readonly ReplicaSet[],
): ReplicaSet[] {
  const desired = sizeOf(deployment);
  const active = [...oldSets, ...(newSet ? [newSet] : [])].filter((set) => sizeOf(set) > 0);
  if (active.length < 2) {
    const only = active[0] ?? newSet ?? oldestFirst(oldSets).pop();
    return only ? [resized(only, desired)] : [];
  }
  if (newSet && isSaturated(newSet, desired)) return oldSets.map((set) => resized(set, 0));
  if (!isRollingUpdate(deployment)) return [];
  return distribute(active, desired === 0 ? 0 : desired + limitsOf(deployment).surge);
}

function isSaturated(set: ReplicaSet, desired: number): boolean {
  const counts = [sizeOf(set), availableOf(set), annotatedNumber(set, desiredReplicasAnnotation)];
  return counts.every((count) => count === desired);
}

function distribute(active: readonly ReplicaSet[], total: number): ReplicaSet[] {
  const current = sum(active, sizeOf);
  const byAge = total > current ? oldestFirst(active).reverse() : oldestFirst(active);
  let left = total - current;
  const shares = byAge
    .sort((a, b) => sizeOf(b) - sizeOf(a))
    .map((set) => {
      const max = annotatedNumber(set, maxReplicasAnnotation) || current;
      const wish = Math.round((sizeOf(set) * total) / max) - sizeOf(set);
      const change = Math.sign(wish) * Math.min(Math.abs(wish), Math.abs(left));
      left -= change;
      return { set, size: sizeOf(set) + change };
    });
  return shares.map(({ set, size }, at) => resized(set, at > 0 ? size : Math.max(size + left, 0)));
}
