import type { Deployment, DeploymentCondition, DeploymentStatus, ReplicaSet } from "@reconcile/api";
import { limitsOf } from "./limits";
import { deadlineOf, progressOf, sizeOf, sum, type Counts, type Step } from "./objects";
import { hasProgressed, hasTimedOut, isComplete } from "./progress";
import { timeOf, timestamp } from "./timestamp";

interface Sync {
  readonly deployment: Deployment;
  readonly newSet: ReplicaSet | undefined;
  readonly oldSets: readonly ReplicaSet[];
  readonly action: Step["action"];
  readonly now: number;
}

const noPods: Counts = { replicas: 0, updatedReplicas: 0, readyReplicas: 0, availableReplicas: 0 };

/** The counts and conditions that `kubectl rollout status` reads (pkg/controller/deployment/progress.go). */
export function nextStatus(sync: Sync): DeploymentStatus & Counts {
  const { deployment, newSet, oldSets } = sync;
  const all = newSet ? [newSet, ...oldSets] : oldSets;
  const counts = {
    replicas: sum(all, ({ status }) => status?.replicas ?? 0),
    updatedReplicas: newSet?.status?.replicas ?? 0,
    readyReplicas: sum(all, ({ status }) => status?.readyReplicas ?? 0),
    availableReplicas: sum(all, ({ status }) => status?.availableReplicas ?? 0),
  };
  const failure = all
    .flatMap(({ status }) => status?.conditions ?? [])
    .find(({ type }) => type === "ReplicaFailure");
  return {
    ...deployment.status,
    ...counts,
    observedGeneration: deployment.metadata?.generation ?? 0,
    unavailableReplicas: Math.max(sum(all, sizeOf) - counts.availableReplicas, 0),
    terminatingReplicas: sum(all, ({ status }) => status?.terminatingReplicas ?? 0),
    conditions: [
      available(sync, counts),
      progressing(sync, counts),
      failure && { ...failure, lastUpdateTime: failure.lastTransitionTime },
    ].filter((condition) => condition !== undefined),
  };
}

/**
 * A stuck rollout produces no events, so the controller must schedule its own check at the
 * deadline.
 */
export function untilDeadline(deployment: Deployment, now: number): number | undefined {
  const { reason = "", lastUpdateTime } = progressOf(deployment.status) ?? {};
  const settled = ["NewReplicaSetAvailable", "ProgressDeadlineExceeded", "DeploymentPaused"];
  if (lastUpdateTime === undefined || settled.includes(reason)) return undefined;
  return Math.max(timeOf(lastUpdateTime) + deadlineOf(deployment) - now, 0) + 1000;
}

function available(sync: Sync, { availableReplicas }: Counts): DeploymentCondition {
  const set = setter(sync, "Available");
  return availableReplicas >= sizeOf(sync.deployment) - limitsOf(sync.deployment).unavailable
    ? set("True", "MinimumReplicasAvailable", "Deployment has minimum availability.")
    : set("False", "MinimumReplicasUnavailable", "Deployment does not have minimum availability.");
}

function progressing(sync: Sync, counts: Counts): DeploymentCondition | undefined {
  const { deployment, newSet, action, now } = sync;
  if (deadlineOf(deployment) === Infinity) return undefined;
  const set = setter(sync, "Progressing");
  const current = progressOf(deployment.status);
  const name = `"${(newSet ?? deployment).metadata?.name}"`;
  const subject = `${newSet ? "ReplicaSet" : "Deployment"} ${name}`;
  const advanced = (reason: string, message: string) => ({
    ...set("True", reason, message),
    message,
    lastUpdateTime: timestamp(now),
  });

  if (deployment.spec?.paused && current?.reason !== "ProgressDeadlineExceeded")
    return set("Unknown", "DeploymentPaused", "Deployment is paused");
  if (action === "create")
    return advanced("NewReplicaSetCreated", `Created new replica set ${name}`);
  if (current?.reason === "DeploymentPaused")
    return set("Unknown", "DeploymentResumed", "Deployment is resumed");
  if (newSet && !current) return advanced("FoundNewReplicaSet", `Found new replica set ${name}`);
  const finished =
    current?.reason === "NewReplicaSetAvailable" && counts.replicas === counts.updatedReplicas;
  if (action === "scale" || finished) return current;
  if (isComplete(deployment, counts))
    return set("True", "NewReplicaSetAvailable", `${subject} has successfully progressed.`);
  if (hasProgressed({ ...noPods, ...deployment.status }, counts))
    return advanced("ReplicaSetUpdated", `${subject} is progressing.`);
  if (hasTimedOut(deployment, now))
    return set("False", "ProgressDeadlineExceeded", `${subject} has timed out progressing.`);
  return current;
}

/**
 * A condition's timestamps are updated only if the condition changes. Otherwise every status write
 * would trigger another one.
 */
function setter({ deployment, now }: Sync, type: string) {
  const old = deployment.status?.conditions?.find((condition) => condition.type === type);
  return (
    status: DeploymentCondition["status"],
    reason: string,
    message: string,
  ): DeploymentCondition => {
    if (old?.status === status && old.reason === reason) return old;
    const lastTransitionTime = old?.status === status ? old.lastTransitionTime : timestamp(now);
    return { type, status, reason, message, lastUpdateTime: timestamp(now), lastTransitionTime };
  };
}
