// How an API server keeps objects: k8s.io/apiserver/pkg/storage as interfaces.
import type {
  RangeRequest,
  RangeResponse,
  TxnRequest,
  TxnResponse,
  WatchChan,
  WatchCreateRequest,
} from "./etcd";
import type { KubernetesObject, List } from "./kubernetes/meta";
import type { ListOptions, Preconditions } from "./kubernetes/options";
import type { Watch } from "./machinery";

/**
 * The part of a remote etcd's API that an API server uses. Calls reject with an `EtcdError` or a
 * connection error.
 */
export interface EtcdConnection {
  range(request: RangeRequest): Promise<RangeResponse>;
  txn(request: TxnRequest): Promise<TxnResponse>;
  /** A watch whose connection fails ends with `canceled` and a `compactRevision` of 0. */
  watch(request: WatchCreateRequest): WatchChan;
}

/**
 * Options for reading one object. A version of `""` or none requests the latest, `"0"` accepts any
 * version, and any other value requests that version or newer.
 */
export interface StorageGetOptions {
  readonly resourceVersion?: string;
}

/** Preconditions on the stored object. If they are not met, the call rejects with a conflict. */
export interface StorageUpdateOptions {
  readonly preconditions?: Preconditions;
}

/**
 * Computes an object's next version from the current one. After a concurrent write, it is called
 * again with the latest stored object. Throw a `StatusError` to abandon the change.
 */
export type UpdateFunc<T> = (current: T) => T | Promise<T>;

/**
 * Stores the objects of one resource under keys such as `/registry/pods/default/web`. An object's
 * `resourceVersion` is the revision of its last change, and a list's is the revision of its
 * snapshot. Errors are `StatusError`s.
 */
export interface Storage<T extends KubernetesObject> {
  /**
   * Rejects with AlreadyExists if the key is taken. The object's `resourceVersion` must not be set.
   * The returned object has it.
   */
  create(key: string, object: T): Promise<T>;
  /** Rejects with NotFound. */
  get(key: string, options?: StorageGetOptions): Promise<T>;
  /**
   * Lists the objects that match the options under a key prefix that ends in a slash, sorted by
   * key. Rejects with Expired, or with Timeout if the requested version is in the future and is not
   * reached in time.
   */
  getList(prefix: string, options: ListOptions): Promise<List<T>>;
  /**
   * Watches all changes under the prefix after `resourceVersion`. Without one, or with `"0"`, it
   * starts with an ADDED event for each existing object. Rejects with Expired.
   */
  watch(prefix: string, options: ListOptions): Promise<Watch<T>>;
  /**
   * Reads, modifies and writes the object, retrying if it changed in between. Rejects with
   * NotFound, Conflict, or the error that `update` throws.
   */
  guaranteedUpdate(key: string, update: UpdateFunc<T>, options?: StorageUpdateOptions): Promise<T>;
  /** Returns what was deleted, with the revision of the deletion as its `resourceVersion`. Rejects with NotFound or Conflict. */
  delete(key: string, options?: StorageUpdateOptions): Promise<T>;
}
