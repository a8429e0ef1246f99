import type { DeletedFinalStateUnknown, Indexer, Indexers, KeyFunc } from "@reconcile/api";
import { keyOf } from "./tombstone";

/**
 * Stage 1. The informer's store, which holds the latest known state of every object. Objects can be
 * looked up by key or by index value. Hover over a method (or Indexer) to see what it must do.
 */
export class Cache<T> implements Indexer<T> {
  // These fields match client-go's. You can change them, but the trace viewer can show them only if
  // they keep these names.

  /** All objects, by key. */
  protected readonly items = new Map<string, T>();
  /** For each index name, a map from each value to the keys of the objects that have it. */
  protected readonly indices = new Map<string, Map<string, Set<string>>>();
  /** The index functions, by index name. */
  protected indexers: Indexers<T>;

  /** Returns an object's key. For tombstones, use `keyOf(this.keyFunc, obj)`. */
  protected readonly keyFunc: KeyFunc<T>;

  constructor(keyFunc: KeyFunc<T>, indexers: Indexers<T> = {}) {
    this.keyFunc = keyFunc;
    this.indexers = indexers;
  }

  add(obj: T): void {
    throw new Error("not written yet: Cache.add");
  }

  update(obj: T): void {
    throw new Error("not written yet: Cache.update");
  }

  delete(obj: T | DeletedFinalStateUnknown<T>): void {
    throw new Error("not written yet: Cache.delete");
  }

  list(): T[] {
    throw new Error("not written yet: Cache.list");
  }

  listKeys(): string[] {
    throw new Error("not written yet: Cache.listKeys");
  }

  get(obj: T): T | undefined {
    throw new Error("not written yet: Cache.get");
  }

  getByKey(key: string): T | undefined {
    throw new Error("not written yet: Cache.getByKey");
  }

  replace(list: readonly T[], resourceVersion: string): void {
    throw new Error("not written yet: Cache.replace");
  }

  index(indexName: string, obj: T): T[] {
    throw new Error("not written yet: Cache.index");
  }

  byIndex(indexName: string, indexedValue: string): T[] {
    throw new Error("not written yet: Cache.byIndex");
  }

  indexKeys(indexName: string, indexedValue: string): string[] {
    throw new Error("not written yet: Cache.indexKeys");
  }

  listIndexFuncValues(indexName: string): string[] {
    throw new Error("not written yet: Cache.listIndexFuncValues");
  }

  getIndexers(): Indexers<T> {
    return this.indexers;
  }

  addIndexers(indexers: Indexers<T>): void {
    throw new Error("not written yet: Cache.addIndexers");
  }
}
