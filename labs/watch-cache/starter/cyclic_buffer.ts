import type { KubernetesObject } from "@reconcile/api";
import type { WatchCacheEvent } from "./watch_cache_event";

/** How long events should be kept, in ms: a little longer than the time between two bookmarks. */
export const eventFreshDuration = 75_000;

export interface CapacityBounds {
  readonly lowerBoundCapacity?: number;
  readonly upperBoundCapacity?: number;
}

/**
 * Stage 1. The sliding window of the latest events. Positions only ever grow;
 * the event at position `i` is stored at `i % capacity`. The window contains
 * the positions `[startIndex, endIndex)`.
 */
export class CyclicBuffer<T extends KubernetesObject> {
  // The trace shows these fields if they keep their names.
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

  /** The event that will be dropped next; undefined if there is none. */
  get oldest(): WatchCacheEvent<T> | undefined {
    throw new Error("not written yet: CyclicBuffer.oldest");
  }

  /** Appends the newest event, and makes room first if necessary. Returns whether an event was dropped. */
  push(event: WatchCacheEvent<T>): boolean {
    throw new Error("not written yet: CyclicBuffer.push");
  }

  /** All events in the window that are newer than a version, oldest first. */
  since(resourceVersion: number): WatchCacheEvent<T>[] {
    throw new Error("not written yet: CyclicBuffer.since");
  }

  /** Removes all events. */
  clear(): void {
    throw new Error("not written yet: CyclicBuffer.clear");
  }
}
