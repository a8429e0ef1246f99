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
        en: "A client watches /config, changes it, and reads it. What it sees, in order (the answer to setData has the new version in it)",
        zh: "客户端 watch 了 /config，修改它，然后读取。它依次看到的内容（setData 的响应里已经带有新版本号）",
      }).toEqual(["NodeDataChanged", "setData returns", "reads new"]);
    },
  );

  lab.test(
    "watch.once",
    { en: "A watch reports one change, and is gone", zh: "watch 只触发一次，随后就失效" },
    (t) => {
      const tree = treeOf(t, "/config");
      const { heard, hear } = listener();
      tree.getData("/config", hear);
      tree.setData("/config", "v2");
      tree.setData("/config", "v3");
      t.expect(heard, {
        en: "One getData(/config) with a watcher, then two calls of setData. What the watcher hears",
        zh: "一次带 watcher 的 getData(/config)，然后两次 setData。watcher 收到的事件",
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
      const [patient, hasty] = [listener(), listener()];
      tree.exists("/config", patient.hear);
      outcome(t, () => tree.getData("/config", hasty.hear));
      tree.create("/config", "v1");
      t.expect([patient.heard, hasty.heard], {
        en: "/config does not exist. One client calls exists, another getData, which fails; then /config is created. What each of them hears",
        zh: "/config 不存在。一个客户端调用 exists，另一个调用 getData 并失败；随后 /config 被创建。两者各自收到的事件",
      }).toEqual([["NodeCreated /config"], []]);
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
        en: "getChildren(/services) with a watcher; then /services and its child a get new data. What the watcher hears",
        zh: "带 watcher 的 getChildren(/services)；随后修改 /services 和子节点 a 的数据。watcher 收到的事件",
      }).toEqual([]);
      tree.create("/services/b", "");
      tree.getChildren("/services", hear);
      tree.delete("/services/b");
      t.expect(heard, {
        en: "The child b is created, getChildren is called again, and b is deleted. What the watcher has heard",
        zh: "创建子节点 b，再次调用 getChildren，然后删除 b。watcher 收到的全部事件",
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
      const [data, children] = [listener(), listener()];
      tree.exists("/app", data.hear);
      tree.getData("/app", data.hear);
      tree.getChildren("/app/a", children.hear);
      outcome(t, () => tree.getChildren("/app/b", children.hear));
      tree.create("/app/b", "");
      tree.create("/app/b/deep", "");
      tree.delete("/app/a");
      t.expect(data.heard, {
        en: "exists and getData of /app with a watcher; then znodes below /app are created and deleted. What the watcher hears",
        zh: "带 watcher 对 /app 调用 exists 和 getData，然后在 /app 下创建和删除节点。watcher 收到的事件",
      }).toEqual([]);
      t.expect(children.heard, {
        en: "getChildren with a watcher of /app/a, and of /app/b, which fails. Then /app/b and /app/b/deep are created, and /app/a is deleted. What the watcher hears",
        zh: "带 watcher 对 /app/a 和 /app/b 调用 getChildren，后者失败。然后创建 /app/b 和 /app/b/deep，删除 /app/a。watcher 收到的事件",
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
        en: "A client watches /job- and /job-0000000000. What it hears when /job- is created as a sequential znode",
        zh: "客户端 watch 了 /job- 和 /job-0000000000。以顺序节点创建 /job- 时它收到的事件",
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
      const [first, second] = [listener(), listener()];
      t.expect(
        [first, first, second].map(({ hear }) => watches.addWatch("/app", hear)),
        {
          en: "What addWatch(/app) returns for one watcher, for the same again, and for another",
          zh: "对一个 watcher、同一个 watcher、另一个 watcher，addWatch(/app) 依次的返回值",
        },
      ).toEqual([true, false, true]);
      watches.triggerWatch("/app", "NodeDeleted", new Set([first.hear]));
      watches.triggerWatch("/app", "NodeCreated");
      t.expect(
        { first: first.heard, second: second.heard },
        {
          en: "Two watchers watch /app. NodeDeleted is triggered with the first in suppress, then NodeCreated without suppress. What each hears",
          zh: "两个 watcher 都在 watch /app。先触发 NodeDeleted（suppress 里是第一个），再触发 NodeCreated（不带 suppress）。各自收到的事件",
        },
      ).toEqual({ first: [], second: ["NodeDeleted /app"] });
    },
  );

  lab.test(
    "watch.deleted",
    {
      en: "A deletion is reported once, whatever the client has read",
      zh: "无论客户端读取过什么，删除只通知一次",
    },
    (t) => {
      const tree = treeOf(t, "/config");
      const { heard, hear } = listener();
      tree.exists("/config", hear);
      tree.getData("/config", hear);
      tree.getChildren("/config", hear);
      tree.delete("/config");
      t.expect(heard, {
        en: "exists, getData and getChildren of /config, all with the same watcher; then /config is deleted. What the watcher hears",
        zh: "用同一个 watcher 对 /config 调用 exists、getData 和 getChildren，然后删除 /config。watcher 收到的事件",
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
        en: "setData with a wrong version and a second create, both on a watched znode: their outcomes, and what the watcher hears",
        zh: "对被 watch 的 znode，用错误的版本 setData，再重复 create：两者的结果，以及 watcher 收到的事件",
      }).toEqual(["BadVersion", "NodeExists"]);
      tree.create("/config/a", "");
      outcome(t, () => tree.delete("/config"));
      tree.setData("/config", "new");
      t.expect(heard, {
        en: "Then a deletion of /config is refused because it has a child, and a setData succeeds. What the watcher hears",
        zh: "随后删除 /config 因为有子节点而被拒绝，接着 setData 成功。watcher 收到的事件",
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
        if (heard.length > 10)
          t.fail({
            en: "One change calls the watcher again and again: it is called with the watch that it has just set",
            zh: "一次改动反复触发 watcher：它刚刚设置的 watch 又被触发了",
          });
        tree.exists(path, hear);
      });
      tree.exists("/config", hear);
      tree.setData("/config", "v2");
      tree.setData("/config", "v3");
      t.expect(heard.length, {
        en: "A watcher that calls exists whenever it hears of a change. How often it is called for two changes",
        zh: "watcher 每次收到事件，都再次调用 exists。两次改动，它被调用的次数",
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
        en: "/config is set to v2, deleted, and created with v3. What a watcher reads each time, at the moment when it is called",
        zh: "/config 先改为 v2，再删除，再以 v3 创建。watcher 每次被调用时读到的内容",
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
        for (const one of seen)
          t.expect(one, {
            en: `What a watcher reads while it is called for ${name}. It must be the state after the change`,
            zh: `watcher 因 ${name} 被调用时读到的内容，应当是改动完成之后的状态`,
          }).toEqual(state());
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
      for (let i = 0; i < 2; i++)
        watches.addWatch("/app", ({ type }) => {
          calls++;
          if (type === "NodeCreated") watches.triggerWatch("/app", "NodeDeleted");
        });
      watches.triggerWatch("/app", "NodeCreated");
      t.expect(calls, {
        en: "Two watchers watch /app once. Each reacts to NodeCreated by triggering another event on /app. How often they are called in total",
        zh: "两个 watcher 各对 /app 设置了一次性 watch，收到 NodeCreated 时都会在 /app 上再触发一个事件。它们一共被调用的次数",
      }).toBe(2);
    },
  );

  lab.test(
    "watch.gone",
    { en: "A client that has gone is not called any more", zh: "已经离开的客户端不再收到事件" },
    (t) => {
      const tree = treeOf(t, "/a", "/b");
      const [gone, stays] = [listener(), listener()];
      for (const { hear } of [gone, stays]) {
        tree.exists("/a", hear);
        tree.exists("/b", hear);
      }
      tree.dataWatches.removeWatcher(gone.hear);
      tree.setData("/a", "new");
      tree.setData("/b", "new");
      t.expect([gone.heard, stays.heard], {
        en: "Two clients watch /a and /b, and one of them is removed. What each hears when both znodes change",
        zh: "两个客户端都 watch 了 /a 和 /b，其中一个被移除。两个 znode 都改变时，各自收到的事件",
      }).toEqual([[], ["NodeDataChanged /a", "NodeDataChanged /b"]]);
    },
  );

  lab.test(
    "watch.session",
    {
      en: "Others hear of it when a session ends",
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
        en: "A client watches an ephemeral znode and its parent's children. What it hears after killSession",
        zh: "客户端 watch 了一个临时节点，以及父节点的子节点列表。killSession 之后它收到的事件",
      }).toEqual(["NodeChildrenChanged /services", "NodeDeleted /services/a"]);
    },
  );
}
