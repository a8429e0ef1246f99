/** The tables of the objects that a demonstration is about. They are read from etcd's store. */
import type { Deployment, KubernetesObject, Lease, Node, Pod } from "@reconcile/api";
import { isReady } from "@/cluster/basics/objects/pod-state";
import { at, computed, type Column } from "@/cluster/basics/printers/columns";
import { joined, pairsOf } from "@/cluster/basics/printers/format";
import { nodeStatusText, podStatusText } from "@/cluster/basics/printers/status";
import type { LiveCluster } from "@/cluster/live/live-cluster";
import { memberStatus } from "@/cluster/live/live-etcd";
import type { ObjectRow, ObjectTable } from "./activity";

export interface ObjectSource extends Pick<ObjectTable, "kind" | "columns"> {
  list(live: LiveCluster): ObjectRow[];
}

const mostRows = 16;

/** Remembers the objects that it has shown, so that a deleted one stays in its table. */
export class ObjectTracker {
  readonly #source: ObjectSource;
  #rows: readonly ObjectRow[] = [];

  constructor(source: ObjectSource) {
    this.#source = source;
  }

  read(live: LiveCluster): ObjectTable {
    const { kind, columns } = this.#source;
    const present = this.#source.list(live);
    const names = new Set(present.map(({ name }) => name));
    const missing = this.#rows.filter(({ name }) => !names.has(name));
    const deleted = missing.map(({ name }) => ({ name, cells: [], isDeleted: true }));
    this.#rows = [...present, ...deleted].slice(0, mostRows);
    return { kind, columns, rows: this.#rows, omitted: Math.max(0, present.length - mostRows) };
  }
}

/** @param path the objects' folder below /registry */
export function listStored(kind: string, path: string, ...columns: Column[]): ObjectSource {
  const toRow = (object: KubernetesObject): ObjectRow => ({
    name: object.metadata?.name ?? "",
    cells: columns.map((column) => column.cell(object, 0)),
  });
  return {
    kind,
    columns: columns.map(({ name }) => name),
    list: ({ stored }) => stored.map(path, toRow),
  };
}

export const podStatus: Column = computed<Pod>("Status", (pod) => {
  const status = podStatusText(pod);
  return status === "Running" && !isReady(pod) ? "NotReady" : status;
});

export const listPods = (...columns: Column[]): ObjectSource =>
  listStored("Pod", "pods/default", ...columns);

export const listNodes = (...columns: Column[]): ObjectSource =>
  listStored("Node", "nodes", computed("Status", nodeStatusText), ...columns);

export const listConfigMaps = (column: Column): ObjectSource =>
  listStored("ConfigMap", "configmaps/default", column);

const available = computed<Deployment>(
  "Available",
  ({ spec, status }) => `${status?.availableReplicas ?? 0}/${spec?.replicas}`,
);
const taints = computed<Node>("Taints", ({ spec }) =>
  joined(spec?.taints?.map(({ key, effect }) => `${key.split("/").at(-1)}:${effect}`)),
);

export const pods: ObjectSource = listPods(podStatus, at("Node", ".spec.nodeName"));
export const podAddresses: ObjectSource = listPods(podStatus, at("IP", ".status.podIP"));
export const taintedNodes: ObjectSource = listNodes(taints);
export const configMaps: ObjectSource = listConfigMaps(
  computed("Labels", ({ metadata }) => joined(pairsOf(metadata?.labels))),
);
export const deployments: ObjectSource = listStored(
  "Deployment",
  "apps/deployments/default",
  available,
);
export const replicaSets: ObjectSource = listStored(
  "ReplicaSet",
  "apps/replicasets/default",
  available,
);
export const services: ObjectSource = listStored(
  "Service",
  "services/default",
  at("Cluster IP", ".spec.clusterIP"),
);
export const leases: ObjectSource = listStored(
  "Lease",
  "coordination.k8s.io/leases/kube-system",
  computed<Lease>("Holder", ({ spec }) => spec?.holderIdentity?.split("_")[0] ?? ""),
);

export const etcdMembers: ObjectSource = {
  kind: "etcd",
  columns: ["Role", "Term", "Commit"],
  list: ({ cluster }) =>
    cluster.etcdMembers.map((name) => {
      const {
        role = "down",
        currentTerm = "",
        commitIndex = "",
      } = memberStatus(cluster, name) ?? {};
      return { name, cells: [role, String(currentTerm), String(commitIndex)] };
    }),
};
