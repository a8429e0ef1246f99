import type { PersistentVolumeClaim, Pod, Service } from "@reconcile/api";
import { nameOf, type EtcdCluster } from "./cluster";

/** Returns the name shared by a member, its pod and its claim: `db-0`, `db-1`, and so on. */
export function memberName(cluster: EtcdCluster, ordinal: number): string {
  return `${nameOf(cluster)}-${ordinal}`;
}

/** Builds the Service that clients use to reach the members. */
export function newService(cluster: EtcdCluster): Service {
  return {
    metadata: { name: nameOf(cluster), labels: labelsOf(cluster) },
    spec: { clusterIP: "None", selector: labelsOf(cluster), ports: [{ port: 2379 }] },
  };
}

/** Builds the PersistentVolumeClaim for a member's disk. */
export function newClaim(cluster: EtcdCluster, name: string): PersistentVolumeClaim {
  return {
    metadata: { name, labels: labelsOf(cluster) },
    spec: { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "8Gi" } } },
  };
}

/**
 * Builds a member's pod, which mounts the claim with the same name.
 *
 * `state` only matters if the disk is empty. With `"new"`, etcd bootstraps a new, empty database.
 * With `"existing"`, it joins the existing cluster, where it must already be registered as a
 * member.
 */
export function newPod(cluster: EtcdCluster, name: string, state: "new" | "existing"): Pod {
  return {
    metadata: { name, labels: labelsOf(cluster) },
    spec: {
      containers: [
        {
          name: "etcd",
          image: imageOf(cluster),
          env: [{ name: "ETCD_INITIAL_CLUSTER_STATE", value: state }],
          volumeMounts: [{ name: "data", mountPath: "/var/lib/etcd" }],
        },
      ],
      volumes: [{ name: "data", persistentVolumeClaim: { claimName: name } }],
    },
  };
}

/** Whether the pod runs the version in the cluster's spec. */
export function isUpToDate(cluster: EtcdCluster, pod: Pod): boolean {
  return pod.spec?.containers[0]?.image === imageOf(cluster);
}

/** Whether etcd is running in the pod. */
export function isReady(pod: Pod): boolean {
  const conditions = pod.status?.conditions ?? [];
  return conditions.some(({ type, status }) => type === "Ready" && status === "True");
}

function imageOf({ spec }: EtcdCluster): string {
  return `gcr.io/etcd-development/etcd:v${spec.version}`;
}

function labelsOf(cluster: EtcdCluster): { [key: string]: string } {
  return { etcd: nameOf(cluster) };
}
