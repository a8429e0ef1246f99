import { deepCopy, type Condition } from "@reconcile/api";
import type { Api, EtcdCluster, EtcdClusterStatus, Member } from "../starter/cluster";
import type { Context } from "./student";

export type MemberState = "healthy" | "down" | "copying learner" | "healthy learner";

interface Before {
  readonly status?: EtcdClusterStatus | undefined;
  readonly generation?: number;
  readonly now?: string;
}

/** The stored status after one call of the student's `reportStatus`, without a simulation. `states` is undefined if no member answers. */
export async function reported(
  t: Context,
  states: readonly MemberState[] | undefined,
  { status, generation = 1, now = "2026-01-01T00:00:00Z" }: Before = {},
): Promise<EtcdClusterStatus | undefined> {
  const members = states?.map((state, i): Member => ({
    id: `m${i + 1}`,
    name: `db-${i}`,
    isLearner: state.endsWith("learner"),
    started: true,
    healthy: state.startsWith("healthy"),
    isLeader: i === states.indexOf("healthy"),
  }));
  let stored: EtcdCluster = {
    metadata: { name: "db", namespace: "default", uid: "1", resourceVersion: "7", generation },
    spec: { size: 5, version: "3.5.21" },
    ...(status && { status }),
  };
  const clusters = {
    get: async () => deepCopy(stored),
    updateStatus: async (cluster: EtcdCluster) => deepCopy((stored = deepCopy(cluster))),
  };
  const api = {
    clusters,
    etcd: { memberList: async () => members ?? [] },
    now: () => now,
  } as unknown as Api;
  const seen = { service: undefined, claims: new Map(), pods: new Map(), members };
  await t.student.status.reportStatus(api, deepCopy(stored), seen);
  return stored.status;
}

export function conditionOf(
  status: EtcdClusterStatus | undefined,
  type: string,
): Condition | undefined {
  return status?.conditions?.find((condition) => condition.type === type);
}
