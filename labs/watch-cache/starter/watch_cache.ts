import { newResourceExpired } from "@reconcile/api";
import type { Clock, KubernetesObject } from "@reconcile/api";
import { CyclicBuffer, type CapacityBounds } from "./cyclic_buffer";
import { tooLargeResourceVersion, versionOf } from "./etcd3_storage";
import type { WatchCacheEvent } from "./watch_cache_event";

/** How long a request waits for the cache to reach its version, in ms. */
export const blockTimeout = 3_000;

export interface WatchCacheConfig<T extends KubernetesObject> extends CapacityBounds {
  readonly clock: Clock;
  /** The key under which an object is stored. */
  readonly keyFunc: (object: T) => string;
}

/** Stage 2. All objects of a resource at one version, and the latest events before it. */
export class WatchCache<T extends KubernetesObject> {
  /** The version that the cache has reached. */
  resourceVersion = 0;
  // The trace shows these fields if they keep their names.
  protected readonly buffer: CyclicBuffer<T>;
  protected readonly store = new Map<string, T>();
  readonly #config: WatchCacheConfig<T>;

  constructor(config: WatchCacheConfig<T>) {
    this.#config = config;
    this.buffer = new CyclicBuffer<T>(config);
  }

  /** Replaces everything with the objects from a list. */
  replace(objects: readonly T[], resourceVersion: number): void {
    throw new Error("not written yet: WatchCache.replace");
  }

  /** Applies a change, and returns it together with the object before the change. */
  processEvent(type: WatchCacheEvent<T>["type"], object: T): WatchCacheEvent<T> {
    throw new Error("not written yet: WatchCache.processEvent");
  }

  /** The cache has reached this version without a change to this resource. */
  updateResourceVersion(resourceVersion: number): void {
    throw new Error("not written yet: WatchCache.updateResourceVersion");
  }

  get(key: string): T | undefined {
    return this.store.get(key);
  }

  /** All objects whose keys begin with the prefix, sorted by key. */
  list(prefix: string): T[] {
    throw new Error("not written yet: WatchCache.list");
  }

  /** All events after a version. Throws Expired if some of them are missing. */
  getAllEventsSince(resourceVersion: number): WatchCacheEvent<T>[] {
    throw new Error("not written yet: WatchCache.getAllEventsSince");
  }

  /** Resolves as soon as the cache has reached a version. Rejects if that takes longer than `blockTimeout`. */
  async waitUntilFresh(resourceVersion: number): Promise<void> {
    throw new Error("not written yet: WatchCache.waitUntilFresh");
  }
}
