import type { Builder } from "./student";
import { listener, treeOf } from "./tree";

export function persistentTests(lab: Builder): void {
  lab.test(
    "persistent.stays",
    { en: "A persistent watch reports every change", zh: "持久 watch 报告每一次变化" },
    (t) => {
      const tree = treeOf(t);
      const { heard, hear } = listener();
      tree.addWatch("/app", hear, "PERSISTENT");
      tree.create("/app", "");
      tree.setData("/app", "v2");
      tree.create("/app/a", "");
      tree.create("/app/a/deep", "");
      tree.setData("/app", "v3");
      t.expect(heard, {
        en: "A persistent watch on /app, which does not exist yet. /app is created and changed, /app/a and /app/a/deep are created, /app is changed again",
        zh: "在尚不存在的 /app 上设置持久 watch。先创建并修改 /app，再创建 /app/a 和 /app/a/deep，最后再次修改 /app",
      }).toEqual([
        "NodeCreated /app",
        "NodeDataChanged /app",
        "NodeChildrenChanged /app",
        "NodeDataChanged /app",
      ]);
    },
  );

  lab.test(
    "persistent.recursive",
    {
      en: "A recursive watch covers everything below its path",
      zh: "递归 watch 覆盖路径之下的所有节点",
    },
    (t) => {
      const tree = treeOf(t, "/app", "/apple");
      const { heard, hear } = listener();
      tree.addWatch("/app", hear, "PERSISTENT_RECURSIVE");
      tree.create("/app/a", "");
      tree.create("/app/a/deep", "");
      tree.setData("/apple", "new");
      tree.delete("/app/a/deep");
      t.expect(heard, {
        en: "A recursive watch on /app. /app/a and /app/a/deep are created, /apple is changed, /app/a/deep is deleted",
        zh: "/app 上有递归 watch。创建 /app/a 和 /app/a/deep，修改 /apple，再删除 /app/a/deep",
      }).toEqual(["NodeCreated /app/a", "NodeCreated /app/a/deep", "NodeDeleted /app/a/deep"]);
    },
  );

  lab.test(
    "persistent.both",
    {
      en: "Two watches of one client on one znode report a change once",
      zh: "同一个客户端在同一节点上的两个 watch，一次变化只通知一次",
    },
    (t) => {
      const tree = treeOf(t, "/app");
      const { heard, hear } = listener();
      tree.addWatch("/", hear, "PERSISTENT_RECURSIVE");
      tree.getData("/app", hear);
      tree.setData("/app", "v2");
      tree.setData("/app", "v3");
      t.expect(heard, {
        en: "A recursive watch on / and getData(/app) with the same watcher; then two calls of setData(/app)",
        zh: "用同一个 watcher，在 / 上设置递归 watch，再调用 getData(/app)；然后两次 setData(/app)",
      }).toEqual(["NodeDataChanged /app", "NodeDataChanged /app"]);
    },
  );

  lab.test(
    "persistent.deleted",
    {
      en: "A watch that stays reports the deletion of its znode once, and outlives it",
      zh: "持久 watch 对节点的删除只报告一次，之后依然有效",
    },
    (t) => {
      for (const mode of ["PERSISTENT", "PERSISTENT_RECURSIVE"] as const) {
        const tree = treeOf(t, "/app");
        const { heard, hear } = listener();
        tree.addWatch("/app", hear, mode);
        tree.exists("/app", hear);
        tree.getChildren("/app", hear);
        tree.delete("/app");
        tree.create("/app", "");
        tree.setData("/app", "new");
        t.expect(heard, {
          en: `One watcher has a ${mode} watch on /app, and those of exists and getChildren. /app is deleted, created again, and changed. What the watcher hears`,
          zh: `同一个 watcher 在 /app 上有 ${mode} watch，还有 exists 和 getChildren 设置的 watch。/app 被删除、重新创建、再修改。它收到的事件`,
        }).toEqual(["NodeDeleted /app", "NodeCreated /app", "NodeDataChanged /app"]);
      }
    },
  );

  lab.test(
    "persistent.ancestors",
    {
      en: "The recursive watches of all parents are triggered, each watcher once",
      zh: "所有上级节点的递归 watch 都会触发，每个 watcher 只调用一次",
    },
    (t) => {
      const tree = treeOf(t, "/app", "/app/a");
      const watchers = { root: listener(), parent: listener(), both: listener() };
      tree.addWatch("/", watchers.root.hear, "PERSISTENT_RECURSIVE");
      tree.addWatch("/app/a", watchers.parent.hear, "PERSISTENT_RECURSIVE");
      for (const path of ["/app", "/app/a"])
        tree.addWatch(path, watchers.both.hear, "PERSISTENT_RECURSIVE");
      tree.exists("/app", watchers.both.hear);
      tree.create("/app/a/deep", "");
      for (const [name, { heard }] of Object.entries(watchers))
        t.expect(heard, {
          en: `Recursive watches: root on /, parent on /app/a, both on /app and /app/a. What ${name} hears when /app/a/deep is created`,
          zh: `递归 watch：root 在 / 上，parent 在 /app/a 上，both 在 /app 和 /app/a 上。创建 /app/a/deep 时 ${name} 收到的事件`,
        }).toEqual(["NodeCreated /app/a/deep"]);
      t.expect(tree.dataWatches.containsWatcher("/app", watchers.both.hear, "STANDARD"), {
        en: "both had also called exists(/app). Whether that watch is still there after a change below /app",
        zh: "both 还调用过 exists(/app)。/app 下面发生变化之后，这个 watch 是否还在",
      }).toBe(true);
    },
  );

  lab.test(
    "persistent.remove",
    {
      en: "Watches of different modes are removed one by one",
      zh: "不同模式的 watch 可以分别移除",
    },
    (t) => {
      const watches = new t.student.watch_manager.WatchManager();
      const { hear } = listener();
      watches.addWatch("/app", hear, "PERSISTENT");
      const results = {
        addSecond: watches.addWatch("/app", hear, "STANDARD"),
        addAgain: watches.addWatch("/app", hear, "STANDARD"),
        removeOther: watches.removeWatch("/app", hear, "PERSISTENT_RECURSIVE"),
        removeFirst: watches.removeWatch("/app", hear, "PERSISTENT"),
        hasFirst: watches.containsWatcher("/app", hear, "PERSISTENT"),
        hasAny: watches.containsWatcher("/app", hear),
        removeAll: watches.removeWatch("/app", hear),
        hasNone: watches.containsWatcher("/app", hear),
      };
      t.expect(results, {
        en: "A watcher has a persistent watch on /app. A standard one is added (twice); a recursive one, which it has not, is removed; then the persistent one; then all",
        zh: "watcher 在 /app 上有持久 watch。添加普通 watch（两次）；移除并不存在的递归 watch；再移除持久 watch；最后移除全部",
      }).toEqual({
        addSecond: true,
        addAgain: false,
        removeOther: false,
        removeFirst: true,
        hasFirst: false,
        hasAny: true,
        removeAll: true,
        hasNone: false,
      });
    },
  );

  lab.test(
    "persistent.remove-own",
    {
      en: "Removing a watch leaves nothing of it, and does not affect other watchers",
      zh: "移除 watch 之后不留痕迹，也不影响其他 watcher",
    },
    (t) => {
      const watches = new t.student.watch_manager.WatchManager();
      const [leaves, stays, gone] = [listener(), listener(), listener()];
      for (const { hear } of [leaves, stays, gone]) watches.addWatch("/app", hear, "PERSISTENT");
      watches.addWatch("/app", gone.hear, "PERSISTENT_RECURSIVE");
      watches.removeWatch("/app", leaves.hear, "PERSISTENT");
      t.expect(
        {
          contains: watches.containsWatcher("/app", leaves.hear),
          removeAgain: watches.removeWatch("/app", leaves.hear),
          removeElsewhere: watches.removeWatch("/other", leaves.hear),
        },
        {
          en: "A watcher's only watch on /app was removed by its mode. containsWatcher and removeWatch without a mode, and removeWatch on another path",
          zh: "按模式移除了某个 watcher 在 /app 上唯一的 watch。不带模式的 containsWatcher、removeWatch，以及另一个路径上的 removeWatch",
        },
      ).toEqual({ contains: false, removeAgain: false, removeElsewhere: false });
      watches.removeWatcher(gone.hear);
      watches.triggerWatch("/app", "NodeDataChanged");
      t.expect(
        { leaves: leaves.heard, stays: stays.heard, gone: gone.heard },
        {
          en: "Three watchers had persistent watches on /app. removeWatch was called for leaves, and removeWatcher for gone. What each hears of the next change",
          zh: "三个 watcher 在 /app 上都有持久 watch。对 leaves 调用了 removeWatch，对 gone 调用了 removeWatcher。下一次变化时各自收到的事件",
        },
      ).toEqual({ leaves: [], stays: ["NodeDataChanged /app"], gone: [] });
    },
  );
}
