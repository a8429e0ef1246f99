import type { ClusterEvent, QueuedPodInfo } from "@reconcile/api";
import { Condition } from "./condition";
import { KeyedHeap } from "./keyed_heap";
import { podKey, podUID } from "./queued_pod";

/** An event that came while a pod was in flight. */
export interface InFlightEvent {
  readonly event: ClusterEvent;
  readonly oldObj: object | undefined;
  readonly newObj: object | undefined;
}

/** Gives a pod that is still backing off to an idle scheduler. */
export interface BackoffQPopper {
  readonly lenBackoff: number;
  popBackoff(): QueuedPodInfo | undefined;
}

/**
 * Holds the pods that are ready for a scheduling attempt (backend/queue/active_queue.go). It also
 * tracks the pods in flight, which are being attempted now, and the events since they were popped.
 */
export class ActiveQueue {
  readonly #queue: KeyedHeap<QueuedPodInfo>;
  readonly #backoffQ: BackoffQPopper | undefined;
  readonly #changed = new Condition();
  /**
   * Maps the uid of each pod in flight to the number of events recorded before it was popped. The
   * entries are in pop order, so the first value is the smallest.
   */
  readonly #inFlightPods = new Map<string, number>();
  /** Stage 4. The events that some pod in flight has not seen. */
  readonly #events: InFlightEvent[] = [];
  /** Stage 4. The number of events that have been dropped from the front of the list. */
  #dropped = 0;
  #closed = false;

  /**
   * `pop` takes a pod from `backoffQ` when this queue is empty. Pass undefined to turn that off.
   */
  constructor(
    less: (a: QueuedPodInfo, b: QueuedPodInfo) => boolean,
    backoffQ: BackoffQPopper | undefined,
  ) {
    this.#queue = new KeyedHeap(({ podInfo }) => podKey(podInfo.pod), less);
    this.#backoffQ = backoffQ;
  }

  /**
   * Adds the pod, or updates its position. This does not wake a waiting `pop`: see
   * {@link broadcast}.
   */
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

  /**
   * Waits for the first pod, removes it, and marks it as in flight. Returns undefined once the
   * queue is closed and empty.
   */
  async pop(): Promise<QueuedPodInfo | undefined> {
    for (;;) {
      const info = this.#queue.pop() ?? this.#backoffQ?.popBackoff();
      if (info === undefined) {
        if (this.#closed) return undefined;
        await this.#changed.wait();
        continue;
      }
      const uid = podUID(info.podInfo.pod);
      // Skip a pod that is already in flight, because it must not be scheduled twice at the same
      // time.
      if (this.#inFlightPods.has(uid)) continue;
      info.attempts += 1;
      info.unschedulablePlugins.clear();
      info.pendingPlugins.clear();
      info.backoffExpiration = undefined;
      this.#inFlightPods.set(uid, this.#dropped + this.#events.length);
      return info;
    }
  }

  /** Wakes all callers that are waiting in {@link pop}. */
  broadcast(): void {
    this.#changed.broadcast();
  }

  close(): void {
    this.#closed = true;
    this.broadcast();
  }

  /** Records an event for the pods that are in flight, if there are any. */
  addEventIfAnyInFlight(event: InFlightEvent): void {
    if (this.#inFlightPods.size > 0) this.#events.push(event);
  }

  isInFlight(uid: string): boolean {
    return this.#inFlightPods.has(uid);
  }

  /** Returns the events that have arrived since the pod was popped. */
  eventsSincePop(uid: string): readonly InFlightEvent[] {
    const from = this.#inFlightPods.get(uid);
    return from === undefined ? [] : this.#events.slice(from - this.#dropped);
  }

  /** Stages 1 and 4. Marks the pod as no longer in flight, and drops the events from before the earliest remaining pop. */
  done(uid: string): void {
    if (!this.#inFlightPods.delete(uid)) return;
    const [earliest = this.#dropped + this.#events.length] = this.#inFlightPods.values();
    this.#events.splice(0, earliest - this.#dropped);
    this.#dropped = earliest;
  }

  inFlightPods(): string[] {
    return [...this.#inFlightPods.keys()];
  }

  /** Stage 4. The number of events that are kept. */
  get numInFlightEvents(): number {
    return this.#events.length;
  }
}
