import type { KubernetesObject } from "@reconcile/api";

/**
 * A change in the cache. It holds the object both before and after the change, because a selector
 * must be checked against both.
 */
export interface WatchCacheEvent<T extends KubernetesObject> {
  readonly type: "ADDED" | "MODIFIED" | "DELETED";
  /** The object's storage key, such as `/registry/pods/default/web`. */
  readonly key: string;
  /**
   * The object after the change. For a deletion, its last known state with the version of the
   * deletion.
   */
  readonly object: T;
  readonly prevObject?: T;
  readonly resourceVersion: number;
  /** When the cache received the change, in ms. */
  readonly recordTime: number;
}
