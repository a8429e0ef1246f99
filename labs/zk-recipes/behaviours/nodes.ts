import type { Stat } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import type { Builder } from "./student";
import { outcome, treeOf } from "./tree";

export function nodesTests(lab: Builder): void {
  lab.test(
    "nodes.create",
    { en: "A znode that was created can be read", zh: "创建的 znode 可以读取" },
    (t) => {
      const tree = treeOf(t);
      t.expect(tree.create("/app", "v1"), {
        en: 'create("/app", "v1") returns the path',
        zh: 'create("/app", "v1") 返回的路径',
      }).toBe("/app");
      t.expect(tree.getData("/app").data, {
        en: 'The data that getData("/app") returns after create("/app", "v1")',
        zh: 'create("/app", "v1") 之后，getData("/app") 返回的数据',
      }).toBe("v1");
    },
  );

  lab.test(
    "nodes.missing",
    { en: "Without its parent, a znode cannot be created", zh: "父节点不存在，就不能创建" },
    (t) => {
      const tree = treeOf(t);
      t.expect(
        {
          create: outcome(t, () => tree.create("/app/config", "")),
          getData: outcome(t, () => tree.getData("/app")),
          exists: tree.exists("/app"),
        },
        {
          en: "The tree is empty. create(/app/config), getData(/app) and exists(/app)",
          zh: "树是空的。create(/app/config)、getData(/app) 和 exists(/app) 的结果",
        },
      ).toEqual({ create: "NoNode", getData: "NoNode", exists: undefined });
      t.expect(
        {
          setData: outcome(t, () => tree.setData("/app", "")),
          getChildren: outcome(t, () => tree.getChildren("/app")),
        },
        {
          en: "The tree is empty. setData(/app) and getChildren(/app)",
          zh: "树是空的。setData(/app) 和 getChildren(/app)",
        },
      ).toEqual({ setData: "NoNode", getChildren: "NoNode" });
    },
  );

  lab.test(
    "nodes.twice",
    {
      en: "Of two clients that create the same znode, one fails",
      zh: "两个客户端创建同一个 znode，只有一个成功",
    },
    (t) => {
      const tree = treeOf(t);
      tree.create("/master", "a");
      const second = outcome(t, () => tree.create("/master", "b"));
      t.expect([second, tree.getData("/master").data], {
        en: 'The second create("/master", "b"), and what is in /master then',
        zh: '第二个 create("/master", "b") 的结果，以及此后 /master 的内容',
      }).toEqual(["NodeExists", "a"]);
    },
  );

  lab.test(
    "nodes.children",
    { en: "Each znode lists its own children", zh: "每个 znode 只列出自己的子节点" },
    (t) => {
      const tree = treeOf(t, "/app", "/app/a", "/app/b", "/app/a/deep", "/other");
      t.expect(
        ["/", "/app", "/app/b"].map((path) => [...tree.getChildren(path)].sort()),
        {
          en: "Children of /, /app and /app/b, if there are /app, /app/a, /app/b, /app/a/deep and /other",
          zh: "已有 /app、/app/a、/app/b、/app/a/deep 和 /other，此时 /、/app 和 /app/b 的子节点",
        },
      ).toEqual([["app", "other"], ["a", "b"], []]);
      t.expect(tree.exists("/app")?.numChildren, {
        en: "numChildren of /app",
        zh: "/app 的 numChildren",
      }).toBe(2);
    },
  );

  lab.test(
    "nodes.set",
    { en: "Each setData raises the version by one", zh: "每次 setData，版本号加一" },
    (t) => {
      const tree = treeOf(t, "/app");
      const versions = [
        tree.exists("/app")?.version,
        tree.setData("/app", "v2").version,
        tree.setData("/app", "v3").version,
      ];
      t.expect(
        { versions, data: tree.getData("/app").data },
        {
          en: "Versions of /app after its creation and after two calls of setData, and its data then",
          zh: "/app 创建之后、两次 setData 之后的版本号，以及最后的数据",
        },
      ).toEqual({ versions: [0, 1, 2], data: "v3" });
    },
  );

  lab.test(
    "nodes.version",
    {
      en: "A write with an outdated version changes nothing",
      zh: "版本号过期的写入不起作用",
    },
    (t) => {
      const tree = treeOf(t, "/app");
      const results = [
        outcome(t, () => tree.setData("/app", "by a", 0)),
        outcome(t, () => tree.setData("/app", "by b", 0)),
        tree.getData("/app").data,
      ];
      t.expect(results, {
        en: "Two clients have read version 0, and both write with it. The outcome of each, and the data then",
        zh: "两个客户端都读到版本 0，并都带着它写入。各自的结果，以及最后的数据",
      }).toEqual(["OK", "BadVersion", "by a"]);
      t.expect(
        outcome(t, () => tree.setData("/app", "whatever it was", -1)),
        { en: "setData with version -1", zh: "用版本 -1 调用 setData" },
      ).toBe("OK");
    },
  );

  lab.test(
    "nodes.delete",
    { en: "A znode with children cannot be deleted", zh: "有子节点的 znode 不能删除" },
    (t) => {
      const tree = treeOf(t, "/app", "/app/a");
      const first = outcome(t, () => tree.delete("/app"));
      tree.delete("/app/a");
      t.expect([first, tree.getChildren("/app"), outcome(t, () => tree.delete("/app"))], {
        en: "/app has the child a. delete(/app); the children of /app after delete(/app/a); and delete(/app) again",
        zh: "/app 有子节点 a。先 delete(/app)；再 delete(/app/a)，看 /app 的子节点；然后再次 delete(/app)",
      }).toEqual(["NotEmpty", [], "OK"]);
      t.expect(
        outcome(t, () => tree.delete("/app")),
        { en: "delete(/app) once it is gone", zh: "/app 已经不在时，再 delete(/app)" },
      ).toBe("NoNode");
    },
  );

  lab.test(
    "nodes.delete-version",
    { en: "delete checks the version, too", zh: "delete 同样检查版本号" },
    (t) => {
      const tree = treeOf(t, "/app");
      tree.setData("/app", "v2");
      t.expect(
        [outcome(t, () => tree.delete("/app", 0)), outcome(t, () => tree.delete("/app", 1))],
        {
          en: "/app is at version 1. delete with version 0, then with version 1",
          zh: "/app 的版本是 1。先用版本 0 删除，再用版本 1 删除",
        },
      ).toEqual(["BadVersion", "OK"]);
    },
  );

  lab.test(
    "nodes.zxid",
    {
      en: "Every change has a number, and znodes say which ones were theirs",
      zh: "每次改动都有编号，znode 记录与自己有关的编号",
    },
    (t) => {
      const tree = treeOf(t, "/a", "/b");
      tree.setData("/a", "new");
      tree.create("/a/child", "");
      tree.create("/b/child", "");
      tree.create("/c", "");
      tree.delete("/a/child");
      const [a, b, c] = ["/a", "/b", "/c"].map((path) => tree.exists(path)!);
      const order = [
        ["create /a", a!.czxid],
        ["create /b", b!.czxid],
        ["setData /a", a!.mzxid],
        ["create /b/child", b!.pzxid],
        ["create /c", c!.czxid],
        ["delete /a/child", a!.pzxid],
      ] as const;
      t.expect(
        [...order].sort(([, x], [, y]) => x - y).map(([change]) => change),
        {
          en: "Changes in the order of the zxids that they have left: czxid of what was created, mzxid of what was set, pzxid of the parent whose list of children was changed",
          zh: "按留下的 zxid 排列的改动：创建看自身的 czxid，写入看 mzxid，子节点列表变化看父节点的 pzxid",
        },
      ).toEqual(order.map(([change]) => change));
      t.expect(new Set(order.map(([, zxid]) => zxid)).size, {
        en: "Different zxids of these 6 changes",
        zh: "这 6 次改动中不同的 zxid 个数",
      }).toBe(6);
    },
  );

  lab.test(
    "nodes.stat",
    {
      en: "Each change updates only its own fields of the Stat",
      zh: "每种改动只更新 Stat 里对应的字段",
    },
    (t) => {
      const tree = treeOf(t, "/app");
      const created = tree.exists("/app");
      const zxid = created?.czxid ?? 0;
      const expectStat = (
        stat: Stat | undefined,
        after: Text,
        [czxid, mzxid, pzxid, version]: number[],
      ) =>
        t
          .expect(
            { czxid: stat?.czxid, mzxid: stat?.mzxid, pzxid: stat?.pzxid, version: stat?.version },
            {
              en: `/app was created with zxid ${zxid}. Its Stat ${after.en}`,
              zh: `/app 创建时的 zxid 是 ${zxid}。${after.zh}，它的 Stat`,
            },
          )
          .toEqual({ czxid, mzxid, pzxid, version });
      expectStat(
        tree.setData("/app", ""),
        { en: "as returned by setData with the same data", zh: "用相同的数据 setData 时" },
        [zxid, zxid + 1, zxid, 1],
      );
      tree.create("/app/a", "");
      tree.setData("/app/a", "new");
      expectStat(
        tree.getData("/app").stat,
        { en: "after a child was created and changed", zh: "创建并修改一个子节点之后" },
        [zxid, zxid + 1, zxid + 2, 1],
      );
      tree.delete("/app/a");
      expectStat(tree.exists("/app"), { en: "after the child was deleted", zh: "删除子节点之后" }, [
        zxid,
        zxid + 1,
        zxid + 4,
        1,
      ]);
      tree.delete("/app");
      tree.create("/app", "");
      expectStat(
        tree.exists("/app"),
        { en: "after it was deleted and created again", zh: "删除并重新创建之后" },
        [zxid + 6, zxid + 6, zxid + 6, 0],
      );
      expectStat(
        created,
        {
          en: "as read at the beginning, which later changes must not alter",
          zh: "最初读到的那一份不应随之后的改动而变化",
        },
        [zxid, zxid, zxid, 0],
      );
    },
  );

  lab.test(
    "nodes.refused",
    { en: "A refused request changes nothing", zh: "被拒绝的请求不做任何改动" },
    (t) => {
      const tree = treeOf(t, "/app", "/app/a", "/other");
      const state = () => ({
        root: { ...tree.exists("/") },
        app: { ...tree.exists("/app") },
        a: { ...tree.exists("/app/a") },
        data: tree.getData("/app").data,
      });
      const before = state();
      const requests: [string, () => unknown, string][] = [
        ["create(/app)", () => tree.create("/app", "new"), "NodeExists"],
        ["setData(/app, version 1)", () => tree.setData("/app", "new", 1), "BadVersion"],
        ["delete(/app/a, version 1)", () => tree.delete("/app/a", 1), "BadVersion"],
        ["delete(/app)", () => tree.delete("/app"), "NotEmpty"],
      ];
      for (const [name, request, code] of requests) {
        const last = tree.setData("/other", "").mzxid;
        t.expect(
          { code: outcome(t, request), ...state() },
          {
            en: `/app and /app/a are at version 0. The outcome of ${name}, and the znodes afterwards`,
            zh: `/app 和 /app/a 的版本都是 0。${name} 的结果，以及之后的各个 znode`,
          },
        ).toEqual({ code, ...before });
        t.expect(tree.setData("/other", "").mzxid, {
          en: `The last change had zxid ${last}, and then ${name} was refused, which must not use up a number. The zxid of the next change`,
          zh: `上一次变更的 zxid 是 ${last}，随后 ${name} 被拒绝，被拒绝的请求不应占用编号。下一次变更的 zxid`,
        }).toBe(last + 1);
      }
    },
  );

  lab.test(
    "nodes.prefix",
    {
      en: "A znode whose path begins with another one's is not its child",
      zh: "路径以另一个 znode 的路径开头，不等于是它的子节点",
    },
    (t) => {
      const tree = treeOf(t, "/app", "/apple");
      t.expect(
        {
          children: tree.getChildren("/app"),
          deletion: outcome(t, () => tree.delete("/app")),
          left: tree.getChildren("/"),
        },
        {
          en: "There are /app and /apple. The children of /app, the outcome of delete(/app), and the children of / after that",
          zh: "已有 /app 和 /apple。/app 的子节点、delete(/app) 的结果，以及之后 / 的子节点",
        },
      ).toEqual({ children: [], deletion: "OK", left: ["apple"] });
    },
  );
}
