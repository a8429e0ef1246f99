import type { Clock, QueuedPodInfo } from "@reconcile/api";
import { KeyedHeap } from "./keyed_heap";
import { podKey, rejectorPlugins } from "./queued_pod";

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

/**
 * Stage 2. Failed pods that must wait before their next attempt. Keep pods that failed with an
 * error separate, because they must not be popped early.
 */
export class BackoffQueue {
  readonly #config: BackoffConfig;

  constructor(config: BackoffConfig) {
    this.#config = config;
  }

  /** Whether the pod is still backing off. */
  isPodBackingOff(info: QueuedPodInfo): boolean {
    throw new Error("not written yet: BackoffQueue.isPodBackingOff");
  }

  add(info: QueuedPodInfo): void {
    throw new Error("not written yet: BackoffQueue.add");
  }

  /** Removes and returns all pods whose backoff is over. */
  popAllBackoffCompleted(): QueuedPodInfo[] {
    return [];
  }

  /**
   * Removes and returns the pod whose backoff ends first, even if it isn't over yet. Never returns
   * a pod that failed with an error.
   */
  popBackoff(): QueuedPodInfo | undefined {
    return undefined;
  }

  /** How many pods `popBackoff` could return. */
  get lenBackoff(): number {
    return 0;
  }

  get(key: string): QueuedPodInfo | undefined {
    return undefined;
  }

  /** Removes and returns a pod; undefined if it is not here. */
  delete(key: string): QueuedPodInfo | undefined {
    return undefined;
  }

  list(): QueuedPodInfo[] {
    return [];
  }
}
