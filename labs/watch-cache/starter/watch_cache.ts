import { newResourceExpired } from "@reconcile/api";
import type { Clock, KubernetesObject } from "@reconcile/api";
import { CyclicBuffer, type CapacityBounds } from "./cyclic_buffer";
import { tooLargeResourceVersion, versionOf } from "./etcd3_storage";
import type { WatchCacheEvent } from "./watch_cache_event";

/** How long a request waits for the cache to reach its version, in ms. */
export const blockTimeout = 3_000;

export interface WatchCacheConfig<T extends KubernetesObject> extends CapacityBounds {
  readonly clock: Clock;
  /** Returns an object's storage key. */
  readonly keyFunc: (object: T) => string;
}

/**
 * Stage 2. Holds the current state of all objects of one resource, and the recent events that led
 * to it.
 */
export class WatchCache<T extends KubernetesObject> {
  /** The version that the cache has reached. */
  resourceVersion = 0;
  // Keep these fields' names so that the trace viewer can show them.
  protected readonly buffer: CyclicBuffer<T>;
  protected readonly store = new Map<string, T>();
  readonly #config: WatchCacheConfig<T>;

  constructor(config: WatchCacheConfig<T>) {
    this.#config = config;
    this.buffer = new CyclicBuffer<T>(config);
  }

  /** Replaces the cache's contents with the result of a list. */
  replace(objects: readonly T[], resourceVersion: number): void {
    throw new Error("not written yet: WatchCache.replace");
  }

  /** Applies a change, and returns an event that includes the object's previous state. */
  processEvent(type: WatchCacheEvent<T>["type"], object: T): WatchCacheEvent<T> {
    throw new Error("not written yet: WatchCache.processEvent");
  }

  /** Advances the cache's version without changing any object. */
  updateResourceVersion(resourceVersion: number): void {
    throw new Error("not written yet: WatchCache.updateResourceVersion");
  }

  get(key: string): T | undefined {
    return this.store.get(key);
  }

  /** Returns the objects whose keys have the prefix, sorted by key. */
  list(prefix: string): T[] {
    throw new Error("not written yet: WatchCache.list");
  }

  /** Returns all events after a version. Throws Expired if some are no longer in the window. */
  getAllEventsSince(resourceVersion: number): WatchCacheEvent<T>[] {
    throw new Error("not written yet: WatchCache.getAllEventsSince");
  }

  /** Resolves as soon as the cache has reached a version. Rejects if that takes longer than `blockTimeout`. */
  async waitUntilFresh(resourceVersion: number): Promise<void> {
    throw new Error("not written yet: WatchCache.waitUntilFresh");
  }
}
