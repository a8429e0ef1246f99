import {
  deepEqual,
  isNotFound,
  type Clock,
  type Pod,
  type PodStatus,
  type ResourceInterface,
} from "@reconcile/api";
import { PodWorkers } from "./pod_workers";
import { isMirrorOf, isStaticPod, mirrorOf } from "./static_pods";

/** Returns an API client for the pods in one namespace. */
export type PodsClient = (
  namespace: string,
) => Pick<ResourceInterface<Pod>, "create" | "delete" | "get" | "patch">;

interface Entry {
  readonly pod: Pod;
  readonly status: PodStatus;
  /** True once the pod has fully stopped, so its API object can be deleted. */
  readonly finished: boolean;
}

/** The delay before retrying a failed write, in ms. */
const retryDelay = 5_000;

/** How often to check that a static pod still has its mirror pod, in ms. */
const mirrorPeriod = 10_000;

/**
 * Reports pod statuses to the API server (pkg/kubelet/status/status_manager.go). Given. The kubelet
 * never waits for these writes: pods keep running while the API server is down, and their statuses
 * are sent when it comes back.
 */
export class StatusManager {
  readonly #clock: Clock;
  readonly #pods: PodsClient;
  readonly #entries = new Map<string, Entry>();
  readonly #writers: PodWorkers;
  /** The static pods whose mirror pods are checked periodically. */
  readonly #mirrored = new Set<string>();

  constructor(clock: Clock, pods: PodsClient) {
    this.#clock = clock;
    this.#pods = pods;
    this.#writers = new PodWorkers(clock, (uid) => this.#write(uid));
  }

  /**
   * Returns the most recently computed status. Right after the kubelet starts, returns the API
   * server's copy.
   */
  statusOf({ metadata, status = {} }: Pod): PodStatus {
    return this.#entries.get(metadata?.uid ?? "")?.status ?? status;
  }

  set(pod: Pod, status: PodStatus): void {
    const uid = pod.metadata?.uid ?? "";
    if (deepEqual(this.#entries.get(uid)?.status, status)) return;
    this.#entries.set(uid, { pod, status, finished: false });
    this.#writers.wake(uid);
  }

  /**
   * Receives the API server's copy of a pod. If another client has overwritten the pod's readiness,
   * reports the status again.
   */
  reconcile(pod: Pod): void {
    const uid = pod.metadata?.uid ?? "";
    const entry = this.#entries.get(uid);
    if (entry !== undefined && readinessOf(entry.status) !== readinessOf(pod.status))
      this.#writers.wake(uid);
  }

  /** Marks the pod as fully stopped. If it is being deleted, its API object is now removed. */
  finish(pod: Pod): void {
    const uid = pod.metadata?.uid ?? "";
    this.#entries.set(uid, { pod, status: this.statusOf(pod), finished: true });
    this.#writers.wake(uid);
  }

  /** Returns the pod as it was last reported, even if its source no longer lists it. */
  podOf(uid: string): Pod | undefined {
    return this.#entries.get(uid)?.pod;
  }

  /**
   * Forgets a pod that has been removed from the node. For a static pod, also deletes the mirror
   * pod.
   */
  forget(uid: string): void {
    const entry = this.#entries.get(uid);
    if (entry !== undefined && !entry.finished && isStaticPod(entry.pod)) this.finish(entry.pod);
    else this.#entries.delete(uid);
  }

  async #write(uid: string): Promise<void> {
    const entry = this.#entries.get(uid);
    if (entry === undefined) return;
    try {
      if (isStaticPod(entry.pod)) this.#checkMirrorLater(uid);
      await (entry.finished ? this.#delete(entry.pod) : this.#patch(entry));
    } catch (error) {
      if (isNotFound(error)) return;
      this.#clock.setTimer(retryDelay, () => this.#writers.wake(uid));
    }
  }

  #checkMirrorLater(uid: string): void {
    if (this.#mirrored.has(uid)) return;
    this.#mirrored.add(uid);
    this.#clock.setTimer(mirrorPeriod, () => {
      this.#mirrored.delete(uid);
      if (this.#entries.get(uid)?.finished === false) this.#writers.wake(uid);
    });
  }

  async #patch({ pod, status }: Entry): Promise<void> {
    const { name = "", namespace = "default", uid } = pod.metadata ?? {};
    const isStatic = isStaticPod(pod);
    if (isStatic) await this.#ensureMirror(pod);
    // Include the uid, so that a different pod with the same name is not updated.
    const change = { ...(!isStatic && { metadata: { uid } }), status };
    await this.#pods(namespace).patch(name, "application/merge-patch+json", change, {}, "status");
  }

  async #delete(pod: Pod): Promise<void> {
    const { name = "", namespace = "default", uid = "" } = pod.metadata ?? {};
    await this.#pods(namespace).delete(name, {
      gracePeriodSeconds: 0,
      ...(!isStaticPod(pod) && { preconditions: { uid } }),
    });
  }

  async #ensureMirror(pod: Pod): Promise<void> {
    const { name = "", namespace = "default" } = pod.metadata ?? {};
    const pods = this.#pods(namespace);
    try {
      const mirror = await pods.get(name);
      if (isMirrorOf(mirror, pod) && mirror.metadata?.deletionTimestamp === undefined) return;
      await pods.delete(name, { gracePeriodSeconds: 0 });
    } catch (error) {
      if (!isNotFound(error)) throw error;
    }
    await pods.create(mirrorOf(pod));
  }
}

function readinessOf({ conditions = [] }: PodStatus = {}): string | undefined {
  return conditions.find(({ type }) => type === "Ready")?.status;
}
