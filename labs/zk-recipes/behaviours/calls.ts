import type { ZooKeeper } from "@reconcile/api";

/** The same client, with some of its calls replaced. */
export function withCalls(zk: ZooKeeper, calls: Partial<ZooKeeper>): ZooKeeper {
  return new Proxy(zk, {
    get(target, name) {
      const own: unknown = calls[name as keyof ZooKeeper] ?? target[name as keyof ZooKeeper];
      return typeof own === "function" ? (own.bind(target) as unknown) : own;
    },
  });
}

/** The same client, but it lists the newest child first. ZooKeeper promises no order. */
export function newestFirst(zk: ZooKeeper): ZooKeeper {
  return withCalls(zk, {
    getChildren: async (path, watcher) => [...(await zk.getChildren(path, watcher))].reverse(),
  });
}

/** The same client, but `action` happens once, just before it first reads a single znode. */
export function beforeFirstRead(zk: ZooKeeper, action: () => unknown): ZooKeeper {
  let done: unknown;
  const once = () => (done ??= Promise.resolve(action()));
  return withCalls(zk, {
    async exists(path, watcher) {
      await once();
      return zk.exists(path, watcher);
    },
    async getData(path, watcher) {
      await once();
      return zk.getData(path, watcher);
    },
  });
}
