import { referenceTo } from "../play/store";
import { chaos } from "./chaos";
import { callOnce, expectObjects, held, inject, newRig, startCollector, writes } from "./scene";
import type { Builder } from "./student";

export function backgroundTests(lab: Builder): void {
  lab.test(
    "background.cascade",
    { en: "A deletion cascades down to the pods", zh: "删除一路级联到 Pod" },
    async (t) => {
      const rig = newRig(t);
      const { store } = rig;
      const set = store.create("ReplicaSet/shop-1", [store.create("Deployment/shop")]);
      store.create("Pod/a", [set]);
      store.create("Pod/b", [set]);
      store.create("Pod/bare");
      await startCollector(rig, () => t.student);
      store.delete("Deployment/shop");
      await rig.run();
      expectObjects(t, rig, ["Pod/bare"], {
        en: "The Deployment was deleted, so its ReplicaSet and that one's pods are garbage.",
        zh: "Deployment 被删除后，它的 ReplicaSet 和下面的 Pod 都成了垃圾。",
      });
    },
  );

  lab.test(
    "background.unseen-owner",
    {
      en: "An owner that the cache lacks may still exist",
      zh: "缓存里没有的属主，可能仍然存在",
    },
    async (t) => {
      const rig = newRig(t);
      await startCollector(rig, () => t.student);
      rig.stall("ReplicaSet");
      rig.store.create("Pod/a", [rig.store.create("ReplicaSet/web")]);
      await rig.run();
      t.expect(rig.written(), {
        en: "A new pod reached the cache before its ReplicaSet did. Nothing needs to change. Your writes",
        zh: "新 Pod 比它的 ReplicaSet 先进入缓存，此时不需要任何修改。你的写请求",
      }).toEqual([]);
    },
  );

  lab.test(
    "background.same-name",
    { en: "A new object with the owner's name is not the owner", zh: "同名的新对象不是原来的属主" },
    async (t) => {
      const rig = newRig(t);
      const { store } = rig;
      store.create("Pod/old", [store.create("ReplicaSet/web")]);
      await startCollector(rig, () => t.student);
      store.delete("ReplicaSet/web");
      store.create("Pod/new", [store.create("ReplicaSet/web")]);
      await rig.run();
      expectObjects(t, rig, ["Pod/new, owned by web", "ReplicaSet/web"], {
        en: "web was deleted and created again. The pod of the first web is garbage.",
        zh: "web 被删除后又重新创建。属于第一个 web 的 Pod 是垃圾。",
      });
    },
  );

  lab.test(
    "background.shared",
    { en: "One remaining owner keeps an object", zh: "只要还剩一个属主，对象就保留" },
    async (t) => {
      const rig = newRig(t);
      const { store } = rig;
      const owners = ["shop", "blog", "wiki"].map((name) => store.create(`Deployment/${name}`));
      store.create("ConfigMap/shared", owners);
      store.patch("Deployment/blog", held);
      await startCollector(rig, () => t.student);
      for (const name of ["shop", "blog", "wiki"]) store.delete(`Deployment/${name}`);
      await rig.run();
      expectObjects(t, rig, ["ConfigMap/shared, owned by blog", "Deployment/blog, terminating"], {
        en: "All three owners were deleted, but a finalizer holds blog, so it still exists. The references to the other two should be removed.",
        zh: "三个属主都被删除了，但 blog 被 finalizer 拖住，仍然存在。指向另外两个的引用应当被移除。",
      });
      t.expect(store.get("ConfigMap/shared").metadata?.ownerReferences, {
        en: "Two of a ConfigMap's three owners are gone. Its reference to the third, blog, should be unchanged",
        zh: "ConfigMap 的三个属主中有两个已经消失。它指向第三个属主 blog 的引用应当保持原样",
      }).toEqual([referenceTo(owners[1]!)]);
      store.patch("Deployment/blog", { finalizers: [] });
      await rig.run();
      expectObjects(t, rig, [], {
        en: "A ConfigMap's three owners were deleted, and a finalizer held blog for a while. Now blog is gone too, so the ConfigMap is garbage.",
        zh: "ConfigMap 的三个属主都被删除了，其中 blog 被 finalizer 拖住了一阵。现在 blog 也消失了，所以 ConfigMap 成了垃圾。",
      });
    },
  );

  lab.test(
    "background.stale-references",
    { en: "The cached references may be out of date", zh: "缓存里的属主引用可能已经过时" },
    async (t) => {
      const rig = newRig(t);
      const { store } = rig;
      const old = store.create("ReplicaSet/old");
      const next = store.create("ReplicaSet/next");
      store.create("Pod/moved", [old]);
      store.create("Pod/released", [old]);
      await startCollector(rig, () => t.student);
      rig.stall("Pod");
      store.patch("Pod/moved", { ownerReferences: [referenceTo(next)] });
      store.patch("Pod/released", { ownerReferences: [] });
      store.delete("ReplicaSet/old");
      await rig.run();
      expectObjects(t, rig, ["Pod/moved, owned by next", "Pod/released", "ReplicaSet/next"], {
        en: "Both pods left their owner before it was deleted, but the cache doesn't show that yet.",
        zh: "两个 Pod 都在属主被删除之前脱离了它，只是缓存还不知道。",
      });
    },
  );

  lab.test(
    "background.adopted-meanwhile",
    {
      en: "An object can get an owner between your read and your write",
      zh: "在读和写之间，对象可能有了新属主",
    },
    async (t) => {
      for (const others of [[], ["Deployment/blog"]]) {
        const rig = newRig(t);
        const { store } = rig;
        const owners = ["Deployment/shop", ...others].map((at) => store.create(at));
        const wiki = store.create("Deployment/wiki");
        store.create("ConfigMap/settings", owners);
        await startCollector(rig, () => t.student);
        rig.beforeNextWrite(() => store.addOwner("ConfigMap/settings", referenceTo(wiki)));
        store.delete("Deployment/shop");
        await rig.run();
        const names = others.length > 0 ? "blog and wiki" : "wiki";
        expectObjects(
          t,
          rig,
          [`ConfigMap/settings, owned by ${names}`, "Deployment/wiki", ...others],
          {
            en: "shop was deleted, and wiki became an owner just before your write arrived.",
            zh: "shop 被删除了，而就在你的写请求到达之前，wiki 成了属主。",
          },
        );
      }
    },
  );

  lab.test(
    "background.replaced-meanwhile",
    { en: "A new object with the same name is left alone", zh: "不碰同名的新对象" },
    async (t) => {
      const rig = newRig(t);
      const { store } = rig;
      store.create("Pod/db-0", [store.create("ReplicaSet/db")]);
      await startCollector(rig, () => t.student);
      rig.beforeNextWrite(() => {
        store.delete("Pod/db-0");
        store.create("Pod/db-0");
      });
      store.delete("ReplicaSet/db");
      await rig.run();
      expectObjects(t, rig, ["Pod/db-0"], {
        en: "Just before your write arrived, the garbage was replaced by a new pod with its name.",
        zh: "就在你的写请求到达之前，垃圾 Pod 被一个同名的新 Pod 取代了。",
      });
    },
  );

  lab.test(
    "background.other-object",
    {
      en: "Nothing is written to a replaced or terminating object",
      zh: "对象已被替换或正在删除时，不再写入",
    },
    async (t) => {
      for (const isReplaced of [true, false]) {
        const rig = newRig(t);
        const { store } = rig;
        const web = store.create("ReplicaSet/web");
        store.create("Pod/a", [web], isReplaced ? {} : held);
        await startCollector(rig, () => t.student);
        rig.stall("Pod");
        store.delete("Pod/a");
        if (isReplaced) store.create("Pod/a", [web]);
        store.delete("ReplicaSet/web");
        await rig.run();
        t.expect(
          rig.written(),
          isReplaced
            ? {
                en: "On the server, the cached pod has been replaced by one with another UID. That one gets its own turn. Your writes",
                zh: "在服务端，缓存里的 Pod 已被另一个 UID 的 Pod 取代，后者自会轮到。你的写请求",
              }
            : {
                en: "On the server, the cached pod is already terminating. Your writes",
                zh: "在服务端，缓存里的 Pod 已经在删除中。你的写请求",
              },
        ).toEqual([]);
      }
    },
  );

  lab.test(
    "background.policy",
    { en: "The deletion names the policy from policyOf", zh: "删除请求使用 policyOf 给出的策略" },
    async (t) => {
      const cases = [
        [[], "Background"],
        [["orphan"], "Orphan"],
        [["foregroundDeletion"], "Foreground"],
      ] as const;
      for (const [finalizers, policy] of cases) {
        const rig = newRig(t);
        const owner = rig.store.create("Deployment/gone");
        const job = rig.store.create("Job/backup", [owner], { finalizers: [...finalizers] });
        rig.store.delete("Deployment/gone");
        const graph = new t.student.graph.OwnerGraph();
        graph.set(job);
        await callOnce(rig, ({ api }) => t.student.collect.collect(job, graph, api));
        t.expect(
          rig.writes.map(({ body }) => (body as { propagationPolicy?: string }).propagationPolicy),
          {
            en: `A Job with the finalizers [${finalizers.join()}] is garbage. The propagationPolicy of your deletion`,
            zh: `finalizer 为 [${finalizers.join()}] 的 Job 成了垃圾。你的删除请求的 propagationPolicy`,
          },
        ).toEqual([policy]);
      }
    },
  );

  lab.test(
    "background.stale-policy",
    { en: "The cached finalizers may be out of date", zh: "缓存里的 finalizer 可能已经过时" },
    async (t) => {
      const rig = newRig(t);
      const { store } = rig;
      const cached = store.create("ReplicaSet/shop-1", [store.create("Deployment/shop")]);
      store.patch("ReplicaSet/shop-1", { finalizers: ["orphan"] });
      store.delete("Deployment/shop");
      const graph = new t.student.graph.OwnerGraph();
      graph.set(cached);
      await callOnce(rig, ({ api }) => t.student.collect.collect(cached, graph, api));
      // A solution that sends the cached version gets a conflict, which also keeps the finalizer.
      t.expect(store.find("ReplicaSet/shop-1")?.metadata?.finalizers, {
        en: "A ReplicaSet is garbage. It has just got the finalizer orphan, which the cache doesn't show yet. A deletion with any other policy than Orphan discards that finalizer, and the pods are lost. Its finalizers after collect",
        zh: "一个 ReplicaSet 成了垃圾。它刚被加上 orphan 这个 finalizer，缓存里还看不到。用 Orphan 以外的策略删除会丢掉这个 finalizer，Pod 也就保不住了。collect 之后它的 finalizer",
      }).toEqual(["orphan"]);
    },
  );

  lab.test(
    "background.any-failure",
    { en: "A failed request proves nothing, and is retried", zh: "请求失败不能说明任何事，要重试" },
    (t) =>
      t.failEachCall(
        async (calls) => {
          const rig = newRig(t);
          const { store } = rig;
          const shop = store.create("Deployment/shop");
          const blog = store.create("Deployment/blog");
          store.create("ConfigMap/own", [shop]);
          store.create("ConfigMap/shared", [shop, blog]);
          store.delete("Deployment/shop");
          inject(rig, calls);
          await startCollector(rig, () => t.student);
          expectObjects(t, rig, ["ConfigMap/shared, owned by blog", "Deployment/blog"], {
            en: "shop is gone. If collect rejects, the collector calls it again.",
            zh: "shop 已经不存在。collect 抛出异常后，回收器会再次调用它。",
          });
        },
        { lostResponses: writes },
      ),
  );

  lab.test(
    "background.chaos",
    {
      en: "No live object is deleted, with stalled watches, failures and crashes",
      zh: "watch 停滞、请求失败、进程崩溃，都不会误删在用的对象",
    },
    (t) => t.seeds(3, (seed) => chaos(t, seed, ["Background"])),
  );
}
