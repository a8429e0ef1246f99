import type { Etcd, KubernetesObject } from "@reconcile/api";

/** By key: the stored text, and the summary that was computed from it. */
type Results = Map<string, { readonly value: string; readonly result: unknown }>;

const identity = (object: KubernetesObject): KubernetesObject => object;

/** Reads etcd's store directly. The drawing and the missions need the truth even when the API server is down or wrong. */
export class Stored {
  #store: Etcd | undefined;
  /** The cached summaries, by the summarizing function and then by path. */
  readonly #results = new WeakMap<object, Map<string, Results>>();

  /** Makes this the store that is read from now on. */
  follow(store: Etcd): Etcd {
    return (this.#store = store);
  }

  get revision(): number {
    return this.#store?.range({ key: "/registry" }).header.revision ?? 0;
  }

  /** @param path below /registry, such as `pods` or `apps/deployments/default` */
  list<T extends KubernetesObject>(path: string): T[] {
    return this.map(path, identity) as T[];
  }

  /**
   * What `summarize` makes of each object. Only the results are kept, which matters with ten thousand pods.
   * @param summarize the same function at each call, because its results are cached
   */
  map<T extends KubernetesObject, R>(path: string, summarize: (object: T) => R): R[] {
    const kvs = this.#readFolder(`/registry/${path}`);
    const byPath = this.#results.get(summarize) ?? new Map<string, Results>();
    const before = byPath.get(path);
    const current: Results = new Map(
      kvs.map(({ key, value }) => {
        const cached = before?.get(key);
        return [
          key,
          cached?.value === value ? cached : { value, result: summarize(JSON.parse(value) as T) },
        ];
      }),
    );
    this.#results.set(summarize, byPath.set(path, current));
    return [...current.values()].map(({ result }) => result as R);
  }

  /** Every object's stored text, by its path below /registry. */
  dump(): Map<string, string> {
    const kvs = this.#readFolder("/registry");
    return new Map(kvs.map(({ key, value }) => [key.slice("/registry/".length), value]));
  }

  get<T extends KubernetesObject>(path: string, name: string): T | undefined {
    return this.list<T>(path).find(({ metadata }) => metadata?.name === name);
  }

  #readFolder(folder: string): { readonly key: string; readonly value: string }[] {
    // "0" is the character after "/", so the range covers every key in the folder.
    const { kvs = [] } = this.#store?.range({ key: `${folder}/`, rangeEnd: `${folder}0` }) ?? {};
    // The store may be a student's, and wrongly list a deleted key's tombstone, which has no value.
    return kvs.filter(({ value }) => Boolean(value));
  }
}
