import {
  isControlledBy,
  RpcError,
  type Condition,
  type KubernetesObject,
  type PersistentVolumeClaim,
  type Pod,
  type ResourceInterface,
  type Service,
} from "@reconcile/api";

/** The custom resource, as shown by `kubectl get etcdcluster db -o yaml`. */
export interface EtcdCluster extends KubernetesObject {
  spec: {
    /** The desired number of members. */
    size: number;
    /** The desired etcd version, such as `"3.6.1"`. */
    version: string;
  };
  status?: EtcdClusterStatus;
}

export interface EtcdClusterStatus {
  /** The most recent `metadata.generation` that the operator has observed. */
  observedGeneration?: number;
  /** The current number of etcd members. */
  memberCount?: number;
  conditions?: Condition[];
}

/** The group, version and kind to use in owner references. */
export const etcdClusterKind = {
  group: "operator.etcd.io",
  version: "v1alpha1",
  kind: "EtcdCluster",
};

/** The operator's clients for the Kubernetes API and for the etcd cluster it manages. */
export interface Api {
  readonly clusters: ResourceInterface<EtcdCluster>;
  readonly services: ResourceInterface<Service>;
  readonly claims: ResourceInterface<PersistentVolumeClaim>;
  readonly pods: ResourceInterface<Pod>;
  readonly etcd: EtcdClient;
  /** Returns the current time as a Kubernetes timestamp, such as `"2026-01-31T12:00:00Z"`. */
  now(): string;
}

/** etcd's membership API (clientv3.Cluster). A failed call rejects with an `RpcError`. */
export interface EtcdClient {
  /** Lists all members, including those that are down. Any running member can serve this call. */
  memberList(): Promise<Member[]>;
  /** Registers a new member as a learner. Call this before you start the member's pod. */
  memberAddAsLearner(name: string): Promise<Member>;
  /** Promotes a learner to a voting member. Fails until the learner has caught up. */
  memberPromote(id: string): Promise<void>;
  /**
   * Removes a member permanently. An etcd process started on this member's old disk can never
   * rejoin the cluster.
   */
  memberRemove(id: string): Promise<void>;
  /**
   * Saves a snapshot to a file in the backup store, which is outside the Kubernetes cluster.
   * Overwrites any file with the same name.
   */
  snapshotSave(file: string): Promise<void>;
}

/** An etcd member. Its pod and its claim are named after it. */
export interface Member {
  readonly id: string;
  readonly name: string;
  /** Whether the member is a learner, which replicates data but cannot vote. */
  readonly isLearner: boolean;
  /**
   * Whether the member has ever run, and so has written data to its disk. False between
   * `memberAddAsLearner` and the first start of its pod.
   */
  readonly started: boolean;
  /** Whether the member is running and has caught up. */
  readonly healthy: boolean;
  readonly isLeader: boolean;
}

/**
 * The result of a pass. Set `requeueAfter` to run again after that many milliseconds, even if
 * nothing changes in Kubernetes. Otherwise return `{}`.
 */
export interface Result {
  readonly requeueAfter?: number;
}

/** The cluster's observed state. Includes only objects that the cluster owns. */
export interface Seen {
  readonly service: Service | undefined;
  /** Keyed by member name, and sorted by name. */
  readonly claims: ReadonlyMap<string, PersistentVolumeClaim>;
  /** Keyed by member name, and sorted by name. */
  readonly pods: ReadonlyMap<string, Pod>;
  /** Undefined if no member responds. */
  readonly members: readonly Member[] | undefined;
}

/**
 * Reads the cluster's observed state. Kubernetes objects are listed from a cache, so they can be
 * slightly stale. In this lab, `get` calls and etcd's member list are always current. In
 * controller-runtime, `Get` reads the cache too, unless you call it on `mgr.GetAPIReader()`.
 */
export async function look(api: Api, cluster: EtcdCluster): Promise<Seen> {
  const labelSelector = `etcd=${nameOf(cluster)}`;
  const owned = async <T extends KubernetesObject>(client: ResourceInterface<T>) => {
    const { items } = await client.list({ labelSelector });
    return new Map(
      items.filter((item) => isControlledBy(item, cluster)).map((item) => [nameOf(item), item]),
    );
  };
  return {
    service: (await owned(api.services)).get(nameOf(cluster)),
    claims: await owned(api.claims),
    pods: await owned(api.pods),
    members: await api.etcd.memberList().catch((error: unknown) => {
      if (!(error instanceof RpcError)) throw error;
      return undefined;
    }),
  };
}

export function nameOf({ metadata }: KubernetesObject): string {
  return metadata?.name ?? "";
}
