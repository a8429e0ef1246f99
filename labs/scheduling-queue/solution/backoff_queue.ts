import type { Clock, QueuedPodInfo } from "@reconcile/api";
import { KeyedHeap } from "./keyed_heap";
import { podKey, rejectorPlugins } from "./queued_pod";

/**
 * The end of a backoff is rounded down to a multiple of this many ms. Pods whose backoff ends in
 * the same window are then ordered by priority.
 */
const orderingWindow = 1000;

export interface BackoffConfig {
  readonly clock: Clock;
  /** The order of the active queue. */
  readonly less: (a: QueuedPodInfo, b: QueuedPodInfo) => boolean;
  /** In milliseconds. */
  readonly initial: number;
  /** In milliseconds. */
  readonly max: number;
}

/**
 * Returns the backoff after `count` failures in a row, in ms. It is 0 without failures, and
 * otherwise starts at `initial` and doubles up to `max`.
 */
export function backoffDuration(count: number, initial: number, max: number): number {
  return count === 0 ? 0 : Math.min(initial * 2 ** (count - 1), max);
}

/**
 * Holds failed pods until their backoff ends (backend/queue/backoff_queue.go). Pods that failed
 * with an error have a separate heap, because they must not be popped early.
 */
export class BackoffQueue {
  readonly #config: BackoffConfig;
  readonly #refused: KeyedHeap<QueuedPodInfo>;
  readonly #failed: KeyedHeap<QueuedPodInfo>;

  constructor(config: BackoffConfig) {
    this.#config = config;
    const keyOf = ({ podInfo }: QueuedPodInfo) => podKey(podInfo.pod);
    const earlier = (a: QueuedPodInfo, b: QueuedPodInfo) =>
      this.backoffTime(a) - this.backoffTime(b);
    this.#refused = new KeyedHeap(
      keyOf,
      (a, b) => earlier(a, b) < 0 || (earlier(a, b) === 0 && config.less(a, b)),
    );
    this.#failed = new KeyedHeap(keyOf, (a, b) => earlier(a, b) < 0);
  }

  /**
   * Returns the start of the window in which the pod's backoff ends, or 0 if it has no backoff. The
   * result is cached in `info` until the pod's next attempt.
   */
  backoffTime(info: QueuedPodInfo): number {
    const count =
      info.consecutiveErrorsCount > 0 ? info.consecutiveErrorsCount : info.unschedulableCount;
    if (count === 0) return 0;
    info.backoffExpiration ??= windowOf(
      info.timestamp + backoffDuration(count, this.#config.initial, this.#config.max),
    );
    return info.backoffExpiration;
  }

  /** A pod is backing off until its window is over. */
  isPodBackingOff(info: QueuedPodInfo): boolean {
    return (
      this.backoffTime(info) > 0 && this.backoffTime(info) >= windowOf(this.#config.clock.now())
    );
  }

  add(info: QueuedPodInfo): void {
    (rejectorPlugins(info).size === 0 ? this.#failed : this.#refused).addOrUpdate(info);
  }

  /** Takes out all pods whose backoff is over. */
  popAllBackoffCompleted(): QueuedPodInfo[] {
    const completed: QueuedPodInfo[] = [];
    for (const heap of [this.#refused, this.#failed]) {
      for (
        let first = heap.peek();
        first !== undefined && !this.isPodBackingOff(first);
        first = heap.peek()
      ) {
        heap.pop();
        completed.push(first);
      }
    }
    return completed;
  }

  /**
   * Pops the pod whose backoff ends first, even if it has not ended yet. Pods that failed with an
   * error are never popped this way.
   */
  popBackoff(): QueuedPodInfo | undefined {
    return this.#refused.pop();
  }

  /** The number of pods that `popBackoff` can return. */
  get lenBackoff(): number {
    return this.#refused.size;
  }

  get(key: string): QueuedPodInfo | undefined {
    return this.#refused.get(key) ?? this.#failed.get(key);
  }

  /** Removes and returns a pod. Returns undefined if it is not in this queue. */
  delete(key: string): QueuedPodInfo | undefined {
    return this.#refused.delete(key) ?? this.#failed.delete(key);
  }

  list(): QueuedPodInfo[] {
    return [...this.#refused.list(), ...this.#failed.list()];
  }
}

function windowOf(time: number): number {
  return Math.floor(time / orderingWindow) * orderingWindow;
}
