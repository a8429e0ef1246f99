import type { Clock, QueuedPodInfo } from "@reconcile/api";
import { KeyedHeap } from "./keyed_heap";
import { podKey, rejectorPlugins } from "./queued_pod";

/** The end of a backoff is rounded down to a multiple of this many ms. Within one such window, priority decides. */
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

/** Stage 2. Returns how long a pod must wait after `count` consecutive failures, in ms. */
export function backoffDuration(count: number, initial: number, max: number): number {
  throw new Error("not written yet: backoffDuration");
}

/** Failed pods that wait for their next attempt. Those that failed with an error are kept apart, and never popped early. */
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

  /** Returns the start of the window in which the pod's backoff ends, or 0 if it has none. The result is cached in `backoffExpiration`. */
  backoffTime(info: QueuedPodInfo): number {
    const count =
      info.consecutiveErrorsCount > 0 ? info.consecutiveErrorsCount : info.unschedulableCount;
    if (count === 0) return 0;
    info.backoffExpiration ??= windowOf(
      info.timestamp + backoffDuration(count, this.#config.initial, this.#config.max),
    );
    return info.backoffExpiration;
  }

  /** Whether the pod is still backing off. */
  isPodBackingOff(info: QueuedPodInfo): boolean {
    return (
      this.backoffTime(info) > 0 && this.backoffTime(info) >= windowOf(this.#config.clock.now())
    );
  }

  add(info: QueuedPodInfo): void {
    (rejectorPlugins(info).size === 0 ? this.#failed : this.#refused).addOrUpdate(info);
  }

  /** Removes and returns all pods whose backoff is over. */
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
   * Removes and returns the pod whose backoff ends first, even if it isn't over yet. Never returns
   * a pod that failed with an error.
   */
  popBackoff(): QueuedPodInfo | undefined {
    return this.#refused.pop();
  }

  /** How many pods `popBackoff` could return. */
  get lenBackoff(): number {
    return this.#refused.size;
  }

  get(key: string): QueuedPodInfo | undefined {
    return this.#refused.get(key) ?? this.#failed.get(key);
  }

  /** Removes and returns a pod; undefined if it is not here. */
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
