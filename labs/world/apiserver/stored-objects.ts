import type { KubernetesObject } from "@reconcile/api";
import type { ObjectStore } from "@/labs/world/apiserver/object-store";
import { prefixOf } from "@/labs/world/apiserver/strategy";

/** What is stored, read only once as long as it does not change. */
export class StoredObjects {
  readonly #store: ObjectStore;
  #revision = 0;
  readonly #read = new Map<string, readonly KubernetesObject[]>();

  constructor(store: ObjectStore) {
    this.#store = store;
  }

  /** In the order of names. Not to be changed. */
  of<T extends KubernetesObject>(resource: string, group = ""): readonly T[] {
    if (this.#revision !== this.#store.revision) this.#read.clear();
    this.#revision = this.#store.revision;
    let objects = this.#read.get(resource);
    if (objects === undefined) {
      const stored = this.#store.range(prefixOf({ group, resource }));
      objects = stored.map(({ value }) => JSON.parse(value) as KubernetesObject);
      this.#read.set(resource, objects);
    }
    return objects as readonly T[];
  }
}
