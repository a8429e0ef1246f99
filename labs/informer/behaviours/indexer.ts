import { metaNamespaceKeyFunc, type Indexer, type Indexers, type Pod } from "@reconcile/api";
import { informerStateJson } from "@/labs/world/pod-watch/observe";
import { show, showAll } from "@/labs/world/pod-watch/pods";
import { frozen } from "@/labs/world/testing/given";
import { pod } from "./frozen-pod";
import { checkArrays } from "./checked-store";
import type { Builder, Context } from "./student";

/** Pods by their node, and by the words in their label "roles". */
const indexers: Indexers<Pod> = {
  node: ({ spec }) => (spec?.nodeName === undefined ? [] : [spec.nodeName]),
  role: ({ metadata }) => (metadata?.labels?.roles ?? "").split(" ").filter((role) => role !== ""),
};

/** A student's store as a process, so that the trace shows what is in it. */
function store(
  t: Context,
  by: Indexers<Pod> = indexers,
): { store: Indexer<Pod>; act: (what: string, action: () => void) => void } {
  const sim = t.sim();
  const host = sim.spawn(
    "store",
    () => ({
      start() {},
      store: new t.student.indexer.Cache<Pod>(metaNamespaceKeyFunc, frozen(by)),
    }),
    {
      observe: (component) => informerStateJson(component.store),
    },
  );
  const act = (what: string, action: () => void) => {
    sim.note(what);
    action();
    host.observe();
  };
  return { store: checkArrays(t, host.component!.store), act };
}

/** "an error" if the call throws, otherwise "nothing". */
export function thrownBy(call: () => unknown): string {
  try {
    call();
    return "nothing";
  } catch {
    return "an error";
  }
}

export function storeTests(lab: Builder): void {
  lab.test(
    "indexer.store",
    {
      en: "The store keeps the latest object for each key",
      zh: "本地缓存为每个 key 保存最新的对象",
    },
    (t) => {
      const { store: cache, act } = store(t, {});
      act("add web@1, db@2; update web@3", () => {
        cache.add(pod("web", 1));
        cache.add(pod("db", 2));
        cache.update(pod("web", 3));
      });
      t.expect(showAll(cache.list()), {
        en: "After add(web@1), add(db@2) and update(web@3), list() should return the latest version of each object",
        zh: "add(web@1)、add(db@2)、update(web@3) 之后，list() 应返回每个对象的最新版本",
      }).toEqual(["db@2", "web@3"]);
      t.expect(cache.listKeys().sort(), {
        en: "listKeys() should return the keys of both objects",
        zh: "listKeys() 应返回两个对象的 key",
      }).toEqual(["default/db", "default/web"]);
      t.expect(show(cache.getByKey("default/web")), {
        en: 'getByKey("default/web") should return the latest version of web',
        zh: 'getByKey("default/web") 应返回 web 的最新版本',
      }).toBe("web@3");
      t.expect(show(cache.get(pod("db", 99))), {
        en: "get(obj) should return the stored object with the same key as obj",
        zh: "get(obj) 应返回本地缓存里与 obj 同 key 的对象",
      }).toBe("db@2");
      act("delete db, and a tombstone of web", () => {
        cache.delete(pod("db", 9));
        cache.delete(frozen({ key: "default/web", obj: undefined }));
        cache.delete(pod("never", 1));
      });
      t.expect(showAll(cache.list()), {
        en: "The test deleted db, deleted web using a tombstone, and deleted an unknown object. The store should be empty",
        zh: "测试删除了 db，用墓碑删除了 web，又删除了一个不存在的对象。本地缓存应为空",
      }).toEqual([]);
      t.expect(show(cache.getByKey("default/web")), {
        en: "getByKey should return undefined for a deleted object",
        zh: "对已删除的对象，getByKey 应返回 undefined",
      }).toBe("nothing");
      const staging = { metadata: { name: "web", namespace: "staging", resourceVersion: "5" } };
      act("update web@4 in default, add web@5 in staging", () => {
        cache.update(pod("web", 4));
        cache.add(staging);
      });
      t.expect(showAll(cache.list()), {
        en: "update should add an unknown object, and default/web and staging/web should be stored separately",
        zh: "update 应加入原本不存在的对象，default/web 和 staging/web 应分别保存",
      }).toEqual(["web@4", "web@5"]);
    },
  );
}

export function indexerTests(lab: Builder): void {
  lab.test(
    "indexer.by-index",
    { en: "An index finds objects by value", zh: "索引按值查找对象" },
    (t) => {
      const { store: cache, act } = store(t);
      act("add a, b on n1; c on n2; d on no node", () => {
        for (const [name, node] of [
          ["b", "n1"],
          ["a", "n1"],
          ["c", "n2"],
        ] as const)
          cache.add(pod(name, 1, { node }));
        cache.add(pod("d", 1));
      });

      t.expect(showAll(cache.byIndex("node", "n1")), {
        en: 'byIndex("node", "n1") should return the two pods on that node',
        zh: 'byIndex("node", "n1") 应返回该节点上的两个 Pod',
      }).toEqual(["a@1", "b@1"]);
      t.expect(cache.indexKeys("node", "n1"), {
        en: 'indexKeys("node", "n1") should return the keys of the pods on that node, sorted',
        zh: 'indexKeys("node", "n1") 应返回该节点上各 Pod 的 key，并排好序',
      }).toEqual(["default/a", "default/b"]);
      t.expect(showAll(cache.byIndex("node", "n9")), {
        en: "byIndex should return an empty list for a value that no object has",
        zh: "没有对象具有该索引值时，byIndex 应返回空列表",
      }).toEqual([]);
      t.expect(showAll(cache.index("node", pod("x", 1, { node: "n2" }))), {
        en: 'index("node", obj) should return all objects on the same node as obj',
        zh: 'index("node", obj) 应返回与 obj 在同一节点上的对象',
      }).toEqual(["c@1"]);

      t.expect(
        thrownBy(() => cache.byIndex("zone", "z1")),
        {
          en: "byIndex should throw if the index does not exist",
          zh: "索引不存在时，byIndex 应抛出错误",
        },
      ).toBe("an error");
      for (const [call, find] of [
        ['indexKeys("zone", "z1")', () => cache.indexKeys("zone", "z1")],
        ['index("zone", obj)', () => cache.index("zone", pod("x", 1))],
      ] as const) {
        t.expect(thrownBy(find), {
          en: `${call} should throw if the index does not exist`,
          zh: `索引不存在时，${call} 应抛出错误`,
        }).toBe("an error");
      }

      t.expect(
        thrownBy(() => cache.byIndex("constructor", "z1")),
        {
          en: 'There is no index named "constructor", so byIndex should throw. Every plain object inherits a property of that name, which `Object.hasOwn` and a `Map` do not find',
          zh: '没有名为 "constructor" 的索引，byIndex 应抛出异常。普通对象都继承了这个同名属性，用 `Object.hasOwn` 或 `Map` 就不会误判',
        },
      ).toBe("an error");
      t.expect(cache.indexKeys("node", "n9"), {
        en: "indexKeys should return an empty list for a value that no object has",
        zh: "没有对象具有该索引值时，indexKeys 应返回空列表",
      }).toEqual([]);
      t.expect(showAll(cache.index("node", pod("a", 2))), {
        en: 'The pod passed as obj has no node, so index("node", obj) should return nothing. Use obj\'s own values, not those of the stored object with the same key',
        zh: 'obj 不在任何节点上，index("node", obj) 应返回空列表。索引值要根据传入的 obj 计算，不要用本地缓存里 key 相同的对象',
      }).toEqual([]);
      t.expect(showAll(cache.byIndex("role", "n1")), {
        en: 'The value "n1" exists only in the index "node", so byIndex("role", "n1") should return nothing',
        zh: 'n1 只是索引 node 的值，byIndex("role", "n1") 应返回空列表',
      }).toEqual([]);
    },
  );

  lab.test(
    "indexer.update",
    {
      en: "After an update, an object is no longer indexed under its old values",
      zh: "对象更新后，不能再通过旧的索引值找到它",
    },
    (t) => {
      const { store: cache, act } = store(t);
      act("add web on n1, update to n2", () => {
        cache.add(pod("web", 1, { node: "n1" }));
        cache.update(pod("web", 2, { node: "n2" }));
      });
      t.expect(
        { n1: showAll(cache.byIndex("node", "n1")), n2: showAll(cache.byIndex("node", "n2")) },
        {
          en: "An update moves web from n1 to n2, so it should be indexed only under n2",
          zh: "更新把 web 从 n1 移到了 n2，它只应出现在 n2 下",
        },
      ).toEqual({ n1: [], n2: ["web@2"] });
      act("add web on n3", () => {
        cache.add(pod("web", 3, { node: "n3" }));
      });
      t.expect(
        { n2: showAll(cache.byIndex("node", "n2")), n3: showAll(cache.byIndex("node", "n3")) },
        {
          en: "web is added again, on n3. Adding an existing key is an update, so it should be indexed only under n3",
          zh: "再次 add 了位于 n3 的 web。key 已存在时 add 就是更新，所以它只应出现在 n3 下",
        },
      ).toEqual({ n2: [], n3: ["web@3"] });
      act("update to no node", () => {
        cache.update(pod("web", 4));
      });
      t.expect(showAll(cache.byIndex("node", "n3")), {
        en: 'After an update that clears web\'s node, byIndex("node", "n3") should return nothing',
        zh: '更新后 web 不在任何节点上，byIndex("node", "n3") 应返回空列表',
      }).toEqual([]);
    },
  );

  lab.test(
    "indexer.delete",
    {
      en: "A deletion removes the object from all indexes, and removes unused index values",
      zh: "删除对象时更新所有索引，并清除不再使用的索引值",
    },
    (t) => {
      const { store: cache, act } = store(t);
      act("add a on n1, b on n2", () => {
        cache.add(pod("a", 1, { node: "n1" }));
        cache.add(pod("b", 2, { node: "n2" }));
      });
      act("delete a; b moves to n3", () => {
        cache.delete(pod("a", 3));
        cache.update(pod("b", 4, { node: "n3" }));
      });
      t.expect(showAll(cache.byIndex("node", "n1")), {
        en: "The stored pod is on n1, but the object passed to delete has no node. The pod should no longer be indexed under n1",
        zh: "删除 n1 上的 Pod 时，传入的对象没有写节点。仍应按本地缓存里的对象，把它从 n1 下移除",
      }).toEqual([]);
      t.expect(cache.listIndexFuncValues("node"), {
        en: "No pods are left on n1 or n2, so listIndexFuncValues should return only n3. Unused values would leak memory",
        zh: "n1 和 n2 上都已没有 Pod，listIndexFuncValues 只应返回 n3。留下不再使用的索引值会泄漏内存",
      }).toEqual(["n3"]);
      act("add c, d on n3; delete c with a tombstone", () => {
        cache.add(pod("c", 5, { node: "n3", labels: { roles: "front api" } }));
        cache.add(pod("d", 6, { node: "n3" }));
        cache.delete({ key: "default/c", obj: pod("c", 1, { node: "n1" }) });
      });
      t.expect(
        { n3: cache.indexKeys("node", "n3"), roles: cache.listIndexFuncValues("role") },
        {
          en: "Pod c is deleted using a tombstone with an older state. It should be removed from all its current index values, and the other pods on n3 should stay",
          zh: "用带有旧状态的墓碑删除了 c。应把它从当前的所有索引值下移除，n3 上的其他 Pod 应保留",
        },
      ).toEqual({ n3: ["default/b", "default/d"], roles: [] });
    },
  );

  lab.test(
    "indexer.several-values",
    {
      en: "An object can have several index values, but is returned only once",
      zh: "一个对象可以有多个索引值，但只返回一次",
    },
    (t) => {
      const { store: cache, act } = store(t);
      act("add web (front api), db (api)", () => {
        cache.add(pod("web", 1, { labels: { roles: "front api" } }));
        cache.add(pod("db", 2, { labels: { roles: "api" } }));
      });
      t.expect(showAll(cache.byIndex("role", "api")), {
        en: 'byIndex("role", "api") should return both pods with that role',
        zh: 'byIndex("role", "api") 应返回具有该角色的两个 Pod',
      }).toEqual(["db@2", "web@1"]);
      t.expect(showAll(cache.index("role", pod("x", 1, { labels: { roles: "front api" } }))), {
        en: 'The pod web matches both of obj\'s roles, but index("role", obj) should return it only once',
        zh: 'web 匹配 obj 的两个角色，但 index("role", obj) 只应返回它一次',
      }).toEqual(["db@2", "web@1"]);
      act("web loses front", () => cache.update(pod("web", 3, { labels: { roles: "api" } })));
      t.expect(
        {
          front: showAll(cache.byIndex("role", "front")),
          api: showAll(cache.byIndex("role", "api")),
        },
        {
          en: 'An update removes the role "front" from the pod web, so it should be indexed only under "api"',
          zh: "更新去掉了 web 的角色 front，它只应出现在 api 下",
        },
      ).toEqual({ front: [], api: ["db@2", "web@3"] });
      act("db changes from api to cache and batch", () =>
        cache.update(pod("db", 4, { labels: { roles: "cache batch" } })),
      );
      t.expect(showAll(cache.index("role", pod("x", 1, { labels: { roles: "none api batch" } }))), {
        en: 'web and db each share one role with obj, so index("role", obj) should return both',
        zh: 'web 和 db 各有一个角色与 obj 相同，index("role", obj) 应返回两者',
      }).toEqual(["db@4", "web@3"]);
    },
  );

  lab.test(
    "indexer.replace",
    {
      en: "replace removes all previous objects from the store and its indexes",
      zh: "replace 清除原有的所有内容，索引也不例外",
    },
    (t) => {
      const { store: cache, act } = store(t);
      act("add a on n1; replace by b on n1, c on n2", () => {
        cache.add(pod("a", 1, { node: "n1" }));
        cache.replace(frozen([pod("b", 2, { node: "n1" }), pod("c", 3, { node: "n2" })]), "3");
      });
      t.expect(
        { all: showAll(cache.list()), n1: showAll(cache.byIndex("node", "n1")) },
        {
          en: 'After replace([b, c]), the previously stored pod "a" should be gone from both the store and the index',
          zh: "replace([b, c]) 之后，原有的 Pod a 应从本地缓存和索引中消失",
        },
      ).toEqual({ all: ["b@2", "c@3"], n1: ["b@2"] });
      act("replace by nothing", () => cache.replace([], "4"));
      t.expect(
        {
          all: cache.listKeys(),
          nodes: cache.listIndexFuncValues("node"),
          n1: cache.indexKeys("node", "n1"),
        },
        {
          en: "After replace([]), the store and its indexes should be empty",
          zh: "replace([]) 之后，本地缓存和索引都应为空",
        },
      ).toEqual({ all: [], nodes: [], n1: [] });
    },
  );

  lab.test(
    "indexer.add-indexers",
    {
      en: "A new index includes the objects that are already stored",
      zh: "后加的索引也包含已有的对象",
    },
    (t) => {
      const { store: cache, act } = store(t, {});
      act("add a on n1, then the index", () => {
        cache.add(pod("a", 1, { node: "n1" }));
        cache.addIndexers(frozen(indexers));
      });
      t.expect(showAll(cache.byIndex("node", "n1")), {
        en: 'A pod was stored before the index was added. byIndex("node", "n1") should still find it',
        zh: 'Pod 在添加索引之前就已存入，byIndex("node", "n1") 仍应能找到它',
      }).toEqual(["a@1"]);
      t.expect(
        thrownBy(() => cache.addIndexers({ node: () => [] })),
        {
          en: "addIndexers should throw if the index name is taken",
          zh: "索引名已被占用时，addIndexers 应抛出错误",
        },
      ).toBe("an error");
      act("add b, then two more indexes, then c", () => {
        cache.add(pod("b", 2, { node: "n1" }));
        cache.addIndexers({ first: () => ["x"], second: () => ["y"] });
        cache.add(pod("c", 3, { node: "n1" }));
      });
      for (const [name, value] of [
        ["node", "n1"],
        ["first", "x"],
        ["second", "y"],
      ] as const) {
        t.expect(showAll(cache.byIndex(name, value)), {
          en: `Two pods were stored before two new indexes were added, and one after. byIndex("${name}", "${value}") should find all three`,
          zh: `添加两个新索引之前存入了两个 Pod，之后又存入一个。byIndex("${name}", "${value}") 应找到全部三个`,
        }).toEqual(["a@1", "b@2", "c@3"]);
      }
      t.expect(Object.keys(cache.getIndexers()).sort(), {
        en: "getIndexers() should return both the original and the added indexes",
        zh: "getIndexers() 应返回原有的和后加的索引",
      }).toEqual(["first", "node", "role", "second"]);
    },
  );
}
