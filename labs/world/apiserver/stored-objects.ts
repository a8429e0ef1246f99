import type { KubernetesObject } from "@reconcile/api";
import type { ObjectStore } from "./object-store";
import { prefixOf } from "./strategy";

/** A read-only view of a store that parses each version of an object only once. */
export class StoredObjects {
  readonly #store: ObjectStore;

  constructor(store: ObjectStore) {
    this.#store = store;
  }

  /** A resource's objects, sorted by namespace and name. They are shared: do not change them. */
  of<T extends KubernetesObject>(resource: string, group = ""): readonly T[] {
    return this.#store.objects(prefixOf({ group, resource })) as readonly T[];
  }
}
