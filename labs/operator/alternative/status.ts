import { deepCopy, deepEqual, type Condition } from "@reconcile/api";
import type { Api, EtcdCluster, Seen } from "./cluster";

export function setStatusCondition(conditions: Condition[], condition: Condition): void {
  for (const [index, { type, status, lastTransitionTime }] of conditions.entries()) {
    if (type !== condition.type) continue;
    conditions[index] = {
      ...condition,
      ...(status === condition.status && { lastTransitionTime }),
    };
    return;
  }
  conditions.push({ ...condition });
}

export function hasQuorum({ members = [] }: Seen): boolean {
  let lead = 0;
  for (const { isLearner, healthy } of members) if (!isLearner) lead += healthy ? 1 : -1;
  return lead > 0;
}

export function wasBootstrapped({ status }: EtcdCluster): boolean {
  return status?.conditions?.find(({ type }) => type === "BootstrapComplete")?.status === "True";
}

export async function reportStatus(api: Api, cluster: EtcdCluster, seen: Seen): Promise<void> {
  const observedGeneration = cluster.metadata?.generation ?? 0;
  const conditions = deepCopy(cluster.status?.conditions ?? []);
  const set = (type: string, status: Condition["status"], reason: string, message: string): void =>
    setStatusCondition(conditions, {
      type,
      status,
      reason,
      message,
      observedGeneration,
      lastTransitionTime: api.now(),
    });

  if (hasQuorum(seen)) {
    set("Available", "True", "Quorum", "Most voting members are healthy.");
    if (!wasBootstrapped(cluster))
      set("BootstrapComplete", "True", "FirstQuorum", "The database has been available.");
  } else set("Available", "False", "NoQuorum", "Too few voting members are healthy.");

  const memberCount = seen.members?.length ?? cluster.status?.memberCount ?? 0;
  const status = { observedGeneration, memberCount, conditions };
  if (!deepEqual(status, cluster.status)) await api.clusters.updateStatus({ ...cluster, status });
}
