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

/** Stage 8. The pods that should run on this node, merged from all sources. */
export class PodConfig {
  readonly #nodeName: string;

  constructor(nodeName: string) {
    this.#nodeName = nodeName;
  }

  /** Replaces a source's pods with its latest complete list, and returns the changes. */
  set(source: PodSource, pods: readonly Pod[]): PodUpdate[] {
    throw new Error("not written yet: PodConfig.set");
  }

  get(uid: string): Pod | undefined {
    return this.pods().find((pod) => uidOf(pod) === uid);
  }

  /** Returns the pods from all sources. */
  pods(): Pod[] {
    throw new Error("not written yet: PodConfig.pods");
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
