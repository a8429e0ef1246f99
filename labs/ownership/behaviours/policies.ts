import type { Rig } from "../play/rig";
import { referenceTo } from "../play/store";
import { chaos } from "./chaos";
import {
  expectObjects,
  foreground,
  held,
  inject,
  newRig,
  orphan,
  startCollector,
  writes,
} from "./scene";
import type { Builder } from "./student";

/** A Deployment, its ReplicaSet, and a pod that is slow to stop. */
function createShop({ store }: Rig): void {
  const set = store.create("ReplicaSet/shop-1", [store.create("Deployment/shop")]);
  store.create("Pod/a", [set], held);
}

export function orphanTests(lab: Builder): void {
  lab.test(
    "policies.orphan",
    { en: "Orphaning detaches the direct dependents", zh: "孤立删除解除直接依赖对象的引用" },
    async (t) => {
      const rig = newRig(t);
      const { store } = rig;
      createShop(rig);
      const shop = store.get("Deployment/shop");
      store.create("ConfigMap/shared", [referenceTo(shop, {}), store.create("Deployment/blog")]);
      store.create("ConfigMap/leaving", [shop], held);
      store.delete("ConfigMap/leaving");
      await startCollector(rig, () => t.student);
      store.delete("Deployment/shop", orphan);
      await rig.run();
      const expected = [
        "ConfigMap/leaving, terminating",
        "ConfigMap/shared, owned by blog",
        "Deployment/blog",
        "Pod/a, owned by shop-1",
        "ReplicaSet/shop-1",
      ];
      expectObjects(t, rig, expected, {
        en: "shop was deleted with --cascade=orphan. Only shop and the references to it should be gone.",
        zh: "shop 以 --cascade=orphan 删除。消失的应当只有 shop 和指向它的引用。",
      });
    },
  );

  lab.test(
    "policies.orphan-stale",
    {
      en: "Orphaning copes with dependents that have changed or gone",
      zh: "孤立删除能应对已变化或已消失的依赖对象",
    },
    async (t) => {
      const rig = newRig(t);
      const { store } = rig;
      const web = store.create("ReplicaSet/web");
      const api = store.create("ReplicaSet/api");
      store.create("Pod/gone", [web]);
      store.create("Pod/kept", [web]);
      store.create("ConfigMap/shared", [api]);
      await startCollector(rig, () => t.student);
      rig.stall("Pod");
      store.delete("Pod/gone");
      store.delete("ReplicaSet/web", orphan);
      await rig.run();
      expectObjects(t, rig, ["ConfigMap/shared, owned by api", "Pod/kept", "ReplicaSet/api"], {
        en: "web was deleted with --cascade=orphan. One of its pods is only in the cache, and is no reason to wait.",
        zh: "web 以 --cascade=orphan 删除。它的一个 Pod 只存在于缓存里，不必为它等待。",
      });
      const blog = store.create("Deployment/blog");
      rig.beforeNextWrite(() => store.addOwner("ConfigMap/shared", referenceTo(blog)));
      store.delete("ReplicaSet/api", orphan);
      await rig.run();
      expectObjects(t, rig, ["ConfigMap/shared, owned by blog", "Deployment/blog", "Pod/kept"], {
        en: "api was deleted with --cascade=orphan, and its ConfigMap got a second owner just before your write.",
        zh: "api 以 --cascade=orphan 删除，而就在你写入之前，它的 ConfigMap 有了第二个属主。",
      });
    },
  );

  lab.test(
    "policies.other-finalizers",
    { en: "Only the collector's own finalizer is removed", zh: "只移除回收器自己的 finalizer" },
    async (t) => {
      for (const policy of [orphan, foreground]) {
        const rig = newRig(t);
        const { store } = rig;
        const finalizers = ["example.com/backup", "example.com/dns"];
        store.create("Deployment/shop", [], { finalizers });
        await startCollector(rig, () => t.student);
        store.delete("Deployment/shop", policy);
        await rig.run();
        t.expect(store.get("Deployment/shop").metadata?.finalizers, {
          en: `An owner without dependents was deleted with the policy ${policy.propagationPolicy}. Its remaining finalizers`,
          zh: `一个没有依赖对象的属主以 ${policy.propagationPolicy} 策略删除。它剩下的 finalizer`,
        }).toEqual(finalizers);
      }
    },
  );

  lab.test(
    "policies.replaced-owner",
    {
      en: "A stale owner's successor keeps its finalizers",
      zh: "缓存过时的时候，同名新对象的 finalizer 不受影响",
    },
    async (t) => {
      for (const policy of [orphan, foreground]) {
        const rig = newRig(t);
        const { store } = rig;
        store.create("Deployment/shop");
        await startCollector(rig, () => t.student);
        rig.beforeNextWrite(() => {
          store.patch("Deployment/shop", { finalizers: [] });
          store.create("Deployment/shop", [], held);
        });
        store.delete("Deployment/shop", policy);
        await rig.run();
        t.expect(store.get("Deployment/shop").metadata?.finalizers, {
          en: "Just before your write, somebody forced the deletion and created a new shop. Its finalizers",
          zh: "就在你写入之前，有人强行完成了删除，又创建了新的 shop。它的 finalizer",
        }).toEqual(held.finalizers);
      }
    },
  );
}

export function foregroundTests(lab: Builder): void {
  lab.test(
    "policies.foreground",
    { en: "In the foreground, the owner goes last", zh: "前台删除时，属主最后消失" },
    async (t) => {
      const rig = newRig(t);
      const { store } = rig;
      const web = store.create("ReplicaSet/web");
      store.create("Pod/quick", [web]);
      store.create("Pod/slow", [web], held);
      await startCollector(rig, () => t.student);
      store.delete("ReplicaSet/web", foreground);
      await rig.run();
      expectObjects(
        t,
        rig,
        ["Pod/slow, owned by web, terminating", "ReplicaSet/web, terminating"],
        {
          en: "web was deleted in the foreground. Both pods should be deleted, and web should wait for the slow one.",
          zh: "web 以前台方式删除。两个 Pod 都应被删除，web 则要等待较慢的那个。",
        },
      );
      t.expect(store.get("Pod/slow").metadata?.finalizers, {
        en: "web was deleted in the foreground. Its pod slow has no dependents, so the pod needs no foreground deletion. Its finalizers",
        zh: "web 以前台方式删除。它的 Pod slow 没有依赖对象，不需要前台删除。这个 Pod 的 finalizer",
      }).toEqual(held.finalizers);
      t.expect(rig.written().sort(), {
        en: "web was deleted in the foreground. Its two pods need one deletion each, and nothing else. Your writes",
        zh: "web 以前台方式删除。它的两个 Pod 各需要一次删除，别无其他。你的写请求",
      }).toEqual(["DELETE Pod/quick", "DELETE Pod/slow"]);
      store.patch("Pod/slow", { finalizers: [] });
      await rig.run();
      expectObjects(t, rig, [], {
        en: "web was deleted in the foreground, and waited for a slow pod. That pod is now gone, so web should be gone too.",
        zh: "web 以前台方式删除，一直在等一个较慢的 Pod。现在这个 Pod 已经消失，web 也应当消失。",
      });
    },
  );

  lab.test(
    "policies.blocking",
    {
      en: "Only a blocking reference to this owner makes it wait",
      zh: "只有指向该属主的阻塞引用才会让它等待",
    },
    async (t) => {
      const rig = newRig(t);
      const { store } = rig;
      const web = store.create("ReplicaSet/web");
      const api = store.create("ReplicaSet/api");
      store.create("Pod/unset", [referenceTo(web, { controller: true })], held);
      store.create("Pod/other", [referenceTo(web, { blockOwnerDeletion: false }), api], held);
      store.delete("Pod/other");
      await startCollector(rig, () => t.student);
      store.delete("ReplicaSet/web", foreground);
      await rig.run();
      const expected = [
        "Pod/other, owned by api and web, terminating",
        "Pod/unset, owned by web, terminating",
        "ReplicaSet/api",
      ];
      expectObjects(t, rig, expected, {
        en: "web was deleted in the foreground. Neither pod blocks it: Pod/other blocks only api.",
        zh: "web 以前台方式删除。两个 Pod 都不阻塞它：Pod/other 只阻塞 api。",
      });
    },
  );

  lab.test(
    "policies.shared",
    {
      en: "A dependent with another owner stays, and stops blocking",
      zh: "另有属主的依赖对象会保留，并且不再阻塞",
    },
    async (t) => {
      const rig = newRig(t);
      const { store } = rig;
      const shop = store.create("Deployment/shop");
      const blog = store.create("Deployment/blog");
      store.create("ConfigMap/shared", [shop, blog]);
      await startCollector(rig, () => t.student);
      store.delete("Deployment/shop", foreground);
      await rig.run();
      expectObjects(t, rig, ["ConfigMap/shared, owned by blog", "Deployment/blog"], {
        en: "shop was deleted in the foreground, and shared a ConfigMap with blog.",
        zh: "shop 以前台方式删除，它与 blog 共同拥有一个 ConfigMap。",
      });
    },
  );

  lab.test(
    "policies.deep",
    { en: "The owner also waits for its dependents' dependents", zh: "属主也要等待间接的依赖对象" },
    async (t) => {
      for (const isGoneFirst of [false, true]) {
        const rig = newRig(t);
        const { store } = rig;
        const owners = [store.create("Deployment/shop"), store.create("ConfigMap/gone")];
        const set = store.create("ReplicaSet/shop-1", isGoneFirst ? owners.reverse() : owners);
        store.create("Pod/a", [set], held);
        store.create("Pod/b", [set], held);
        store.delete("Pod/b");
        await startCollector(rig, () => t.student);
        rig.stall("ConfigMap");
        store.delete("ConfigMap/gone");
        store.delete("Deployment/shop", foreground);
        await rig.run();
        const waiting = [
          "Deployment/shop, terminating",
          "Pod/a, owned by shop-1, terminating",
          "Pod/b, owned by shop-1, terminating",
          "ReplicaSet/shop-1, owned by gone and shop, terminating",
        ];
        expectObjects(t, rig, waiting, {
          en: "shop was deleted in the foreground. Its pods are slow to stop, and b was already terminating. The ReplicaSet's other owner is gone.",
          zh: "shop 以前台方式删除。它的 Pod 停得很慢，其中 b 早已在删除中。ReplicaSet 的另一个属主已经不存在。",
        });
        for (const at of ["Pod/a", "Pod/b"]) store.patch(at, { finalizers: [] });
        await rig.run();
        expectObjects(t, rig, [], {
          en: "shop was deleted in the foreground, and waited for the pods of its ReplicaSet. They are now gone, so the ReplicaSet and shop should be gone too.",
          zh: "shop 以前台方式删除，一直在等它的 ReplicaSet 的 Pod。现在这些 Pod 都已消失，ReplicaSet 和 shop 也应当消失。",
        });
      }
    },
  );

  lab.test(
    "policies.one-dependent",
    { en: "One indirect dependent is enough to wait for", zh: "间接依赖对象只有一个时也要等待" },
    async (t) => {
      const rig = newRig(t);
      createShop(rig);
      await startCollector(rig, () => t.student);
      rig.store.delete("Deployment/shop", foreground);
      await rig.run();
      const expected = [
        "Deployment/shop, terminating",
        "Pod/a, owned by shop-1, terminating",
        "ReplicaSet/shop-1, owned by shop, terminating",
      ];
      expectObjects(t, rig, expected, {
        en: "shop was deleted in the foreground, and its only pod is slow to stop.",
        zh: "shop 以前台方式删除，它唯一的 Pod 停得很慢。",
      });
    },
  );

  lab.test(
    "policies.nobody-waits",
    { en: "A background deletion stays in the background", zh: "后台删除不会变成前台删除" },
    async (t) => {
      const rig = newRig(t);
      createShop(rig);
      await startCollector(rig, () => t.student);
      rig.store.delete("Deployment/shop");
      await rig.run();
      expectObjects(t, rig, ["Pod/a, owned by shop-1, terminating"], {
        en: "shop was deleted in the background, so its ReplicaSet should not wait for the slow pod.",
        zh: "shop 以后台方式删除，它的 ReplicaSet 不应等待较慢的 Pod。",
      });
    },
  );

  lab.test(
    "policies.cycle",
    { en: "Objects that own each other don't wait forever", zh: "互为属主的对象不会永远等下去" },
    async (t) => {
      const rig = newRig(t);
      const { store } = rig;
      const job = referenceTo(store.create("Job/x"), {
        blockOwnerDeletion: true,
        controller: true,
      });
      const references = [job, referenceTo(store.create("ConfigMap/a"))];
      const b = store.create("ConfigMap/b", references);
      store.create("Pod/slow", [b], held);
      store.addOwner("ConfigMap/a", referenceTo(b));
      store.delete("Job/x", foreground);
      store.delete("ConfigMap/a", foreground);
      await startCollector(rig, () => t.student);
      const expected = [
        "ConfigMap/b, owned by a and x, terminating",
        "Pod/slow, owned by b, terminating",
      ];
      expectObjects(t, rig, expected, {
        en: "a and b own each other. Both owners of b were deleted in the foreground. b should stop blocking them, and still wait for its own slow pod.",
        zh: "a 和 b 互为属主。b 的两个属主都以前台方式删除。b 应当不再阻塞它们，但仍要等待自己那个较慢的 Pod。",
      });
      t.expect(store.get("ConfigMap/b").metadata?.ownerReferences, {
        en: "a and b own each other, and both owners of b were deleted in the foreground. Only blockOwnerDeletion should have changed in the references of b",
        zh: "a 和 b 互为属主，b 的两个属主都以前台方式删除。b 的引用里应当只有 blockOwnerDeletion 发生变化",
      }).toEqual(references.map((one) => ({ ...one, blockOwnerDeletion: false })));
    },
  );

  lab.test(
    "policies.cycle-adopted",
    { en: "Breaking a cycle overwrites no new owner", zh: "打破循环时不会覆盖新属主" },
    async (t) => {
      const rig = newRig(t);
      const { store } = rig;
      const b = store.create("ConfigMap/b", [store.create("ConfigMap/a")]);
      store.addOwner("ConfigMap/a", referenceTo(b));
      const shop = store.create("Deployment/shop");
      await startCollector(rig, () => t.student);
      rig.beforeNextWrite(() => store.addOwner("ConfigMap/b", referenceTo(shop)));
      store.delete("ConfigMap/a", foreground);
      await rig.run();
      expectObjects(t, rig, ["ConfigMap/b, owned by shop", "Deployment/shop"], {
        en: "a and b own each other, and a was deleted in the foreground. Just before your write, shop became an owner of b.",
        zh: "a 和 b 互为属主，a 以前台方式删除。就在你写入之前，shop 成了 b 的属主。",
      });
    },
  );

  lab.test(
    "policies.any-failure",
    {
      en: "Both policies finish, whichever request fails",
      zh: "无论哪个请求失败，两种策略都能完成",
    },
    (t) =>
      t.failEachCall(
        async (calls) => {
          const rig = newRig(t);
          const { store } = rig;
          store.create("Pod/kept", [store.create("ReplicaSet/web")]);
          store.create("Pod/garbage", [store.create("ReplicaSet/api")]);
          store.create("ReplicaSet/empty");
          store.delete("ReplicaSet/empty", orphan);
          store.delete("ReplicaSet/web", orphan);
          store.delete("ReplicaSet/api", foreground);
          inject(rig, calls);
          await startCollector(rig, () => t.student);
          expectObjects(t, rig, ["Pod/kept"], {
            en: "empty and web were deleted with --cascade=orphan, and api in the foreground.",
            zh: "empty 和 web 以 --cascade=orphan 删除，api 以前台方式删除。",
          });
        },
        { lostResponses: writes },
      ),
  );

  lab.test(
    "policies.chaos",
    {
      en: "All three policies hold, with stalled watches, failures and crashes",
      zh: "watch 停滞、请求失败、进程崩溃时，三种策略依然成立",
    },
    (t) => t.seeds(3, (seed) => chaos(t, seed, ["Background", "Foreground", "Orphan"])),
  );
}
