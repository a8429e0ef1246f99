import type { ClusterEvent, QueuedPodInfo } from "@reconcile/api";
import { Condition } from "./condition";
import { KeyedHeap } from "./keyed_heap";
import { podKey, podUID } from "./queued_pod";

/** An event that arrived while pods were in flight. */
export interface InFlightEvent {
  readonly event: ClusterEvent;
  readonly oldObj: object | undefined;
  readonly newObj: object | undefined;
}

/** Lets an idle scheduler take a pod whose backoff isn't over yet. */
export interface BackoffQPopper {
  readonly lenBackoff: number;
  popBackoff(): QueuedPodInfo | undefined;
}

/**
 * Stage 1. The pods that are ready to be scheduled. Also tracks the pods in flight and, from stage
 * 4 on, the events since each was popped.
 */
export class ActiveQueue {
  readonly #queue: KeyedHeap<QueuedPodInfo>;
  readonly #backoffQ: BackoffQPopper | undefined;
  readonly #changed = new Condition();
  #closed = false;

  /**
   * `pop` falls back to `backoffQ` when this queue is empty. If `backoffQ` is undefined, pods are
   * never taken early.
   */
  constructor(
    less: (a: QueuedPodInfo, b: QueuedPodInfo) => boolean,
    backoffQ: BackoffQPopper | undefined,
  ) {
    this.#queue = new KeyedHeap(({ podInfo }) => podKey(podInfo.pod), less);
    this.#backoffQ = backoffQ;
  }

  /** Adds the pod, or updates its position if it is already here. Doesn't wake a waiting `pop`. */
  add(info: QueuedPodInfo): void {
    this.#queue.addOrUpdate(info);
  }

  get(key: string): QueuedPodInfo | undefined {
    return this.#queue.get(key);
  }

  delete(key: string): QueuedPodInfo | undefined {
    return this.#queue.delete(key);
  }

  list(): QueuedPodInfo[] {
    return this.#queue.list();
  }

  /** Removes and returns the first pod, which is then in flight. Waits if there is none. Returns undefined once the queue is closed and empty. */
  async pop(): Promise<QueuedPodInfo | undefined> {
    for (;;) {
      const info = this.#queue.pop() ?? this.#backoffQ?.popBackoff();
      if (info === undefined) {
        if (this.#closed) return undefined;
        await this.#changed.wait();
        continue;
      }
      // Stage 1. This first attempt hands out any pod, even one that is being scheduled already.
      info.attempts += 1;
      info.unschedulablePlugins.clear();
      info.pendingPlugins.clear();
      info.backoffExpiration = undefined;
      return info;
    }
  }

  /** Wakes all callers that are waiting in `pop`. */
  broadcast(): void {
    this.#changed.broadcast();
  }

  close(): void {
    this.#closed = true;
    this.broadcast();
  }

  /** Stage 4. Records an event if any pods are in flight. */
  addEventIfAnyInFlight(event: InFlightEvent): void {}

  isInFlight(uid: string): boolean {
    return this.inFlightPods().includes(uid);
  }

  /** Stage 4. Returns the events since the pod was popped. */
  eventsSincePop(uid: string): readonly InFlightEvent[] {
    return [];
  }

  /** Marks the pod as no longer in flight. From stage 4 on, also drops the events that no other pod needs. */
  done(uid: string): void {}

  inFlightPods(): string[] {
    throw new Error("not written yet: ActiveQueue.inFlightPods");
  }
}
