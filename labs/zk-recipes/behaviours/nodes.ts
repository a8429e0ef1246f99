import type { Stat } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import { expectEach } from "@/labs/world/testing/expect-each";
import type { Builder } from "./student";
import { outcome, treeOf } from "./tree";

export function nodesTests(lab: Builder): void {
  lab.test(
    "nodes.create",
    { en: "A znode that was created can be read", zh: "创建的 znode 可以读取" },
    (t) => {
      const tree = treeOf(t);
      t.expect(tree.create("/app", "v1"), {
        en: 'create("/app", "v1") should return the path',
        zh: 'create("/app", "v1") 应返回路径',
      }).toBe("/app");
      t.expect(tree.getData("/app").data, {
        en: 'After create("/app", "v1"), getData("/app") should return that data',
        zh: 'create("/app", "v1") 之后，getData("/app") 应返回这份数据',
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
          en: "/app does not exist, so create(/app/config) and getData(/app) should fail, and exists(/app) should return undefined",
          zh: "/app 不存在，create(/app/config) 和 getData(/app) 应当失败，exists(/app) 应返回 undefined",
        },
      ).toEqual({ create: "NoNode", getData: "NoNode", exists: undefined });
      t.expect(
        {
          setData: outcome(t, () => tree.setData("/app", "")),
          getChildren: outcome(t, () => tree.getChildren("/app")),
        },
        {
          en: "/app does not exist, so setData and getChildren should fail with NoNode",
          zh: "/app 不存在，setData 和 getChildren 应抛出 NoNode",
        },
      ).toEqual({ setData: "NoNode", getChildren: "NoNode" });
    },
  );

  lab.test(
    "nodes.twice",
    {
      en: "Creating an existing znode fails",
      zh: "创建已存在的 znode 会失败",
    },
    (t) => {
      const tree = treeOf(t);
      tree.create("/master", "a");
      const second = outcome(t, () => tree.create("/master", "b"));
      t.expect(
        { result: second, data: tree.getData("/master").data },
        {
          en: "A second create of /master should fail and leave its data unchanged",
          zh: "第二次创建 /master 应当失败，且不改变它的数据",
        },
      ).toEqual({ result: "NodeExists", data: "a" });
    },
  );

  lab.test(
    "nodes.children",
    { en: "Each znode lists its own children", zh: "每个 znode 只列出自己的子节点" },
    (t) => {
      const tree = treeOf(t, "/app", "/app/a", "/app/b", "/app/a/deep", "/other");
      expectEach(
        t,
        ["/", "/app", "/app/b"].map((path) => [...tree.getChildren(path)].sort()),
        {
          en: "The tree has /app, /app/a, /app/b, /app/a/deep and /other. getChildren should return the names of direct children only",
          zh: "树里有 /app、/app/a、/app/b、/app/a/deep 和 /other。getChildren 只应返回直接子节点的名称",
        },
        ['getChildren("/")', 'getChildren("/app")', 'getChildren("/app/b")'],
      ).toEqual([["app", "other"], ["a", "b"], []]);
      t.expect(tree.exists("/app")?.numChildren, {
        en: "/app has two direct children, so numChildren should be 2",
        zh: "/app 有两个直接子节点，numChildren 应是 2",
      }).toBe(2);
    },
  );

  lab.test(
    "nodes.set",
    { en: "Each setData increments the version", zh: "每次 setData，版本号加一" },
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
          en: "/app was created, then setData was called twice. Its version should go 0, 1, 2, and it should hold the latest data",
          zh: "创建 /app 之后调用了两次 setData。版本号应依次是 0、1、2，数据应是最后写入的",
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
        en: "Two clients both called setData with version 0, and the second should fail. The two results, followed by the stored data",
        zh: "两个客户端都带着版本 0 调用 setData，第二个应当失败。两次的结果和最终的数据",
      }).toEqual(["OK", "BadVersion", "by a"]);
      t.expect(
        outcome(t, () => tree.setData("/app", "whatever it was", -1)),
        {
          en: "setData with version -1 should always succeed",
          zh: "版本为 -1 的 setData 应总是成功",
        },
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
      t.expect(
        {
          firstDelete: first,
          children: tree.getChildren("/app"),
          secondDelete: outcome(t, () => tree.delete("/app")),
        },
        {
          en: "Deleting /app should fail while it has a child, and succeed after the child is deleted",
          zh: "/app 还有子节点时，删除应当失败；删除子节点之后应当成功",
        },
      ).toEqual({ firstDelete: "NotEmpty", children: [], secondDelete: "OK" });
      t.expect(
        outcome(t, () => tree.delete("/app")),
        { en: "Deleting /app again should fail with NoNode", zh: "再次删除 /app 应抛出 NoNode" },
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
        {
          "version 0": outcome(t, () => tree.delete("/app", 0)),
          "version 1": outcome(t, () => tree.delete("/app", 1)),
        },
        {
          en: "/app is at version 1, so delete should succeed only with that version",
          zh: "/app 的版本是 1，只有带着这个版本的 delete 才应成功",
        },
      ).toEqual({ "version 0": "BadVersion", "version 1": "OK" });
    },
  );

  lab.test(
    "nodes.zxid",
    {
      en: "Every change gets a zxid, which the affected znodes record",
      zh: "每次改动都有一个 zxid，并记录在受影响的 znode 上",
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
          en: "Each change should record a higher zxid than the last: in czxid for a creation, mzxid for setData, and the parent's pzxid when its children change. Changes sorted by zxid",
          zh: "每次改动记录的 zxid 都应比上一次大：创建记在 czxid，setData 记在 mzxid，子节点变化记在父节点的 pzxid。按 zxid 排序的改动",
        },
      ).toEqual(order.map(([change]) => change));
      t.expect(new Set(order.map(([, zxid]) => zxid)).size, {
        en: "Six changes should have six different zxids. Distinct zxids",
        zh: "六次改动的 zxid 应各不相同。不同 zxid 的个数",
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
              en: `/app was created with zxid ${zxid}. Its Stat is wrong ${after.en}`,
              zh: `/app 创建时的 zxid 是 ${zxid}。${after.zh}，它的 Stat 有误`,
            },
          )
          .toEqual({ czxid, mzxid, pzxid, version });

      expectStat(
        tree.setData("/app", ""),
        {
          en: "in the value returned by a setData that wrote the same data",
          zh: "用相同的数据 setData 之后",
        },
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
          en: "in the copy that the test read at the start (later changes should not alter that copy)",
          zh: "后续改动不应影响最初读到的副本，但再次检查这份副本时",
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
            en: `/app and /app/a are at version 0. ${name} should be rejected and change nothing`,
            zh: `/app 和 /app/a 的版本都是 0。${name} 应被拒绝，且不做任何改动`,
          },
        ).toEqual({ code, ...before });
        t.expect(tree.setData("/other", "").mzxid, {
          en: `The last change had zxid ${last}, and then ${name} was rejected. A rejected request should not use up a zxid. zxid of the next change`,
          zh: `上一次改动的 zxid 是 ${last}，随后 ${name} 被拒绝。被拒绝的请求不应占用 zxid。下一次改动的 zxid`,
        }).toBe(last + 1);
      }
    },
  );

  lab.test(
    "nodes.prefix",
    {
      en: "A shared path prefix does not make one znode a child of another",
      zh: "路径前缀相同不代表父子关系",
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
          en: "/apple is not a child of /app. /app should have no children, and deleting it should leave /apple",
          zh: "/apple 不是 /app 的子节点。/app 应没有子节点，删除它之后 /apple 应当还在",
        },
      ).toEqual({ children: [], deletion: "OK", left: ["apple"] });
    },
  );
}
