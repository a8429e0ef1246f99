import type { Deployment, ReplicaSet } from "@reconcile/api";
import {
  annotatedNumber,
  desiredReplicasAnnotation,
  isRollingUpdate,
  resized,
  sizeOf,
  sum,
  type Step,
} from "./objects";
import { reconcileNewReplicaSet, reconcileOldReplicaSets } from "./rolling";
import { scale } from "./scaling";

export function nextStep(
  deployment: Deployment,
  newSet: ReplicaSet | undefined,
  oldSets: readonly ReplicaSet[],
  oldPods: number,
): Step {
  const desired = sizeOf(deployment);
  const isOutdated = (set: ReplicaSet): boolean =>
    sizeOf(set) > 0 && (annotatedNumber(set, desiredReplicasAnnotation) ?? desired) !== desired;
  if (deployment.spec?.paused || oldSets.some(isOutdated) || (newSet && isOutdated(newSet)))
    return { action: "scale", replicaSets: scale(deployment, newSet, oldSets) };

  const roll = (replicaSets: readonly ReplicaSet[]): Step => ({ action: "roll", replicaSets });
  if (!isRollingUpdate(deployment) && oldPods + sum(oldSets, sizeOf) > 0)
    return roll(oldSets.map((set) => resized(set, 0)));
  if (!newSet) return { action: "create" };
  const next = reconcileNewReplicaSet(deployment, newSet, oldSets);
  if (sizeOf(next) !== sizeOf(newSet)) return roll([next]);
  return roll(reconcileOldReplicaSets(deployment, newSet, oldSets));
}
