/** The Deployment controller for stage 8, which therefore needs none of the student's stages 1 to 6. */
import { getScaledValueFromIntOrPercent, type Deployment, type ReplicaSet } from "@reconcile/api";
import type { Observed, Writes } from "../solution/controller";
import { availableOf, isRollingUpdate, resized, sizeOf, sum } from "../starter/objects";
import { imageOf } from "./rollout";

/** How many pods the strategy lets the controller add, and take out of service. */
export function readAllowance(deployment: Deployment): { extra: number; missing: number } {
  const desired = sizeOf(deployment);
  if (!isRollingUpdate(deployment)) return { extra: 0, missing: desired };
  const { maxSurge = 0, maxUnavailable = 0 } = deployment.spec?.strategy?.rollingUpdate ?? {};
  const extra = getScaledValueFromIntOrPercent(maxSurge, desired, true);
  const missing = getScaledValueFromIntOrPercent(maxUnavailable, desired, false);
  return { extra, missing: extra + missing === 0 ? 1 : missing };
}

/** Handles only what the stage does: one update of the image, while all old pods are healthy. */
export function syncOneUpdate({ deployment, replicaSets }: Observed): Writes {
  const found = replicaSets.find((set) => imageOf(set) === imageOf(deployment));
  const newSet = found ?? createReplicaSet(deployment);
  const oldSets = replicaSets.filter((set) => set !== found);
  const desired = sizeOf(deployment);
  const isComplete = availableOf(newSet) === desired && sum(oldSets, sizeOf) === 0;
  const reason = isComplete ? "NewReplicaSetAvailable" : "ReplicaSetUpdated";
  const conditions = [{ type: "Progressing", status: "True" as const, reason }];
  return {
    create: found ? [] : [newSet],
    update: deployment.spec?.paused ? [] : resizeSets(deployment, newSet, oldSets),
    remove: [],
    deployment: { ...deployment, status: { conditions } },
    requeueAfter: undefined,
  };
}

function resizeSets(
  deployment: Deployment,
  newSet: ReplicaSet,
  oldSets: readonly ReplicaSet[],
): ReplicaSet[] {
  const desired = sizeOf(deployment);
  const { extra, missing } = readAllowance(deployment);
  const newSize = Math.min(desired, desired + extra - sum(oldSets, sizeOf));
  if (newSize > sizeOf(newSet)) return [resized(newSet, newSize)];
  const oldSize = Math.max(0, desired - missing - availableOf(newSet));
  return oldSets.filter((set) => sizeOf(set) > oldSize).map((set) => resized(set, oldSize));
}

function createReplicaSet(deployment: Deployment): ReplicaSet {
  const { template, minReadySeconds } = deployment.spec ?? {};
  return {
    metadata: { name: `web-${imageOf(deployment)}` },
    spec: { replicas: 0, selector: {}, template, minReadySeconds },
  };
}
