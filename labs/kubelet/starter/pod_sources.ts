import { deepEqual, type Pod } from "@reconcile/api";
import { asStaticPod, isMirrorPod, type PodSource } from "./static_pods";

/** A change to one pod. */
export interface PodUpdate {
  /**
   * - ADD: the pod is new.
   * - UPDATE: its desired state has changed.
   * - DELETE: it is being deleted, and must shut down gracefully.
   * - REMOVE: its source no longer lists it.
   * - RECONCILE: only its status has changed.
   */
  readonly op: "ADD" | "UPDATE" | "DELETE" | "REMOVE" | "RECONCILE";
  readonly pod: Pod;
}

/** Stage 10. The pods that should run on this node, merged from all sources. */
export class PodConfig {
  readonly #nodeName: string;
  readonly #sources = new Map<PodSource, ReadonlyMap<string, Pod>>();

  constructor(nodeName: string) {
    this.#nodeName = nodeName;
  }

  /**
   * Replaces a source's pods with its latest complete list, and returns the changes. The version
   * below reports every pod as updated, which is enough for the sync loop.
   */
  set(source: PodSource, pods: readonly Pod[]): PodUpdate[] {
    const before = this.#sources.get(source) ?? new Map<string, Pod>();
    const wanted = pods
      .filter((pod) => !isMirrorPod(pod))
      .map((pod) => (source === "api" ? pod : asStaticPod(pod, source, this.#nodeName)));
    const after = new Map(wanted.map((pod) => [uidOf(pod), pod]));
    this.#sources.set(source, after);

    const all = new Map([...before, ...after]);
    return [...all.values()].map((pod) => ({ op: "UPDATE", pod }));
  }

  get(uid: string): Pod | undefined {
    return this.pods().find((pod) => uidOf(pod) === uid);
  }

  /** Returns the pods from all sources. */
  pods(): Pod[] {
    return [...this.#sources.values()].flatMap((pods) => [...pods.values()]);
  }
}

/** Given. Returns the pod's desired state: its spec, labels, annotations and deletion fields. */
function wishesOf({ spec, metadata = {} }: Pod): unknown {
  const { labels, annotations, deletionTimestamp, deletionGracePeriodSeconds } = metadata;
  return { spec, labels, annotations, deletionTimestamp, deletionGracePeriodSeconds };
}

export function uidOf({ metadata }: Pod): string {
  return metadata?.uid ?? "";
}
