import { deepEqual, type Pod } from "@reconcile/api";
import { asStaticPod, isMirrorPod, type PodSource } from "./static_pods";

/** A change to one pod. */
export interface PodUpdate {
  /**
   * - ADD: the pod is new.
   * - UPDATE: its desired state has changed.
   * - DELETE: it is being deleted, and must shut down gracefully.
   * - REMOVE: its source no longer has it.
   * - RECONCILE: only its status has changed.
   */
  readonly op: "ADD" | "UPDATE" | "DELETE" | "REMOVE" | "RECONCILE";
  readonly pod: Pod;
}

/**
 * Stage 8. The pods that should run on this node, merged from all sources
 * (pkg/kubelet/config/config.go).
 */
export class PodConfig {
  readonly #nodeName: string;
  readonly #sources = new Map<PodSource, ReadonlyMap<string, Pod>>();

  constructor(nodeName: string) {
    this.#nodeName = nodeName;
  }

  /**
   * Replaces a source's pods with its latest complete list, and returns the changes. Mirror pods
   * are ignored.
   */
  set(source: PodSource, pods: readonly Pod[]): PodUpdate[] {
    const before = this.#sources.get(source) ?? new Map<string, Pod>();
    const wanted = pods
      .filter((pod) => !isMirrorPod(pod))
      .map((pod) => (source === "api" ? pod : asStaticPod(pod, source, this.#nodeName)));
    const after = new Map(wanted.map((pod) => [uidOf(pod), pod]));
    this.#sources.set(source, after);

    const removed = [...before.values()].filter((pod) => !after.has(uidOf(pod)));
    return [
      ...removed.map((pod): PodUpdate => ({ op: "REMOVE", pod })),
      ...wanted.flatMap((pod): PodUpdate[] => {
        const op = changeOf(before.get(uidOf(pod)), pod);
        return op === undefined ? [] : [{ op, pod }];
      }),
    ];
  }

  get(uid: string): Pod | undefined {
    for (const pods of this.#sources.values()) {
      const pod = pods.get(uid);
      if (pod !== undefined) return pod;
    }
    return undefined;
  }

  pods(): Pod[] {
    return [...this.#sources.values()].flatMap((pods) => [...pods.values()]);
  }
}

function changeOf(before: Pod | undefined, after: Pod): PodUpdate["op"] | undefined {
  if (before === undefined) return "ADD";
  if (!deepEqual(wishesOf(before), wishesOf(after)))
    return after.metadata?.deletionTimestamp === undefined ? "UPDATE" : "DELETE";
  return deepEqual(before.status, after.status) ? undefined : "RECONCILE";
}

/** Returns the pod's desired state. */
function wishesOf({ spec, metadata = {} }: Pod): unknown {
  const { labels, annotations, deletionTimestamp, deletionGracePeriodSeconds } = metadata;
  return { spec, labels, annotations, deletionTimestamp, deletionGracePeriodSeconds };
}

export function uidOf({ metadata }: Pod): string {
  return metadata?.uid ?? "";
}
