// The parts of client-go's informer (tools/cache) as interfaces. `T` is the kind of object: `Pod`, `Node`, …

/**
 * The type of a change. `Replaced`: the object came from a list, and may or may not have changed.
 * `Sync`: a periodic resync.
 */
export type DeltaType = "Added" | "Updated" | "Deleted" | "Replaced" | "Sync";

/**
 * The tombstone of an object whose deletion the watch missed, and that was absent from a later
 * list. `obj` is its last known state, and may be stale.
 */
export interface DeletedFinalStateUnknown<T> {
  readonly key: string;
  readonly obj: T | undefined;
}

/** One change of one object: what happened, and the object after it. For a deletion, the object's last state or a tombstone. */
export type Delta<T> =
  | { readonly type: "Added" | "Updated" | "Replaced" | "Sync"; readonly object: T }
  | { readonly type: "Deleted"; readonly object: T | DeletedFinalStateUnknown<T> };

/** All changes to one object since it was last processed, oldest first. Never empty. */
export type Deltas<T> = readonly Delta<T>[];

/** Returns an object's key: `namespace/name`, or `name` for a cluster-scoped object. */
export type KeyFunc<T> = (obj: T) => string;

/** Returns the values under which an object is indexed: none, one or several. */
export type IndexFunc<T> = (obj: T) => readonly string[];

/** Index functions by the name of their index. */
export type Indexers<T> = Readonly<Record<string, IndexFunc<T>>>;

/** Lists keys, and looks up objects by key. */
export interface KeyListerGetter<T> {
  /** In no particular order. */
  listKeys(): string[];
  getByKey(key: string): T | undefined;
}

/**
 * The latest known state of every object. The returned objects are shared, so they must not be
 * modified.
 */
export interface Store<T> extends KeyListerGetter<T> {
  add(obj: T): void;
  update(obj: T): void;
  /** Does nothing if there is no such object. */
  delete(obj: T | DeletedFinalStateUnknown<T>): void;
  /** In no particular order. */
  list(): T[];
  /** Returns the object stored under the key of `obj`. */
  get(obj: T): T | undefined;
  /** Replaces the whole contents with `list`. */
  replace(list: readonly T[], resourceVersion: string): void;
}

/** A store with indexes. Each index maps a value computed from the objects to a set of keys. */
export interface Indexer<T> extends Store<T> {
  /** The objects that share a value with `obj` in that index. Throws if there is no such index. */
  index(indexName: string, obj: T): T[];
  /** The objects that have the value in that index. Throws if there is no such index. */
  byIndex(indexName: string, indexedValue: string): T[];
  /** The keys of those objects, sorted. Throws if there is no such index. */
  indexKeys(indexName: string, indexedValue: string): string[];
  /** The values under which that index has at least one object. */
  listIndexFuncValues(indexName: string): string[];
  getIndexers(): Indexers<T>;
  /** Adds indexes, and indexes the objects already in the store. Throws if a name is taken. */
  addIndexers(indexers: Indexers<T>): void;
}

/** The destination of a reflector's updates. In an informer, this is the queue. */
export interface ReflectorStore<T> {
  add(obj: T): void;
  update(obj: T): void;
  delete(obj: T): void;
  /** Called with the complete list of objects as of this version. */
  replace(list: readonly T[], resourceVersion: string): void;
  resync(): void;
}

/**
 * Processes an item taken by `Queue.pop`. `isInInitialList` is true for items from the first list.
 */
export type PopProcessFunc<T> = (deltas: Deltas<T>, isInInitialList: boolean) => void;

/** The queue between the reflector and its consumer. */
export interface Queue<T> extends ReflectorStore<T> {
  /**
   * Waits for an item, removes the oldest, and passes it to `process`. The queue does not change
   * until `process` returns. Resolves to the item, or to undefined once the queue is closed and
   * empty.
   */
  pop(process: PopProcessFunc<T>): Promise<Deltas<T> | undefined>;
  /**
   * True once all items from the first `replace` have been popped. True immediately if an `add`,
   * `update` or `delete` came before that.
   */
  hasSynced(): boolean;
  /** Closes the queue, so that `pop` returns once it is empty. */
  close(): void;
  isClosed(): boolean;
}

/**
 * Receives notifications one at a time. It must not modify the objects. It should return quickly:
 * if it returns a promise, the next notification waits for it.
 */
export interface ResourceEventHandler<T> {
  /**
   * Called for an object that this handler has not seen yet. `isInInitialList` means that it
   * existed when the informer or the handler started.
   */
  onAdd(obj: T, isInInitialList: boolean): void | Promise<void>;
  /**
   * Called with a newer version, which may skip some versions. In a resync, both arguments are the
   * same.
   */
  onUpdate(oldObj: T, newObj: T): void | Promise<void>;
  /** Called when the object is deleted. A tombstone means that the watch missed the deletion. */
  onDelete(obj: T | DeletedFinalStateUnknown<T>): void | Promise<void>;
}

/** A handle for removing a handler that was added. */
export interface ResourceEventHandlerRegistration {
  /** True once the informer has synced and the handler has been called for all initial objects. */
  hasSynced(): boolean;
}

/**
 * A local cache of one kind of object that follows the server, with handlers that are notified of
 * changes.
 */
export interface SharedInformer<T> {
  /**
   * Adds a handler with the informer's default resync period. Throws if the informer has stopped.
   */
  addEventHandler(handler: ResourceEventHandler<T>): ResourceEventHandlerRegistration;
  getIndexer(): Indexer<T>;
  /**
   * Lists and watches until `stop`, and resolves when everything has shut down. Call it only once.
   */
  run(): Promise<void>;
  stop(): void;
  /** True once the store has all objects from the first list. Handlers may lag behind. */
  hasSynced(): boolean;
  /** The latest resource version that the informer has seen, or `""` before the first list. */
  lastSyncResourceVersion(): string;
}

/** An informer whose handlers can request resyncs, and can be added and removed while it runs. */
export interface SharedIndexInformer<T> extends SharedInformer<T> {
  /**
   * Adds a handler that is notified of every object again about every `resyncPeriod` milliseconds,
   * or never if that is 0. A handler added late gets an add for each object in the store. Throws if
   * the informer has stopped.
   */
  addEventHandlerWithResyncPeriod(
    handler: ResourceEventHandler<T>,
    resyncPeriod: number,
  ): ResourceEventHandlerRegistration;
  /**
   * Stops calling the handler after any call in progress returns. Does nothing if it was already
   * removed.
   */
  removeEventHandler(registration: ResourceEventHandlerRegistration): void;
  isStopped(): boolean;
}
