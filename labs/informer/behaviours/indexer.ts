import { metaNamespaceKeyFunc, type Indexer, type Indexers, type Pod } from "@reconcile/api";
import { informerStateJson } from "@/labs/world/pod-watch/observe";
import { pod, show, showAll } from "@/labs/world/pod-watch/pods";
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
    () => ({ start() {}, store: new t.student.indexer.Cache<Pod>(metaNamespaceKeyFunc, by) }),
    {
      observe: (component) => informerStateJson(component.store),
    },
  );
  const act = (what: string, action: () => void) => {
    sim.note(what);
    action();
    host.observe();
  };
  return { store: host.component!.store, act };
}

/** "an error" if the call throws, otherwise "nothing". */
function thrownBy(call: () => unknown): string {
  try {
    call();
    return "nothing";
  } catch {
    return "an error";
  }
}

export function indexerTests(lab: Builder): void {
  lab.test(
    "indexer.store",
    { en: "The store keeps the latest object for each key", zh: "存储为每个 key 保存最新的对象" },
    (t) => {
      const { store: cache, act } = store(t, {});
      act("add web@1, db@2; update web@3", () => {
        cache.add(pod("web", 1));
        cache.add(pod("db", 2));
        cache.update(pod("web", 3));
      });
      t.expect(showAll(cache.list()), {
        en: "list() after add(web@1), add(db@2), update(web@3)",
        zh: "add(web@1)、add(db@2)、update(web@3) 之后的 list()",
      }).toEqual(["db@2", "web@3"]);
      t.expect(cache.listKeys().sort(), { en: "listKeys()", zh: "listKeys()" }).toEqual([
        "default/db",
        "default/web",
      ]);
      t.expect(show(cache.getByKey("default/web")), {
        en: 'getByKey("default/web")',
        zh: 'getByKey("default/web")',
      }).toBe("web@3");
      t.expect(show(cache.get(pod("db", 99))), {
        en: "get(obj), which returns the stored object with the key of obj",
        zh: "get(obj) 返回 obj 的 key 下保存的对象",
      }).toBe("db@2");
      act("delete db, and a tombstone of web", () => {
        cache.delete(pod("db", 9));
        cache.delete({ key: "default/web", obj: undefined });
        cache.delete(pod("never", 1));
      });
      t.expect(showAll(cache.list()), {
        en: "list() after deleting db, then web with a tombstone { key, obj }, then an object that is not stored",
        zh: "先删除 db，再用墓碑 { key, obj } 删除 web，再删除一个不存在的对象；之后的 list()",
      }).toEqual([]);
      t.expect(show(cache.getByKey("default/web")), {
        en: "getByKey for a deleted object",
        zh: "已删除对象的 getByKey",
      }).toBe("nothing");
      const staging = { metadata: { name: "web", namespace: "staging", resourceVersion: "5" } };
      act("update web@4 in default, add web@5 in staging", () => {
        cache.update(pod("web", 4));
        cache.add(staging);
      });
      t.expect(showAll(cache.list()), {
        en: "list() after update(default/web@4) on an empty store, and add(staging/web@5)",
        zh: "对空的存储调用 update(default/web@4)，再 add(staging/web@5) 之后的 list()",
      }).toEqual(["web@4", "web@5"]);
    },
  );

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
        en: 'byIndex("node", "n1"), where a and b run',
        zh: 'byIndex("node", "n1")：b 和 a 在这个节点上',
      }).toEqual(["a@1", "b@1"]);
      t.expect(cache.indexKeys("node", "n1"), {
        en: 'indexKeys("node", "n1"), sorted',
        zh: 'indexKeys("node", "n1")，按字典序',
      }).toEqual(["default/a", "default/b"]);
      t.expect(showAll(cache.byIndex("node", "n9")), {
        en: "byIndex for a value that no object has",
        zh: "没有对象具有该值时的 byIndex",
      }).toEqual([]);
      t.expect(showAll(cache.index("node", pod("x", 1, { node: "n2" }))), {
        en: 'index("node", obj), which returns all objects on the same node as obj',
        zh: 'index("node", obj)：与 obj 在同一节点上的对象',
      }).toEqual(["c@1"]);
      t.expect(
        thrownBy(() => cache.byIndex("zone", "z1")),
        {
          en: "What byIndex throws if there is no such index",
          zh: "索引不存在时，byIndex 抛出的错误",
        },
      ).toBe("an error");
      for (const [call, find] of [
        ['indexKeys("zone", "z1")', () => cache.indexKeys("zone", "z1")],
        ['index("zone", obj)', () => cache.index("zone", pod("x", 1))],
      ] as const)
        t.expect(thrownBy(find), {
          en: `What ${call} throws if there is no such index`,
          zh: `索引不存在时，${call} 抛出的错误`,
        }).toBe("an error");
      t.expect(cache.indexKeys("node", "n9"), {
        en: "indexKeys for a value that no object has",
        zh: "没有对象具有该值时的 indexKeys",
      }).toEqual([]);
      t.expect(showAll(cache.index("node", pod("a", 2))), {
        en: 'index("node", obj) for an obj without a node. The values of obj count, not those of the stored a',
        zh: 'obj 不在任何节点上时的 index("node", obj)。以 obj 自己的索引值为准，而不是存储里的 a',
      }).toEqual([]);
      t.expect(showAll(cache.byIndex("role", "n1")), {
        en: 'byIndex("role", "n1"). n1 is a value of the index "node" only',
        zh: 'byIndex("role", "n1")：n1 只是索引 node 的值',
      }).toEqual([]);
    },
  );

  lab.test(
    "indexer.update",
    {
      en: "An update removes the object from its old index values",
      zh: "更新时从旧的索引值中移除",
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
          en: "web was added on n1; an update moves it to n2. Pods by node",
          zh: "web 先在 n1 上加入，之后更新为 n2。按节点列出的 Pod",
        },
      ).toEqual({ n1: [], n2: ["web@2"] });
      act("add web on n3", () => {
        cache.add(pod("web", 3, { node: "n3" }));
      });
      t.expect(
        { n2: showAll(cache.byIndex("node", "n2")), n3: showAll(cache.byIndex("node", "n3")) },
        {
          en: "web is added again, on n3. An add of an existing key is an update. Pods by node",
          zh: "随后又 add 了一次 web，在 n3 上：key 已经存在时，add 就是更新。按节点列出的 Pod",
        },
      ).toEqual({ n2: [], n3: ["web@3"] });
      act("update to no node", () => {
        cache.update(pod("web", 4));
      });
      t.expect(showAll(cache.byIndex("node", "n3")), {
        en: 'After an update, web is on no node. byIndex("node", "n3")',
        zh: '更新后 web 不在任何节点上：byIndex("node", "n3")',
      }).toEqual([]);
    },
  );

  lab.test(
    "indexer.delete",
    {
      en: "A deletion removes the object from all indexes, and leaves no empty values",
      zh: "删除对象时从索引中移除，也不留下空的值",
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
        en: 'byIndex("node", "n1") after a was deleted with an object that has no node',
        zh: '用一个没有写节点的对象删除 a 之后的 byIndex("node", "n1")',
      }).toEqual([]);
      t.expect(cache.listIndexFuncValues("node"), {
        en: "listIndexFuncValues after a was deleted from n1, and b moved from n2 to n3. Values without objects must be removed, or they fill the memory over time",
        zh: "listIndexFuncValues：n1 上的 a 已删除，b 从 n2 移到 n3。最后一个对象离开后，值本身也要去掉，否则几个月后内存里全是空的值",
      }).toEqual(["n3"]);
      act("add c, d on n3; delete c with a tombstone", () => {
        cache.add(pod("c", 5, { node: "n3", labels: { roles: "front api" } }));
        cache.add(pod("d", 6, { node: "n3" }));
        cache.delete({ key: "default/c", obj: pod("c", 1, { node: "n1" }) });
      });
      t.expect(
        { n3: cache.indexKeys("node", "n3"), roles: cache.listIndexFuncValues("role") },
        {
          en: "b, c and d are on n3, and only c has roles (front, api). c is deleted with a tombstone of an older state. The keys for n3, and the values of the index role",
          zh: "b、c、d 都在 n3 上，只有 c 有角色（front、api）。用带有旧状态的墓碑删除 c 之后，n3 下的 key，以及索引 role 的值",
        },
      ).toEqual({ n3: ["default/b", "default/d"], roles: [] });
    },
  );

  lab.test(
    "indexer.several-values",
    {
      en: "An object can have several values, but is returned only once",
      zh: "一个对象可以有多个索引值，但只返回一次",
    },
    (t) => {
      const { store: cache, act } = store(t);
      act("add web (front api), db (api)", () => {
        cache.add(pod("web", 1, { labels: { roles: "front api" } }));
        cache.add(pod("db", 2, { labels: { roles: "api" } }));
      });
      t.expect(showAll(cache.byIndex("role", "api")), {
        en: 'byIndex("role", "api")',
        zh: 'byIndex("role", "api")',
      }).toEqual(["db@2", "web@1"]);
      t.expect(showAll(cache.index("role", pod("x", 1, { labels: { roles: "front api" } }))), {
        en: 'index("role", obj) for an obj with front and api. web has both, and must be returned once',
        zh: 'obj 同时有 front 和 api 时的 index("role", obj)：web 两者都有，也只返回一次',
      }).toEqual(["db@2", "web@1"]);
      act("web loses front", () => cache.update(pod("web", 3, { labels: { roles: "api" } })));
      t.expect(
        {
          front: showAll(cache.byIndex("role", "front")),
          api: showAll(cache.byIndex("role", "api")),
        },
        {
          en: "After an update, web has api but no longer front",
          zh: "更新之后，web 只剩 api，不再有 front",
        },
      ).toEqual({ front: [], api: ["db@2", "web@3"] });
      act("db changes from api to cache and batch", () =>
        cache.update(pod("db", 4, { labels: { roles: "cache batch" } })),
      );
      t.expect(showAll(cache.index("role", pod("x", 1, { labels: { roles: "none api batch" } }))), {
        en: 'web has api, and db has cache and batch. index("role", obj) for an obj with none, api and batch. One shared value is enough',
        zh: 'web 有 api，db 有 cache 和 batch。obj 有 none、api、batch 时的 index("role", obj)：有一个值相同就算匹配',
      }).toEqual(["db@4", "web@3"]);
    },
  );

  lab.test(
    "indexer.replace",
    {
      en: "replace removes everything stored before, also from the indexes",
      zh: "replace 清除原有的所有内容，索引也不例外",
    },
    (t) => {
      const { store: cache, act } = store(t);
      act("add a on n1; replace by b on n1, c on n2", () => {
        cache.add(pod("a", 1, { node: "n1" }));
        cache.replace([pod("b", 2, { node: "n1" }), pod("c", 3, { node: "n2" })], "3");
      });
      t.expect(
        { all: showAll(cache.list()), n1: showAll(cache.byIndex("node", "n1")) },
        {
          en: "a on n1 was stored, then replace([b on n1, c on n2])",
          zh: "原来有 n1 上的 a；之后 replace([n1 上的 b, n2 上的 c])",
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
          en: "After replace([]): the keys, the values of the index node, and its keys for n1",
          zh: "replace([]) 之后：所有的 key、索引 node 的值，以及 n1 下的 key",
        },
      ).toEqual({ all: [], nodes: [], n1: [] });
    },
  );

  lab.test(
    "indexer.add-indexers",
    {
      en: "A new index also contains the objects that are already stored",
      zh: "后加的索引也包含已有的对象",
    },
    (t) => {
      const { store: cache, act } = store(t, {});
      act("add a on n1, then the index", () => {
        cache.add(pod("a", 1, { node: "n1" }));
        cache.addIndexers(indexers);
      });
      t.expect(showAll(cache.byIndex("node", "n1")), {
        en: 'a was stored before the index was added. byIndex("node", "n1")',
        zh: 'a 在索引之前加入：byIndex("node", "n1")',
      }).toEqual(["a@1"]);
      t.expect(
        thrownBy(() => cache.addIndexers({ node: () => [] })),
        {
          en: "What addIndexers throws if the name is taken",
          zh: "索引名已被占用时，addIndexers 抛出的错误",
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
      ] as const)
        t.expect(showAll(cache.byIndex(name, value)), {
          en: `a and b were stored, then the indexes first and second were added, then c. All three have the value. byIndex("${name}", "${value}")`,
          zh: `先存入 a 和 b，再添加索引 first 和 second，最后存入 c。三个对象都有这个值：byIndex("${name}", "${value}")`,
        }).toEqual(["a@1", "b@2", "c@3"]);
      t.expect(Object.keys(cache.getIndexers()).sort(), {
        en: "The names in getIndexers()",
        zh: "getIndexers() 里的索引名",
      }).toEqual(["first", "node", "role", "second"]);
    },
  );
}
