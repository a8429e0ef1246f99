import { RpcError, type Condition } from "@reconcile/api";
import { ManualClock } from "@/lib/sim/manual-clock";
import { ApiServer } from "@/labs/world/apiserver/api-server";
import { ApiClient } from "@/labs/world/apiserver/client";
import { ObjectStore } from "@/labs/world/apiserver/object-store";
import { ServerView } from "@/labs/world/apiserver/server-view";
import { prefixOf } from "@/labs/world/apiserver/strategy";
import { lowestRandom } from "@/labs/world/testing/fakes";
import { etcdClusters, resources } from "../play";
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
  const store = new ObjectStore();
  store.put(`${prefixOf(etcdClusters)}default/db`, {
    apiVersion: `${etcdClusters.group}/${etcdClusters.version}`,
    kind: etcdClusters.kind,
    metadata: { name: "db", namespace: "default", uid: "1", generation },
    spec: { size: 5, version: "3.5.21" },
    ...(status && { status }),
  } as EtcdCluster);
  const identity = { clock: new ManualClock(), random: lowestRandom };
  const client = new ApiClient(
    new ApiServer(identity, new ServerView(store), { resources }).handle,
  );
  const unavailable = () => Promise.reject(new RpcError("UNAVAILABLE", "etcd does not respond"));
  const api: Api = {
    clusters: client.resource(etcdClusters, "default"),
    services: client.resource({ resource: "services" }, "default"),
    claims: client.resource({ resource: "persistentvolumeclaims" }, "default"),
    pods: client.resource({ resource: "pods" }, "default"),
    etcd: {
      memberList: async () => members ?? unavailable(),
      memberAddAsLearner: unavailable,
      memberPromote: unavailable,
      memberRemove: unavailable,
      snapshotSave: unavailable,
    },
    now: () => now,
  };
  const seen = { service: undefined, claims: new Map(), pods: new Map(), members };
  await t.student.status.reportStatus(api, await api.clusters.get("db"), seen);
  return (await api.clusters.get("db")).status;
}

export function conditionOf(
  status: EtcdClusterStatus | undefined,
  type: string,
): Condition | undefined {
  return status?.conditions?.find((condition) => condition.type === type);
}
