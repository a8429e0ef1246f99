// The API of an etcd v3 store (etcdserverpb/rpc.proto, mvccpb/kv.proto, clientv3) as interfaces. Keys and values are strings, compared as
// JavaScript compares them; for keys such as Kubernetes' ("/registry/pods/default/web") that is the order of their bytes.

/** A key as it was at one revision. */
export interface KeyValue {
  readonly key: string;
  readonly value: string;
  /** The revision at which the key was created. A key that was deleted and put again was created again. */
  readonly createRevision: number;
  /** The revision of the last put of the key. Kubernetes calls it `resourceVersion`. */
  readonly modRevision: number;
  /**
   * The number of puts since the key was created, starting at 1. Revisions count per store, and
   * versions count per key.
   */
  readonly version: number;
  /** The lease that the key is attached to, or 0. */
  readonly lease: number;
}

export interface ResponseHeader {
  /**
   * The store's revision after the request. For a write that changed something, this is the
   * revision of that change.
   */
  readonly revision: number;
}

/**
 * A set of keys. Without `rangeEnd` it is just `key`; with it, all keys in `[key, rangeEnd)`. A
 * `rangeEnd` of `"\0"` means all keys from `key` on. To select a prefix, set `rangeEnd` to the
 * prefix with its last character incremented: `{ key: "/a/", rangeEnd: "/a0" }`.
 */
export interface KeyRange {
  readonly key: string;
  readonly rangeEnd?: string;
}

export interface RangeRequest extends KeyRange {
  /** The maximum number of keys to return. 0 (the default) or less means no limit. */
  readonly limit?: number;
  /** The revision to read at. 0 (the default) or less means the latest. */
  readonly revision?: number;
  /** Returns only `count`, and leaves `kvs` empty. */
  readonly countOnly?: boolean;
}

export interface RangeResponse {
  /** It has the store's current revision, even if an older revision was read. */
  readonly header: ResponseHeader;
  /** Sorted by key. */
  readonly kvs: readonly KeyValue[];
  /** Whether keys were omitted because of `limit`. */
  readonly more: boolean;
  /** The number of keys in the range, regardless of the limit. */
  readonly count: number;
}

export interface PutRequest {
  readonly key: string;
  readonly value: string;
  /** The lease to attach the key to. 0 (the default) detaches it from its current lease. */
  readonly lease?: number;
  /** Requests the key's previous state. */
  readonly prevKv?: boolean;
}

export interface PutResponse {
  readonly header: ResponseHeader;
  /** Set if it was requested and the key existed. */
  readonly prevKv?: KeyValue;
}

export interface DeleteRangeRequest extends KeyRange {
  /** Requests the keys' previous states. */
  readonly prevKv?: boolean;
}

export interface DeleteRangeResponse {
  readonly header: ResponseHeader;
  /** How many keys were deleted. If it is 0, the revision has not changed. */
  readonly deleted: number;
  /** Empty unless they were requested. */
  readonly prevKvs: readonly KeyValue[];
}

export type CompareResult = "=" | "!=" | "<" | ">";

/**
 * A comparison of the field named by `target` with the value given here, for one key or every key
 * in a range. For a key that does not exist, all numbers are 0, and every comparison of its value
 * is false.
 */
export type Compare = KeyRange & { readonly result: CompareResult } & (
    | { readonly target: "value"; readonly value: string }
    | { readonly target: "version"; readonly version: number }
    | { readonly target: "create"; readonly createRevision: number }
    | { readonly target: "mod"; readonly modRevision: number }
    | { readonly target: "lease"; readonly lease: number }
  );

/** One operation in a transaction. Unlike in etcd, transactions cannot be nested. */
export type RequestOp =
  | { readonly requestRange: RangeRequest }
  | { readonly requestPut: PutRequest }
  | { readonly requestDeleteRange: DeleteRangeRequest };

/** The result of a `RequestOp` of the same kind. */
export type ResponseOp =
  | { readonly responseRange: RangeResponse }
  | { readonly responsePut: PutResponse }
  | { readonly responseDeleteRange: DeleteRangeResponse };

/**
 * Runs `success` if every comparison is true, and `failure` otherwise. The whole transaction is
 * atomic.
 */
export interface TxnRequest {
  readonly compare?: readonly Compare[];
  readonly success?: readonly RequestOp[];
  readonly failure?: readonly RequestOp[];
}

export interface TxnResponse {
  readonly header: ResponseHeader;
  /** Whether all comparisons were true. */
  readonly succeeded: boolean;
  /** One for each operation that was carried out, in order. */
  readonly responses: readonly ResponseOp[];
}

/**
 * A key-value store with history. Every method returns synchronously, or throws an {@link
 * EtcdError} and changes nothing.
 */
export interface KV {
  /**
   * Throws ErrEmptyKey, ErrFutureRev for a future revision, or ErrCompacted for a compacted one.
   */
  range(request: RangeRequest): RangeResponse;
  /** Throws ErrEmptyKey; ErrLeaseNotFound if there is no such lease. */
  put(request: PutRequest): PutResponse;
  /** Throws ErrEmptyKey. */
  deleteRange(request: DeleteRangeRequest): DeleteRangeResponse;
  /** Throws what its operations throw; ErrTooManyOps; ErrDuplicateKey if one list puts a key twice, or puts and deletes it. */
  txn(request: TxnRequest): TxnResponse;
  /**
   * Discards the history that is not needed to read `revision` or later. Throws ErrCompacted if the
   * store is already compacted up to this revision or a later one, and ErrFutureRev for a future
   * revision.
   */
  compact(revision: number): void;
}

/** A change of one key. */
export interface EtcdEvent {
  readonly type: "PUT" | "DELETE";
  /**
   * The key's new state. After a DELETE, only `key` and `modRevision` (the revision of the
   * deletion) are set, and the rest is empty or 0.
   */
  readonly kv: KeyValue;
  /**
   * The key's previous state. Set if it was requested, the key existed, and that state is not
   * compacted.
   */
  readonly prevKv?: KeyValue;
}

/** Which changes to watch. An empty `key` is the smallest key there is. */
export interface WatchCreateRequest extends KeyRange {
  /**
   * The first revision to report, in the past or the future. 0 (the default) starts with the next
   * change.
   */
  readonly startRevision?: number;
  /** Asks for `EtcdEvent.prevKv`. */
  readonly prevKv?: boolean;
}

/** Changes, in the order of revisions. All events of one revision are in one response; a response may hold several revisions. */
export interface WatchResponse {
  readonly header: ResponseHeader;
  readonly events: readonly EtcdEvent[];
  /** The watch has ended, and this is its last response. */
  readonly canceled: boolean;
  /**
   * If the watch ended because the next revision it needed was compacted, this is the earliest
   * revision that can be watched. Otherwise it is 0.
   */
  readonly compactRevision: number;
}

/**
 * An open watch: `for await (const response of watch) …`. It ends after a response with `canceled`,
 * or after `cancel()`.
 */
export interface WatchChan extends AsyncIterable<WatchResponse> {
  /**
   * Waits for the next response. Undefined once the watch has ended and all responses have been
   * read.
   */
  next(): Promise<WatchResponse | undefined>;
  /** Ends the watch from the reader's side. */
  cancel(): void;
}

export interface Watcher {
  /**
   * Watches a key or a range. Every change from the start revision on is delivered once, in order
   * and without gaps. A slow reader blocks no one, and catches up later. This never throws: an
   * invalid watch ends with `canceled`.
   */
  watch(request: WatchCreateRequest): WatchChan;
}

/** The result of `timeToLive`. Times are in milliseconds (etcd itself uses seconds). */
export interface LeaseStatus {
  readonly id: number;
  /** The time remaining. */
  readonly ttl: number;
  /** The full TTL, which each keep-alive restores. */
  readonly grantedTTL: number;
  /** The keys attached to it, sorted. */
  readonly keys: readonly string[];
}

/**
 * Manages leases. When a lease ends, the keys attached to it are deleted. Times are in
 * milliseconds.
 */
export interface Lessor {
  /** Grants a lease for `ttl` milliseconds, and returns its id. Throws ErrLeaseExist if `id` is given and taken, ErrLeaseTTLTooLarge. */
  grant(ttl: number, id?: number): number;
  /** Ends a lease now and deletes its keys, with one revision for all of them. Throws ErrLeaseNotFound. */
  revoke(id: number): void;
  /** Renews the lease for its full TTL, starting now. Throws ErrLeaseNotFound. */
  keepAliveOnce(id: number): void;
  /** Throws ErrLeaseNotFound. */
  timeToLive(id: number): LeaseStatus;
  /** All active leases, sorted by id. */
  leases(): readonly number[];
}

/** A whole store. */
export interface Etcd extends KV, Watcher, Lessor {}

export type EtcdErrorName =
  | "ErrEmptyKey"
  | "ErrTooManyOps"
  | "ErrDuplicateKey"
  | "ErrCompacted"
  | "ErrFutureRev"
  | "ErrLeaseNotFound"
  | "ErrLeaseExist"
  | "ErrLeaseTTLTooLarge";

/** An error from the store. Check its `name`; the `message` is the same as etcd's. */
export interface EtcdError extends Error {
  readonly name: EtcdErrorName;
}
