import type { DeletedFinalStateUnknown, Indexer, Indexers, KeyFunc } from "@reconcile/api";
import { keyOf } from "./tombstone";

/**
 * The informer's store, which holds the latest known state of every object. Objects can be looked
 * up by key or by index value. Hover over a method (or Indexer) to see what it must do.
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

  /** Returns an object's key. For tombstones, use `keyOf(this.#keyFunc, obj)`. */
  readonly #keyFunc: KeyFunc<T>;

  constructor(keyFunc: KeyFunc<T>, indexers: Indexers<T> = {}) {
    this.#keyFunc = keyFunc;
    this.indexers = indexers;
  }

  add(obj: T): void {
    this.update(obj);
  }

  /** Stage 13. Records the latest state of an object. */
  update(obj: T): void {
    throw new Error("not written yet: Cache.update");
  }

  /** Stage 13. Removes the object, if it is stored. */
  delete(obj: T | DeletedFinalStateUnknown<T>): void {
    throw new Error("not written yet: Cache.delete");
  }

  list(): T[] {
    return [...this.items.values()];
  }

  listKeys(): string[] {
    return [...this.items.keys()];
  }

  get(obj: T): T | undefined {
    return this.getByKey(this.#keyFunc(obj));
  }

  getByKey(key: string): T | undefined {
    return this.items.get(key);
  }

  /** Stage 16. Keeps only the listed objects. */
  replace(list: readonly T[], _resourceVersion: string): void {
    throw new Error("not written yet: Cache.replace");
  }

  /** Stage 16. Finds the objects that share an index value with `obj`. */
  index(indexName: string, obj: T): T[] {
    throw new Error("not written yet: Cache.index");
  }

  /** Stage 16. Finds the objects with this index value. */
  byIndex(indexName: string, indexedValue: string): T[] {
    throw new Error("not written yet: Cache.byIndex");
  }

  /** Stage 16. Finds the keys with this index value, sorted. */
  indexKeys(indexName: string, indexedValue: string): string[] {
    throw new Error("not written yet: Cache.indexKeys");
  }

  /** Stage 16. Returns the index values that are in use. */
  listIndexFuncValues(indexName: string): string[] {
    throw new Error("not written yet: Cache.listIndexFuncValues");
  }

  getIndexers(): Indexers<T> {
    return this.indexers;
  }

  /** Stage 16. Adds indexes, and fills them with the stored objects. */
  addIndexers(indexers: Indexers<T>): void {
    throw new Error("not written yet: Cache.addIndexers");
  }
}
