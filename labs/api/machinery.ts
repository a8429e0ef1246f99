// What stands between a client and those who use it (apimachinery watch.Interface, client-go tools/cache ListerWatcher).
import type { KubernetesObject, List, WatchEvent } from "./kubernetes/meta";
import type { ListOptions } from "./kubernetes/options";

/** A stream of changes. It supports only one reader. */
export interface Watch<T> {
  /** The next event, in order. Undefined once the stream has ended for any reason. */
  next(): Promise<WatchEvent<T> | undefined>;
  /** Ends the stream, so that `next` resolves to undefined. Safe to call more than once. */
  stop(): void;
}

/**
 * Lists the objects of one resource, and watches for later changes. Server errors reject with a
 * `StatusError`.
 */
export interface ListerWatcher<T extends KubernetesObject> {
  list(options: ListOptions): Promise<List<T>>;
  watch(options: ListOptions): Promise<Watch<T>>;
}
