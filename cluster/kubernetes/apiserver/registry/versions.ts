import type { KubernetesObject, Storage, WatchEvent } from "@reconcile/api";
import { apiVersionOf, prefixOf, type WithSpec } from "@/labs/world/apiserver/strategy";
import { defineKind, type KindOptions, type ServedKind } from "./kind";

interface VersionOptions<T extends KubernetesObject, Stored> extends KindOptions<T> {
  toStored(object: T): Stored;
  fromStored(stored: Stored): T;
}

/**
 * Serves the objects of a kind in a second version or group. They are stored, validated and printed in the
 * form of the first, and `selectableFields` are read from that form too.
 */
export function defineVersion<T extends KubernetesObject, Stored extends KubernetesObject>(
  stored: ServedKind,
  { toStored, fromStored, ...options }: VersionOptions<T, Stored>,
): ServedKind {
  const { strategy } = stored;
  const down = (object: WithSpec): WithSpec => ({
    ...toStored(object as T),
    apiVersion: apiVersionOf(strategy),
  });
  const up = (object: WithSpec): WithSpec => ({
    ...fromStored(object as Stored),
    apiVersion: apiVersionOf(own.strategy),
  });

  const withDefaults = (object: WithSpec): WithSpec => {
    const converted = down(object);
    strategy.applyDefaults?.(converted);
    return converted;
  };

  const own: ServedKind = defineKind<T>({
    watchCache: false,
    validate: (object) => strategy.validate?.(withDefaults(object)) ?? [],
    ...options,
  });
  const key = (path: string) =>
    path.replace(prefixOf(own.strategy.resource), prefixOf(strategy.resource));

  const decorateStorage = (storage: Storage<WithSpec>): Storage<WithSpec> => ({
    create: async (path, object) => up(await storage.create(key(path), withDefaults(object))),
    get: async (path, options) => up(await storage.get(key(path), options)),
    delete: async (path, options) => up(await storage.delete(key(path), options)),
    guaranteedUpdate: async (path, update, options) =>
      up(
        await storage.guaranteedUpdate(
          key(path),
          async (current) => withDefaults(await update(up(current))),
          options,
        ),
      ),
    async getList(path, options) {
      const list = await storage.getList(key(path), options);
      return { ...list, items: list.items.map(up) };
    },
    async watch(path, options) {
      const watch = await storage.watch(key(path), options);
      return {
        stop: () => watch.stop(),
        async next() {
          const event = await watch.next();
          if (event === undefined || event.type === "ERROR") return event;
          return { ...event, object: up(event.object) } as WatchEvent<WithSpec>;
        },
      };
    },
  });

  const columns = stored.columns.map((column) => ({
    ...column,
    cell: (object: KubernetesObject, now: number) => column.cell(down(object), now),
  }));

  return { ...own, decorateStorage, columns };
}
