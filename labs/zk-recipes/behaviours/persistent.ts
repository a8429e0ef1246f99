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
        en: "After a persistent watch was set on /app, the test created and changed /app, created /app/a and /app/a/deep, and changed /app again. The watch should report every change to /app and its list of children. Events received",
        zh: "在 /app 上设置持久 watch 之后，测试创建并修改 /app，创建 /app/a 和 /app/a/deep，再次修改 /app。/app 自身及其子节点列表的每次变化都应报告。收到的事件",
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
        en: "With a recursive watch on /app, the test created /app/a and /app/a/deep, changed /apple, and deleted /app/a/deep. The watch should report each znode under /app, and nothing else. Events received",
        zh: "/app 上有递归 watch。测试创建 /app/a 和 /app/a/deep，修改 /apple，再删除 /app/a/deep。只应报告 /app 之下各节点自身的变化。收到的事件",
      }).toEqual(["NodeCreated /app/a", "NodeCreated /app/a/deep", "NodeDeleted /app/a/deep"]);
    },
  );

  lab.test(
    "persistent.both",
    {
      en: "A watcher with two matching watches is called once per change",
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
        en: "One watcher has a recursive watch on / and a one-time watch on /app. Each of two setData calls should notify it once. Events received",
        zh: "同一个 watcher 在 / 上有递归 watch，在 /app 上有一次性 watch。两次 setData 应各通知它一次。收到的事件",
      }).toEqual(["NodeDataChanged /app", "NodeDataChanged /app"]);
    },
  );

  lab.test(
    "persistent.deleted",
    {
      en: "A persistent watch reports its znode's deletion once, and survives it",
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
          en: `One watcher has a ${mode} watch on /app, plus watches from exists and getChildren. /app was deleted, recreated and changed. Each of these changes should be reported once. Events received`,
          zh: `同一个 watcher 在 /app 上有 ${mode} watch，还有 exists 和 getChildren 设置的 watch。/app 被删除、重建、修改，每次都应只报告一次。收到的事件`,
        }).toEqual(["NodeDeleted /app", "NodeCreated /app", "NodeDataChanged /app"]);
      }
    },
  );

  lab.test(
    "persistent.ancestors",
    {
      en: "Recursive watches on all ancestors fire, once per watcher",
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
      for (const [name, { heard }] of Object.entries(watchers)) {
        t.expect(heard, {
          en: `Three watchers have recursive watches: "root" on /, "parent" on /app/a, and "both" on /app and /app/a. Creating /app/a/deep should notify each once. Events received by "${name}"`,
          zh: `三个 watcher 设置了递归 watch：root 在 / 上，parent 在 /app/a 上，both 在 /app 和 /app/a 上。创建 /app/a/deep 应各通知一次。${name} 收到的事件`,
        }).toEqual(["NodeCreated /app/a/deep"]);
      }
      t.expect(tree.dataWatches.containsWatcher("/app", watchers.both.hear, "STANDARD"), {
        en: "A change below /app should not use up a one-time watch on /app itself. Result of containsWatcher",
        zh: "/app 之下的变化不应消耗 /app 自身的一次性 watch。containsWatcher 的结果",
      }).toBe(true);
    },
  );

  lab.test(
    "persistent.remove",
    {
      en: "Watches of different modes can be removed separately",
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
        en: "A watcher had a persistent watch on /app. The test added a standard watch twice, then made three removals: a recursive watch that never existed, the persistent watch, and all modes at once. Each call should return whether it changed anything",
        zh: "watcher 在 /app 上有持久 watch。测试两次添加普通 watch，再依次移除不存在的递归 watch、持久 watch 和全部模式。每次调用都应返回是否有改动",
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
      en: "Removing a watch removes it completely, without affecting other watchers",
      zh: "watch 会被彻底移除，且不影响其他 watcher",
    },
    (t) => {
      const watches = new t.student.watch_manager.WatchManager();
      const leaves = listener();
      const stays = listener();
      const gone = listener();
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
          en: "A watcher's only watch on /app was removed. containsWatcher and any further removeWatch should return false",
          zh: "watcher 在 /app 上唯一的 watch 已被移除，之后 containsWatcher 和 removeWatch 都应返回 false",
        },
      ).toEqual({ contains: false, removeAgain: false, removeElsewhere: false });
      watches.removeWatcher(gone.hear);
      watches.triggerWatch("/app", "NodeDataChanged");
      t.expect(
        { leaves: leaves.heard, stays: stays.heard, gone: gone.heard },
        {
          en: 'Three watchers had persistent watches on /app. "leaves" was removed with removeWatch, and "gone" with removeWatcher. Only "stays" should get the next event',
          zh: "三个 watcher 在 /app 上都有持久 watch。leaves 用 removeWatch 移除，gone 用 removeWatcher 移除。只有 stays 应收到下一个事件",
        },
      ).toEqual({ leaves: [], stays: ["NodeDataChanged /app"], gone: [] });
    },
  );
}
