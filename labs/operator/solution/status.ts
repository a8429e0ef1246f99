import { deepEqual, type Condition } from "@reconcile/api";
import type { Api, EtcdCluster, EtcdClusterStatus, Seen } from "./cluster";

/**
 * Adds a condition to the list, or replaces the one of the same type (apimachinery's
 * pkg/api/meta/conditions.go). `lastTransitionTime` changes only if the status does.
 */
export function setStatusCondition(conditions: Condition[], condition: Condition): void {
  const at = conditions.findIndex(({ type }) => type === condition.type);
  const old = conditions[at];
  if (old === undefined) conditions.push(condition);
  else
    conditions[at] =
      old.status === condition.status
        ? { ...condition, lastTransitionTime: old.lastTransitionTime }
        : condition;
}

/** Updates the cluster's status from the observed state. Skips the write if nothing has changed. */
export async function reportStatus(api: Api, cluster: EtcdCluster, seen: Seen): Promise<void> {
  const status = statusOf(cluster, seen, api.now());
  if (!deepEqual(status, cluster.status)) await api.clusters.updateStatus({ ...cluster, status });
}

function statusOf(
  { metadata, status = {} }: EtcdCluster,
  { members = [] }: Seen,
  now: string,
): EtcdClusterStatus {
  const voters = members.filter(({ isLearner }) => !isLearner);
  const healthy = voters.filter((member) => member.healthy).length;
  const isAvailable = healthy > voters.length / 2;
  const observedGeneration = metadata?.generation ?? 0;
  const conditions = [...(status.conditions ?? [])];
  setStatusCondition(conditions, {
    type: "Available",
    status: isAvailable ? "True" : "False",
    reason: isAvailable ? "ClusterAvailable" : "ClusterNotReady",
    message: `${healthy} of ${voters.length} voting members are healthy`,
    lastTransitionTime: now,
    observedGeneration,
  });
  // Stage 6: this condition stays true, because there is now data that could be lost.
  if (isAvailable && !hasCondition(conditions, "BootstrapComplete"))
    setStatusCondition(conditions, {
      type: "BootstrapComplete",
      status: "True",
      reason: "InitialQuorumReached",
      message: "The first member has begun the database",
      lastTransitionTime: now,
      observedGeneration,
    });
  return { ...status, observedGeneration, memberCount: members.length, conditions };
}

/** Stage 6. Whether there has ever been a database. */
export function hasBegun({ status }: EtcdCluster): boolean {
  return hasCondition(status?.conditions ?? [], "BootstrapComplete");
}

function hasCondition(conditions: readonly Condition[], type: string): boolean {
  return conditions.some((condition) => condition.type === type && condition.status === "True");
}
