import type { KubernetesObject } from "@reconcile/api";
import type { WatchCacheEvent } from "./watch_cache_event";

/** How long events should be kept, in ms. Slightly longer than the bookmark interval. */
export const eventFreshDuration = 75_000;

export interface CapacityBounds {
  readonly lowerBoundCapacity?: number;
  readonly upperBoundCapacity?: number;
}

/**
 * Stage 1. A sliding window of recent events, covering the positions `[startIndex, endIndex)`.
 * Positions only increase. The event at position `i` is stored at index `i % capacity`.
 */
export class CyclicBuffer<T extends KubernetesObject> {
  // Keep these fields' names so that the trace viewer can show them.
  protected cache: (WatchCacheEvent<T> | undefined)[];
  protected startIndex = 0;
  protected endIndex = 0;
  readonly #lowerBoundCapacity: number;
  readonly #upperBoundCapacity: number;

  constructor({ lowerBoundCapacity = 100, upperBoundCapacity = 100 * 1024 }: CapacityBounds = {}) {
    this.#lowerBoundCapacity = lowerBoundCapacity;
    this.#upperBoundCapacity = upperBoundCapacity;
    this.cache = new Array<undefined>(lowerBoundCapacity).fill(undefined);
  }

  get capacity(): number {
    return this.cache.length;
  }

  get size(): number {
    return this.endIndex - this.startIndex;
  }

  /** The oldest event, or undefined if the window is empty. */
  get oldest(): WatchCacheEvent<T> | undefined {
    throw new Error("not written yet: CyclicBuffer.oldest");
  }

  /** Appends an event, making room first if necessary. Returns whether any event was dropped. */
  push(event: WatchCacheEvent<T>): boolean {
    throw new Error("not written yet: CyclicBuffer.push");
  }

  /** Returns the events newer than the given version, oldest first. */
  since(resourceVersion: number): WatchCacheEvent<T>[] {
    throw new Error("not written yet: CyclicBuffer.since");
  }

  /** Removes all events. */
  clear(): void {
    throw new Error("not written yet: CyclicBuffer.clear");
  }
}
