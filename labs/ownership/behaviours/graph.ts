import type { KubernetesObject } from "@reconcile/api";
import { checkReturnType, optionalObjectType } from "@/labs/world/testing/return-type";
import { expectEach } from "@/labs/world/testing/expect-each";
import { frozen } from "@/labs/world/testing/given";
import { addressOf, referenceTo, Store } from "../play/store";
import { referencesOf, uidOf, versionOf } from "../starter/objects";
import type { Builder, Context } from "./student";

/** A store to make objects with, and the student's graph, which learns only what the test tells it. */
export function graphScene(t: Context) {
  const store = new Store();
  const graph = new t.student.graph.OwnerGraph();
  return {
    store,
    graph,
    add: (...args: Parameters<Store["create"]>): KubernetesObject => {
      const object = frozen(store.create(...args));
      graph.set(object);
      return object;
    },
    dependents: (owner: KubernetesObject) => graph.dependentsOf(uidOf(owner)).map(addressOf).sort(),
    /** The UID of the owner that the graph finds for the object's first reference. */
    owner: (dependent: KubernetesObject) => {
      const owner = graph.ownerOf(frozen(dependent), frozen(referencesOf(dependent)[0]!));
      checkReturnType(t, "ownerOf", optionalObjectType, owner);
      return owner?.metadata?.uid;
    },
  };
}

export function graphTests(lab: Builder): void {
  lab.test(
    "graph.objects",
    { en: "Objects are kept by UID, not by name", zh: "对象按 UID 保存，而不是按名字" },
    (t) => {
      const { store, graph, add } = graphScene(t);
      const old = add("Pod/a");
      store.delete("Pod/a");
      const renewed = add("Pod/a");
      t.expect(graph.get(uidOf(old)), {
        en: "Two pods named a were set, with different UIDs. get should still return the first",
        zh: "先后 set 了两个名为 a、UID 不同的 Pod。get 应当仍能返回第一个",
      }).toEqual(old);
      graph.delete(uidOf(old));
      graph.delete("uid-unknown");
      expectEach(
        t,
        [graph.get(uidOf(old)), graph.get(uidOf(renewed))],
        {
          en: "Two pods named a were set, with different UIDs, and the first was deleted. get should return undefined for it, and still return the second",
          zh: "先后 set 了两个都叫 a、UID 不同的 Pod，然后删除了第一个。get 对它应返回 undefined，对第二个则仍应返回该 Pod",
        },
        [
          { en: "get for the first pod", zh: "对第一个 Pod 调用 get" },
          { en: "get for the second pod", zh: "对第二个 Pod 调用 get" },
        ],
      ).toEqual([undefined, renewed]);
    },
  );

  lab.test(
    "graph.dependents",
    { en: "dependentsOf finds the direct dependents", zh: "dependentsOf 找出直接的依赖对象" },
    (t) => {
      const { add, dependents } = graphScene(t);
      const shop = add("Deployment/shop");
      const blog = add("Deployment/blog");
      const pod = add("Pod/a", [add("ReplicaSet/shop-1", [shop])]);
      add("ConfigMap/shared", [shop, blog]);
      t.expect(dependents(shop), {
        en: "shop owns a ReplicaSet, which owns a pod, and shares a ConfigMap with blog. The dependents of shop",
        zh: "shop 拥有一个 ReplicaSet（它又拥有一个 Pod），还与 blog 共同拥有一个 ConfigMap。shop 的依赖对象",
      }).toEqual(["ConfigMap/shared", "ReplicaSet/shop-1"]);
      t.expect(dependents(blog), {
        en: "shop and blog both own a ConfigMap. The dependents of blog, its second owner",
        zh: "shop 和 blog 都是同一个 ConfigMap 的属主。第二个属主 blog 的依赖对象",
      }).toEqual(["ConfigMap/shared"]);
      t.expect(dependents(pod), {
        en: "The dependents of a pod that owns nothing",
        zh: "不拥有任何对象的 Pod 的依赖对象",
      }).toEqual([]);
    },
  );

  lab.test(
    "graph.any-order",
    {
      en: "An edge can exist before its owner, and after it",
      zh: "属主出现之前、消失之后，边都可以存在",
    },
    (t) => {
      const { store, graph, add, dependents } = graphScene(t);
      const web = frozen(store.create("ReplicaSet/web"));
      add("Pod/a", [web]);
      expectEach(
        t,
        [dependents(web), graph.get(uidOf(web))],
        {
          en: "A pod arrived before its owner. dependentsOf should find the pod, and get should not find the owner",
          zh: "Pod 比属主先到。dependentsOf 应能找到这个 Pod，get 则不应找到属主",
        },
        ["dependentsOf", "get"],
      ).toEqual([["Pod/a"], undefined]);
      graph.set(web);
      graph.set(store.patch("ReplicaSet/web", { labels: { tier: "front" } }));
      t.expect(dependents(web), {
        en: "A pod arrived before its owner. The owner then arrived, and was updated. Its dependents",
        zh: "Pod 比属主先到。随后属主到达，又更新了一次。属主的依赖对象",
      }).toEqual(["Pod/a"]);
      graph.delete(uidOf(web));
      t.expect(dependents(web), {
        en: "The owner was deleted, so the collector needs its dependents now. dependentsOf",
        zh: "属主被删除了，回收器此时正需要它的依赖对象。dependentsOf 的结果",
      }).toEqual(["Pod/a"]);
    },
  );

  lab.test(
    "graph.changes",
    { en: "Edges follow updates and deletions", zh: "边随着更新和删除而变化" },
    (t) => {
      const { store, graph, add, dependents } = graphScene(t);
      const web = add("ReplicaSet/web");
      const api = add("ReplicaSet/api");
      const db = add("ReplicaSet/db");
      add("Pod/a", [web]);
      const b = add("Pod/b", [web, db]);
      graph.set(store.patch("Pod/a", { ownerReferences: [referenceTo(api)] }));
      t.expect(
        { web: dependents(web), api: dependents(api) },
        {
          en: "Pod a moved from web to api, and b stayed. The dependents of both",
          zh: "Pod a 的属主从 web 改成了 api，b 不变。两者的依赖对象",
        },
      ).toEqual({ web: ["Pod/b"], api: ["Pod/a"] });
      const newest = store.patch("Pod/a", { labels: { tier: "front" } });
      graph.set(newest);
      if (referencesOf(newest).length === 0 && graph.dependentsOf(uidOf(api)).length === 0) {
        t.fail({
          en: "Your graph removed the owner references from a pod that it was given. The cache shares that object, so change only the graph's own data.",
          zh: "你的图删掉了传入的 Pod 的属主引用。这个对象由缓存共享，请只修改图自己的数据。",
        });
      }
      t.expect(graph.dependentsOf(uidOf(api)).map(versionOf), {
        en: "Pod a moved from web to api, and then got a label. dependentsOf(api) should return its newest version, once",
        zh: "Pod a 的属主从 web 换成了 api，随后它又加了一个标签。dependentsOf(api) 应当只返回它的最新版本",
      }).toEqual([versionOf(newest)]);
      graph.delete(uidOf(b));
      t.expect([...dependents(web), ...dependents(db)], {
        en: "Pod b was deleted. The dependents of its two owners",
        zh: "Pod b 被删除了。它的两个属主的依赖对象",
      }).toEqual([]);
    },
  );

  lab.test(
    "graph.owner",
    {
      en: "ownerOf needs the UID, the kind and the name",
      zh: "ownerOf 要求 UID、类型和名字都一致",
    },
    (t) => {
      const { store, add, owner } = graphScene(t);
      const web = add("ReplicaSet/web");
      t.expect(owner(store.create("Pod/a", [web])), {
        en: "The UID of the owner that ownerOf finds for a correct reference",
        zh: "引用完全正确时，ownerOf 找到的属主的 UID",
      }).toBe(uidOf(web));
      for (const field of ["uid", "kind", "name"]) {
        t.expect(owner(store.create("Pod/b", [referenceTo(web, { [field]: "other" })])), {
          en: `The reference has another ${field} than the owner, so ownerOf should find nothing`,
          zh: `引用的 ${field} 与属主不一致，ownerOf 不应找到属主`,
        }).toBe(undefined);
      }
    },
  );

  lab.test(
    "graph.namespaces",
    { en: "A reference cannot point into another namespace", zh: "引用不能指向别的命名空间" },
    (t) => {
      const { add, owner } = graphScene(t);
      const web = add("ReplicaSet/web");
      const node = add("Node/n1");
      const cases = [
        ["Pod/staging/a", web, undefined],
        ["PersistentVolume/disk", web, undefined],
        ["Pod/staging/b", node, uidOf(node)],
        ["PersistentVolume/local", node, uidOf(node)],
      ] as const;
      for (const [at, named, expected] of cases) {
        t.expect(owner(add(at, [named])), {
          en: `ReplicaSet/web is in the namespace default, and nodes and volumes are cluster-scoped. ${at} names ${addressOf(named)}. The UID that ownerOf finds`,
          zh: `ReplicaSet/web 在 default 命名空间，节点和卷是集群级对象。${at} 引用了 ${addressOf(named)}。ownerOf 找到的 UID`,
        }).toBe(expected);
      }
    },
  );

  lab.test(
    "graph.no-scan",
    { en: "dependentsOf doesn't search all objects", zh: "dependentsOf 不遍历所有对象" },
    (t) => {
      const { store, graph, add, dependents } = graphScene(t);
      const web = add("ReplicaSet/web");
      const { metadata } = store.create("Pod/unrelated", [add("ReplicaSet/api")]);
      let reads = 0;
      graph.set({
        kind: "Pod",
        get metadata() {
          reads++;
          return metadata;
        },
      });
      reads = 0;
      dependents(web);
      t.expect(reads, {
        en: "dependentsOf runs for every deletion in the cluster. The number of times that it read an unrelated pod",
        zh: "集群里每删除一个对象都会调用 dependentsOf。它读取无关 Pod 的次数",
      }).toBe(0);
    },
  );
}
