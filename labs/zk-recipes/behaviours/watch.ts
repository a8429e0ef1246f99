import { expectEach, numberCases } from "@/labs/world/testing/expect-each";
import { EnsembleScene } from "./ensemble-scene";
import type { Builder } from "./student";
import { listener, outcome, treeOf } from "./tree";

export function watchTests(lab: Builder): void {
  lab.test(
    "watch.order",
    {
      en: "No client sees the new value before the event",
      zh: "客户端收到事件之前，看不到新值",
    },
    async (t) => {
      const scene = new EnsembleScene(t, { paths: ["/config"] });
      const { zk } = scene.guest("reader").component!;
      const seen: string[] = [];
      await scene.result("reader: getData /config", () =>
        zk.getData("/config", ({ type }) => seen.push(type)),
      );
      // Answers and events take the same way, so the order in which the server sends them decides.
      await scene.result("reader: setData, then getData", async () => {
        const write = zk.setData("/config", "new").then(() => seen.push("setData returns"));
        const read = zk.getData("/config").then(({ data }) => seen.push(`reads ${data}`));
        await Promise.all([write, read]);
      });
      await scene.advance(100);
      t.expect(seen, {
        en: "A client watched /config, changed it, and read it. It should get the event before any response that reveals the change. Order observed",
        zh: "客户端 watch 了 /config，修改它，再读取。事件应先于任何带有新状态的响应到达。实际的顺序",
      }).toEqual(["NodeDataChanged", "setData returns", "reads new"]);
    },
  );

  lab.test(
    "watch.once",
    { en: "A standard watch fires only once", zh: "watch 只触发一次，随后就失效" },
    (t) => {
      const tree = treeOf(t, "/config");
      const { heard, hear } = listener();
      tree.getData("/config", hear);
      tree.setData("/config", "v2");
      tree.setData("/config", "v3");
      t.expect(heard, {
        en: "A watcher was set with getData(/config), then setData was called twice. It should fire only once. Events received",
        zh: "用 getData(/config) 注册 watcher 之后调用了两次 setData，它只应触发一次。收到的事件",
      }).toEqual(["NodeDataChanged /config"]);
    },
  );

  lab.test(
    "watch.exists",
    {
      en: "exists can wait for a znode that is not there yet",
      zh: "exists 可以等待尚不存在的 znode",
    },
    (t) => {
      const tree = treeOf(t);
      const patient = listener();
      const hasty = listener();
      tree.exists("/config", patient.hear);
      outcome(t, () => tree.getData("/config", hasty.hear));
      tree.create("/config", "v1");
      t.expect(
        { exists: patient.heard, getData: hasty.heard },
        {
          en: "Two clients tried to watch /config before it existed, one with exists and one with getData (which failed). Only the first should be notified of its creation. Events received",
          zh: "/config 不存在时，两个客户端分别用 exists 和 getData（失败）注册 watch。/config 创建时只应通知前者。收到的事件",
        },
      ).toEqual({ exists: ["NodeCreated /config"], getData: [] });
    },
  );

  lab.test(
    "watch.children",
    {
      en: "A watch on the list of children reports only changes of the list",
      zh: "子节点列表的 watch 只报告列表的变化",
    },
    (t) => {
      const tree = treeOf(t, "/services", "/services/a");
      const { heard, hear } = listener();
      tree.getChildren("/services", hear);
      tree.setData("/services", "new");
      tree.setData("/services/a", "new");
      t.expect(heard, {
        en: "A watch from getChildren(/services) should not fire when the data of /services or its child changes. Events received",
        zh: "/services 或其子节点的数据变化时，getChildren(/services) 注册的 watch 不应触发。收到的事件",
      }).toEqual([]);
      tree.create("/services/b", "");
      tree.getChildren("/services", hear);
      tree.delete("/services/b");
      t.expect(heard, {
        en: "A child was created, the watch was set again, and the child was deleted. Both changes should be reported. Events received",
        zh: "创建子节点，再次注册 watch，然后删除子节点。两次变化都应报告。收到的事件",
      }).toEqual(["NodeChildrenChanged /services", "NodeChildrenChanged /services"]);
    },
  );

  lab.test(
    "watch.tables",
    {
      en: "Each read sets a watch in its own table, and on its own path only",
      zh: "每种读操作只在对应的表里、只对自己的路径设置 watch",
    },
    (t) => {
      const tree = treeOf(t, "/app", "/app/a");
      const data = listener();
      const children = listener();
      tree.exists("/app", data.hear);
      tree.getData("/app", data.hear);
      tree.getChildren("/app/a", children.hear);
      outcome(t, () => tree.getChildren("/app/b", children.hear));
      tree.create("/app/b", "");
      tree.create("/app/b/deep", "");
      tree.delete("/app/a");
      t.expect(data.heard, {
        en: "Watches from exists and getData on /app should not fire when its children change. Events received",
        zh: "/app 的子节点变化时，exists 和 getData 注册的 watch 不应触发。收到的事件",
      }).toEqual([]);
      t.expect(children.heard, {
        en: "getChildren set a watch on /app/a, but failed on /app/b, which did not exist. Then /app/b and /app/b/deep were created, and /app/a was deleted. Only the deletion should be reported. Events received",
        zh: "getChildren 在 /app/a 上注册了 watch，在不存在的 /app/b 上失败。随后创建 /app/b 和 /app/b/deep，删除 /app/a。只应报告这次删除。收到的事件",
      }).toEqual(["NodeDeleted /app/a"]);
    },
  );

  lab.test(
    "watch.sequential",
    {
      en: "A sequential znode triggers the watches on its full name",
      zh: "顺序节点触发的是完整名称上的 watch",
    },
    (t) => {
      const tree = treeOf(t);
      const { heard, hear } = listener();
      tree.exists("/job-", hear);
      tree.exists("/job-0000000000", hear);
      tree.create("/job-", "", "PERSISTENT_SEQUENTIAL");
      t.expect(heard, {
        en: "A client watched /job- and /job-0000000000. Creating the sequential znode /job- should fire only the watch on its full name. Events received",
        zh: "客户端 watch 了 /job- 和 /job-0000000000。创建顺序节点 /job- 只应触发完整名称上的 watch。收到的事件",
      }).toEqual(["NodeCreated /job-0000000000"]);
    },
  );

  lab.test(
    "watch.suppress",
    {
      en: "A suppressed watcher is not called, but its watch is used up",
      zh: "被 suppress 的 watcher 不会被调用，但它的 watch 同样失效",
    },
    (t) => {
      const watches = new t.student.watch_manager.WatchManager();
      const first = listener();
      const second = listener();
      expectEach(
        t,
        [first, first, second].map(({ hear }) => watches.addWatch("/app", hear)),
        {
          en: "addWatch(/app) was called twice for one watcher, then for another. It should return true only for a new watch",
          zh: "对同一个 watcher 调用两次 addWatch(/app)，再对另一个调用一次。只有新添加的 watch 才应返回 true",
        },
        numberCases(3, { en: "Call # of addWatch", zh: "第 # 次 addWatch 的结果" }),
      ).toEqual([true, false, true]);
      watches.triggerWatch("/app", "NodeDeleted", new Set([first.hear]));
      watches.triggerWatch("/app", "NodeCreated");
      t.expect(
        { first: first.heard, second: second.heard },
        {
          en: "NodeDeleted was triggered with the first of two watchers suppressed, then NodeCreated. The first trigger should use up both watches, but call only the second watcher",
          zh: "先触发 NodeDeleted（suppress 了两个 watcher 中的第一个），再触发 NodeCreated。第一次触发应消耗两个 watch，但只调用第二个 watcher",
        },
      ).toEqual({ first: [], second: ["NodeDeleted /app"] });
    },
  );

  lab.test(
    "watch.deleted",
    {
      en: "A deletion is reported once, however many reads set the watcher",
      zh: "无论 watcher 是通过哪些读操作注册的，删除只通知一次",
    },
    (t) => {
      const tree = treeOf(t, "/config");
      const { heard, hear } = listener();
      tree.exists("/config", hear);
      tree.getData("/config", hear);
      tree.getChildren("/config", hear);
      tree.delete("/config");
      t.expect(heard, {
        en: "One watcher was passed to exists, getData and getChildren of /config. Deleting /config should notify it once. Events received",
        zh: "用同一个 watcher 对 /config 调用了 exists、getData 和 getChildren。删除 /config 只应通知它一次。收到的事件",
      }).toEqual(["NodeDeleted /config"]);
    },
  );

  lab.test(
    "watch.refused",
    { en: "A write that fails triggers nothing", zh: "失败的写入不触发 watch" },
    (t) => {
      const tree = treeOf(t, "/config");
      const { heard, hear } = listener();
      tree.getData("/config", hear);
      const codes = [
        outcome(t, () => tree.setData("/config", "new", 5)),
        outcome(t, () => tree.create("/config", "")),
      ];
      t.expect([...codes, ...heard], {
        en: "A setData with the wrong version and a duplicate create should both fail without firing the watch. Error codes, then any events",
        zh: "版本错误的 setData 和重复的 create 都应失败，且不触发 watch。两个错误码，以及收到的事件",
      }).toEqual(["BadVersion", "NodeExists"]);
      tree.create("/config/a", "");
      outcome(t, () => tree.delete("/config"));
      tree.setData("/config", "new");
      t.expect(heard, {
        en: "A delete was rejected because /config has a child, then a setData succeeded. Only the setData should fire the watch. Events received",
        zh: "/config 有子节点，删除被拒绝，随后 setData 成功。只有 setData 应触发 watch。收到的事件",
      }).toEqual(["NodeDataChanged /config"]);
    },
  );

  lab.test(
    "watch.again",
    {
      en: "A watcher can set its next watch at once",
      zh: "watcher 收到事件后可以立刻再次 watch",
    },
    (t) => {
      const tree = treeOf(t, "/config");
      const { heard, hear } = listener(({ path }) => {
        if (heard.length > 10) {
          t.fail({
            en: "One change keeps calling the same watcher. A watch that is set inside the callback must not fire for the same change",
            zh: "一次改动反复触发同一个 watcher。在回调里新注册的 watch 不应被同一次改动触发",
          });
        }
        tree.exists(path, hear);
      });
      tree.exists("/config", hear);
      tree.setData("/config", "v2");
      tree.setData("/config", "v3");
      t.expect(heard.length, {
        en: "A watcher set a new watch each time it was called, so it should be notified of both changes. Number of calls",
        zh: "watcher 每次被调用都重新注册，所以两次改动都应通知到它。调用的次数",
      }).toBe(2);
    },
  );

  lab.test(
    "watch.change-first",
    {
      en: "A client that reads after the event sees the change",
      zh: "收到事件之后读取，看到的就是新状态",
    },
    (t) => {
      const tree = treeOf(t, "/config");
      const read: string[] = [];
      const hear = () => {
        const data = tree.exists("/config") && tree.getData("/config").data;
        read.push(data ?? "nothing");
      };
      tree.exists("/config", hear);
      tree.setData("/config", "v2");
      tree.exists("/config", hear);
      tree.delete("/config");
      tree.exists("/config", hear);
      tree.create("/config", "v3");
      t.expect(read, {
        en: "/config was set to v2, deleted, and recreated with v3. A watcher that reads it should see each new state. Values read",
        zh: "/config 先改为 v2，再删除，再以 v3 重建。watcher 每次读取都应看到新的状态。读到的内容",
      }).toEqual(["v2", "nothing", "v3"]);
    },
  );

  lab.test(
    "watch.stat-first",
    {
      en: "The whole change is made before any watcher is called",
      zh: "整个改动完成之后，才调用 watcher",
    },
    (t) => {
      const tree = treeOf(t, "/app");
      const state = () => ({
        children: [...tree.getChildren("/app")],
        parent: { ...tree.exists("/app") },
        child: { ...tree.exists("/app/a") },
      });
      const changes: [string, () => unknown][] = [
        ["create(/app/a)", () => tree.create("/app/a", "")],
        ["setData(/app/a)", () => tree.setData("/app/a", "new")],
        ["delete(/app/a)", () => tree.delete("/app/a")],
      ];
      for (const [name, change] of changes) {
        const seen: unknown[] = [];
        tree.exists("/app/a", () => seen.push(state()));
        tree.getChildren("/app", () => seen.push(state()));
        change();
        for (const one of seen) {
          t.expect(one, {
            en: `A watcher that is called for ${name} should see the state after the whole change`,
            zh: `watcher 因 ${name} 被调用时，应看到整个改动完成之后的状态`,
          }).toEqual(state());
        }
      }
    },
  );

  lab.test(
    "watch.all-removed",
    {
      en: "All watches on a path are removed before the first watcher is called",
      zh: "调用第一个 watcher 之前，这个路径上的 watch 已全部移除",
    },
    (t) => {
      const watches = new t.student.watch_manager.WatchManager();
      let calls = 0;
      for (let i = 0; i < 2; i++) {
        watches.addWatch("/app", ({ type }) => {
          calls++;
          if (type === "NodeCreated") watches.triggerWatch("/app", "NodeDeleted");
        });
      }
      watches.triggerWatch("/app", "NodeCreated");
      t.expect(calls, {
        en: "Two watchers had one-time watches on /app, and each triggered another event on /app when called. Each should be called only once. Total calls",
        zh: "两个 watcher 在 /app 上各有一次性 watch，被调用时都会在 /app 上再触发一个事件。它们应各被调用一次。调用的总次数",
      }).toBe(2);
    },
  );

  lab.test(
    "watch.gone",
    { en: "A removed watcher is no longer called", zh: "已移除的 watcher 不再收到事件" },
    (t) => {
      const tree = treeOf(t, "/a", "/b");
      const gone = listener();
      const stays = listener();
      for (const { hear } of [gone, stays]) {
        tree.exists("/a", hear);
        tree.exists("/b", hear);
      }
      tree.dataWatches.removeWatcher(gone.hear);
      tree.setData("/a", "new");
      tree.setData("/b", "new");
      t.expect(
        { removed: gone.heard, remaining: stays.heard },
        {
          en: "Two watchers watched /a and /b, and one was removed. When both znodes change, only the other should be notified. Events received",
          zh: "两个 watcher 都在 watch /a 和 /b，其中一个被移除。两个节点变化时，只应通知另一个。收到的事件",
        },
      ).toEqual({ removed: [], remaining: ["NodeDataChanged /a", "NodeDataChanged /b"] });
    },
  );

  lab.test(
    "watch.session",
    {
      en: "Ending a session fires the watches on its znodes",
      zh: "会话结束时，其他客户端会得到通知",
    },
    (t) => {
      const tree = treeOf(t, "/services");
      tree.create("/services/a", "", "EPHEMERAL", 1);
      const { heard, hear } = listener();
      tree.exists("/services/a", hear);
      tree.getChildren("/services", hear);
      tree.killSession(1);
      t.expect([...heard].sort(), {
        en: "A client watched an ephemeral znode and its parent's children. killSession should fire both watches. Events received",
        zh: "客户端 watch 了一个临时节点及其父节点的子节点列表。killSession 应触发这两个 watch。收到的事件",
      }).toEqual(["NodeChildrenChanged /services", "NodeDeleted /services/a"]);
    },
  );
}
