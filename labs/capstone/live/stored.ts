import type { Etcd, KubernetesObject } from "@reconcile/api";

/** Reads etcd's store directly. The drawing and the missions need the truth even when the API server is down or wrong. */
export class Stored {
  #store: Etcd | undefined;
  readonly #parsed = new Map<
    string,
    Map<string, { readonly value: string; readonly object: KubernetesObject }>
  >();

  /** From now on, this store is the truth. */
  follow(store: Etcd): Etcd {
    return (this.#store = store);
  }

  /** @param path below /registry, such as `pods` or `apps/deployments/default` */
  list<T extends KubernetesObject>(path: string): T[] {
    const { kvs = [] } =
      this.#store?.range({ key: `/registry/${path}/`, rangeEnd: `/registry/${path}0` }) ?? {};
    const before = this.#parsed.get(path);
    const now = new Map(
      kvs.map(({ key, value }) => {
        const known = before?.get(key);
        return [
          key,
          known?.value === value ? known : { value, object: JSON.parse(value) as KubernetesObject },
        ];
      }),
    );
    this.#parsed.set(path, now);
    return [...now.values()].map(({ object }) => object as T);
  }

  get<T extends KubernetesObject>(path: string, name: string): T | undefined {
    return this.list<T>(path).find(({ metadata }) => metadata?.name === name);
  }
}
