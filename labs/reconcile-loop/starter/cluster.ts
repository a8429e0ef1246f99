import {
  newControllerRef,
  type Pod,
  type ReplicaSet,
  type ResourceInterface,
  type WatchEvent,
} from "@reconcile/api";

/** The API server clients that the controller can use. kubectl makes the same requests. */
export interface Api {
  readonly pods: ResourceInterface<Pod>;
  readonly replicaSets: ResourceInterface<ReplicaSet>;
}

export type Event = WatchEvent<Pod | ReplicaSet>;

export function nameOf(pod: Pod): string {
  return pod.metadata?.name ?? "";
}

export function isReady(pod: Pod): boolean {
  const conditions = pod.status?.conditions ?? [];
  return conditions.some(({ type, status }) => type === "Ready" && status === "True");
}

/** Builds a pod from the ReplicaSet's template. The API server generates the rest of its name. */
export function newPod(set: ReplicaSet): Pod {
  const { metadata, spec } = set.spec?.template ?? {};
  const owner = newControllerRef(set, { group: "apps", version: "v1", kind: "ReplicaSet" });
  return {
    metadata: {
      ...metadata,
      generateName: `${set.metadata?.name ?? ""}-`,
      ownerReferences: [owner],
    },
    ...(spec === undefined ? {} : { spec }),
  };
}
