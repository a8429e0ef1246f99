import type {
  DeletedFinalStateUnknown,
  IndexFunc,
  Indexer,
  Indexers,
  KeyFunc,
} from "@reconcile/api";
import { keyOf } from "./tombstone";

/** One index. It holds the objects themselves, and remembers the values of each key. */
class Index<T> {
  readonly valuesOf: IndexFunc<T>;
  readonly #buckets = new Map<string, Map<string, T>>();
  readonly #filedUnder = new Map<string, readonly string[]>();

  constructor(valuesOf: IndexFunc<T>) {
    this.valuesOf = valuesOf;
  }

  put(key: string, obj: T): void {
    const values = [...this.valuesOf(obj)];
    this.remove(key);
    this.#filedUnder.set(key, values);
    for (const value of values)
      this.#buckets.set(value, (this.#buckets.get(value) ?? new Map<string, T>()).set(key, obj));
  }

  remove(key: string): void {
    for (const value of this.#filedUnder.get(key) ?? []) {
      const bucket = this.#buckets.get(value);
      bucket?.delete(key);
      if (bucket?.size === 0) this.#buckets.delete(value);
    }
    this.#filedUnder.delete(key);
  }

  find(values: readonly string[]): Map<string, T> {
    return new Map(values.flatMap((value) => [...(this.#buckets.get(value) ?? [])]));
  }

  values(): string[] {
    return [...this.#buckets.keys()];
  }
}

export class Cache<T> implements Indexer<T> {
  readonly #objects = new Map<string, T>();
  readonly #byName = new Map<string, Index<T>>();
  readonly #key: KeyFunc<T>;

  constructor(keyFunc: KeyFunc<T>, indexers: Indexers<T> = {}) {
    this.#key = keyFunc;
    this.addIndexers(indexers);
  }

  add(obj: T): void {
    const key = this.#key(obj);
    this.#objects.set(key, obj);
    for (const index of this.#byName.values()) index.put(key, obj);
  }

  update(obj: T): void {
    this.add(obj);
  }

  delete(obj: T | DeletedFinalStateUnknown<T>): void {
    this.#remove(keyOf(this.#key, obj));
  }

  list(): T[] {
    return [...this.#objects.values()];
  }

  listKeys(): string[] {
    return [...this.#objects.keys()];
  }

  get(obj: T): T | undefined {
    return this.getByKey(this.#key(obj));
  }

  getByKey(key: string): T | undefined {
    return this.#objects.get(key);
  }

  replace(list: readonly T[], _resourceVersion: string): void {
    for (const key of this.listKeys()) this.#remove(key);
    for (const obj of list) this.add(obj);
  }

  index(indexName: string, obj: T): T[] {
    const index = this.#named(indexName);
    return [...index.find(index.valuesOf(obj)).values()];
  }

  byIndex(indexName: string, indexedValue: string): T[] {
    return [...this.#named(indexName).find([indexedValue]).values()];
  }

  indexKeys(indexName: string, indexedValue: string): string[] {
    return [...this.#named(indexName).find([indexedValue]).keys()].sort();
  }

  listIndexFuncValues(indexName: string): string[] {
    return this.#byName.get(indexName)?.values() ?? [];
  }

  getIndexers(): Indexers<T> {
    return Object.fromEntries([...this.#byName].map(([name, index]) => [name, index.valuesOf]));
  }

  addIndexers(indexers: Indexers<T>): void {
    const taken = Object.keys(indexers).filter((name) => this.#byName.has(name));
    if (taken.length > 0) throw new Error(`indexer conflict: ${taken.join(", ")}`);
    for (const [name, valuesOf] of Object.entries(indexers)) {
      const index = new Index(valuesOf);
      for (const [key, obj] of this.#objects) index.put(key, obj);
      this.#byName.set(name, index);
    }
  }

  #remove(key: string): void {
    this.#objects.delete(key);
    for (const index of this.#byName.values()) index.remove(key);
  }

  #named(name: string): Index<T> {
    const index = this.#byName.get(name);
    if (index === undefined) throw new Error(`index with name ${name} does not exist`);
    return index;
  }
}
