import type { KubernetesObject } from "@reconcile/api";
import type { ObjectStore, Stored } from "./object-store";
import { prefixOf } from "./strategy";

/** A read-only view of a store that parses each version of an object only once. */
export class StoredObjects {
  readonly #store: ObjectStore;
  readonly #parsed = new WeakMap<Stored, KubernetesObject>();
  /** The lists that were asked for at {@link #revision}, by prefix. */
  readonly #lists = new Map<string, readonly KubernetesObject[]>();
  #revision = 0;

  constructor(store: ObjectStore) {
    this.#store = store;
  }

  /** A resource's objects, sorted by namespace and name. They are shared: do not change them. */
  of<T extends KubernetesObject>(resource: string, group = ""): readonly T[] {
    const { revision } = this.#store;
    if (this.#revision !== revision) this.#lists.clear();
    this.#revision = revision;
    const prefix = prefixOf({ group, resource });
    let objects = this.#lists.get(prefix);
    if (objects === undefined) {
      objects = this.#store.range(prefix).map(this.#parse);
      this.#lists.set(prefix, objects);
    }
    return objects as readonly T[];
  }

  readonly #parse = (stored: Stored): KubernetesObject => {
    let object = this.#parsed.get(stored);
    if (object === undefined) {
      object = JSON.parse(stored.value) as KubernetesObject;
      this.#parsed.set(stored, object);
    }
    return object;
  };
}
