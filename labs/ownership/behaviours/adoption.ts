import { deepCopy, getControllerOf, newControllerRef } from "@reconcile/api";
import type { KubernetesObject } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { replicaSetKind } from "../play/replica-set-loop";
import { Rig } from "../play/rig";
import { addressOf, lineOf, referenceTo, type Store } from "../play/store";
import { isTerminating, referencesOf, uidOf } from "../starter/objects";
import { judgeClaims } from "./judges";
import { callOnce, expectObjects, held, inject, newRig, orphan, writes } from "./scene";
import type { Builder, Context } from "./student";

export const matching = { labels: { app: "web" } };
const matches = ({ metadata }: KubernetesObject) => metadata?.labels?.app === "web";
export const controlledBy = (owner: KubernetesObject) => newControllerRef(owner, replicaSetKind);

/** A ReplicaSet `web` that selects `app=web`. */
export function claimScene(t: Context) {
  const rig = newRig(
    t,
    judgeClaims(() => "uid-1"),
  );
  const { store } = rig;
  const web = store.create("ReplicaSet/web", [], held);
  /** Calls `claim` with the objects as they are now, after `meanwhile` has made that view stale. */
  async function claim(meanwhile = () => {}): Promise<string[] | string> {
    const owner = deepCopy(store.get("ReplicaSet/web"));
    const pods = deepCopy(store.all().filter(({ kind }) => kind === "Pod"));
    const before = JSON.stringify(pods);
    meanwhile();
    const result = await callOnce(rig, ({ api }) =>
      t.student.claim.claim(frozen({ owner, kind: replicaSetKind, matches }), pods, api),
    );
    t.expect(JSON.stringify(pods) === before, {
      en: "The candidates belong to a shared cache, so claim must leave them unchanged",
      zh: "候选对象属于共享的缓存，claim 不能修改它们",
    }).toBe(true);
    return Array.isArray(result) ? result.map(lineOf).sort() : result;
  }
  return { rig, store, web, claim };
}

export function adoptionTests(lab: Builder): void {
  lab.test(
    "adoption.own",
    {
      en: "An owner claims its own pods, without any request",
      zh: "属主认领自己的 Pod，不需要任何请求",
    },
    async (t) => {
      const { rig, store, web, claim } = claimScene(t);
      const predecessor = { ...controlledBy(web), uid: "uid-0" };
      store.create("Pod/mine", [controlledBy(web)], matching);
      store.create("Pod/leaving", [controlledBy(web)], { ...matching, ...held });
      store.delete("Pod/leaving");
      store.create("Pod/theirs", [controlledBy(store.create("ReplicaSet/api"))], matching);
      store.create("Pod/of-an-earlier-web", [predecessor], matching);
      store.create("Pod/unrelated");
      t.expect(await claim(), {
        en: "Four pods match the selector, but only two have this ReplicaSet's UID as their controller. The result of claim",
        zh: "四个 Pod 匹配选择器，但只有两个的控制者是这个 ReplicaSet 的 UID。claim 的结果",
      }).toEqual(["Pod/leaving, owned by web, terminating", "Pod/mine, owned by web"]);
      t.expect(
        rig.requests.map(({ verb, at }) => `${verb} ${at}`),
        {
          en: "There was nothing to adopt or release. Your requests",
          zh: "没有需要收养或释放的 Pod。你的请求",
        },
      ).toEqual([]);
    },
  );

  lab.test(
    "adoption.adopts",
    { en: "Matching pods without a controller are adopted", zh: "收养匹配且没有控制者的 Pod" },
    async (t) => {
      const { rig, store, web, claim } = claimScene(t);
      store.create("Pod/bare", [], matching);
      store.create("Pod/audited", [store.create("ConfigMap/audit")], matching);
      store.create("Pod/linked", [referenceTo(web, {})], matching);
      store.create("Pod/leaving", [], { ...matching, ...held });
      store.delete("Pod/leaving");
      const result = await claim();
      t.expect(store.get("Pod/bare").metadata?.ownerReferences, {
        en: "The owner references of a matching pod that had none",
        zh: "原本没有属主、且匹配选择器的 Pod，它的属主引用",
      }).toEqual([controlledBy(web)]);
      for (const [line, en, zh] of [
        [
          "Pod/audited, owned by audit and web",
          "An adopted pod should keep its other owners",
          "被收养的 Pod 应保留其他属主",
        ],
        [
          "Pod/linked, owned by web",
          "The controller reference should replace the pod's earlier reference to web",
          "控制者引用应取代 Pod 此前指向 web 的引用",
        ],
        [
          "Pod/leaving, terminating",
          "A terminating pod should not be adopted",
          "正在删除的 Pod 不应被收养",
        ],
      ] as const)
        t.expect(lineOf(store.get(line.split(",")[0]!)), { en, zh }).toBe(line);
      t.expect(result, {
        en: "claim should return the adopted pods in their patched versions",
        zh: "claim 应返回被收养的 Pod 在 patch 之后的版本",
      }).toEqual([
        "Pod/audited, owned by audit and web",
        "Pod/bare, owned by web",
        "Pod/linked, owned by web",
      ]);
      t.expect(rig.requests.filter(({ at }) => at === "ReplicaSet/web").length, {
        en: "The number of times that one call of claim read the owner",
        zh: "一次 claim 调用读取属主的次数",
      }).toBeLessThanOrEqual(1);
    },
  );

  lab.test(
    "adoption.releases",
    { en: "A pod that no longer matches is released", zh: "释放不再匹配的 Pod" },
    async (t) => {
      const { rig, store, web, claim } = claimScene(t);
      store.create("Pod/debug", [store.create("ConfigMap/audit"), controlledBy(web)]);
      store.create("Pod/linked", [referenceTo(web, {})]);
      t.expect(await claim(), {
        en: "No pod matches the selector. The result of claim",
        zh: "没有 Pod 匹配选择器。claim 的结果",
      }).toEqual([]);
      const expected = [
        "ConfigMap/audit",
        "Pod/debug, owned by audit",
        "Pod/linked, owned by web",
        "ReplicaSet/web",
      ];
      expectObjects(t, rig, expected, {
        en: "web controlled Pod/debug. It owns Pod/linked, but is not its controller.",
        zh: "web 原本是 Pod/debug 的控制者。它也是 Pod/linked 的属主，但不是其控制者。",
      });
    },
  );

  lab.test(
    "adoption.terminating",
    { en: "A terminating owner changes nothing", zh: "正在删除的属主不做任何修改" },
    async (t) => {
      const { rig, store, web, claim } = claimScene(t);
      store.create("Pod/mine", [controlledBy(web)], matching);
      store.create("Pod/stray", [controlledBy(web)]);
      store.create("Pod/bare", [], matching);
      store.delete("ReplicaSet/web");
      t.expect(
        { result: await claim(), writes: rig.written() },
        {
          en: "The cache shows that web is terminating. It should keep its matching pod, and neither adopt nor release",
          zh: "缓存显示 web 正在删除。它应当保留自己匹配的 Pod，既不收养也不释放",
        },
      ).toEqual({ result: ["Pod/mine, owned by web"], writes: [] });
    },
  );

  lab.test(
    "adoption.stale-owner",
    { en: "A deleted owner doesn't take its orphans back", zh: "已删除的属主不会把孤儿收养回去" },
    async (t) => {
      const fates = [
        { en: "is terminating", zh: "正在删除" },
        { en: "is gone", zh: "已经消失" },
        { en: "has been replaced by a new web", zh: "已被新的 web 取代" },
      ];
      for (const [step, fate] of fates.entries()) {
        const { store, claim } = claimScene(t);
        store.create("Pod/a", [], matching);
        const result = await claim(() => {
          store.delete("ReplicaSet/web", orphan);
          if (step > 0) store.patch("ReplicaSet/web", { finalizers: [] });
          if (step > 1) store.create("ReplicaSet/web");
        });
        t.expect(result, {
          en: `The cache shows a live web, but on the server it ${fate.en}. claim should reject, or its caller would create a replacement for the pod`,
          zh: `缓存里的 web 还在，但在服务端它${fate.zh}。claim 应当抛出异常，否则调用方会再创建一个 Pod 来补数`,
        }).toBe("rejected");
      }
    },
  );

  lab.test(
    "adoption.stale-pod",
    { en: "A pod that has changed is not overwritten", zh: "不覆盖已经变化的 Pod" },
    async (t) => {
      for (const isRelease of [false, true]) {
        const { store, web, claim } = claimScene(t);
        const api = store.create("ReplicaSet/api");
        store.create("Pod/a", isRelease ? [controlledBy(web)] : [], isRelease ? {} : matching);
        const result = await claim(() => {
          store.patch("Pod/a", { ownerReferences: [controlledBy(api)] });
        });
        t.expect(result === "rejected" ? [] : result, {
          en: "ReplicaSet api took the pod after the cache was read. claim should reject, or leave the pod out",
          zh: "读取缓存之后，ReplicaSet api 拿走了这个 Pod。claim 应当抛出异常，或者不返回它",
        }).toEqual([]);
      }
    },
  );

  lab.test(
    "adoption.gone",
    { en: "A pod that is gone is skipped", zh: "跳过已经消失的 Pod" },
    async (t) => {
      const { store, web, claim } = claimScene(t);
      store.create("Pod/stray", [controlledBy(web)]);
      store.create("Pod/gone", [], matching);
      store.create("Pod/bare", [], matching);
      const result = await claim(() => {
        store.delete("Pod/stray");
        store.delete("Pod/gone");
      });
      t.expect(result, {
        en: "A pod to release and a pod to adopt are only in the cache. The result of claim",
        zh: "一个要释放的 Pod 和一个要收养的 Pod 都只存在于缓存里。claim 的结果",
      }).toEqual(["Pod/bare, owned by web"]);
    },
  );

  lab.test(
    "adoption.any-failure",
    { en: "A failed request makes claim reject", zh: "请求失败时 claim 抛出异常" },
    (t) =>
      t.failEachCall(
        async (calls) => {
          const { rig, store, web, claim } = claimScene(t);
          store.create("Pod/stray", [controlledBy(web)]);
          store.create("Pod/bare", [], matching);
          inject(rig, calls);
          const result = await claim();
          t.expect(result, {
            en: "After a failure, claim cannot know which pods the owner has, so it must reject. Its result",
            zh: "请求失败后，claim 无法确定属主拥有哪些 Pod，所以必须抛出异常。它的结果",
          }).toEqual(calls.failed ? "rejected" : ["Pod/bare, owned by web"]);
        },
        { lostResponses: writes },
      ),
  );

  lab.test(
    "adoption.conflict",
    { en: "A conflict doesn't mean that the pod is taken", zh: "冲突不代表 Pod 已被别人收养" },
    async (t) => {
      const { store, claim } = claimScene(t);
      store.create("Pod/a", [], matching);
      const result = await claim(() => {
        store.patch("Pod/a", { annotations: { checked: "true" } });
      });
      const adopted = ["Pod/a, owned by web"];
      t.expect(result === "rejected" ? adopted : result, {
        en: "A matching orphan got an annotation after the cache was read. claim should reject, or adopt the newer version. If it leaves the pod out, its caller creates one too many. Its result",
        zh: "读取缓存之后，一个匹配的孤儿 Pod 被加上了注解。claim 应当抛出异常，或者收养它的新版本。如果漏掉它，调用方就会多创建一个 Pod。claim 的结果",
      }).toEqual(adopted);
    },
  );

  lab.test(
    "adoption.chaos",
    {
      en: "Two ReplicaSets compete for pods with stale caches",
      zh: "两个 ReplicaSet 用过时的缓存争夺 Pod",
    },
    (t) => t.seeds(3, (seed) => competition(t, seed)),
  );
}

/** Does the garbage collector's part of `kubectl delete --cascade=orphan`. */
function deleteAndOrphan(store: Store, at: string): void {
  const uid = uidOf(store.get(at));
  store.delete(at, orphan);
  for (const object of store.all()) {
    const ownerReferences = referencesOf(object).filter((one) => one.uid !== uid);
    if (ownerReferences.length < referencesOf(object).length)
      store.patch(addressOf(object), { ownerReferences });
  }
  store.patch(at, { finalizers: [] });
}

/** Two ReplicaSets have the same selector. Users replace them, and relabel their pods. */
export async function competition(t: Context, seed: number): Promise<void> {
  const sim = t.sim({ seed });
  const { random } = sim;
  let claimant = "";
  const judge = judgeClaims(() => claimant);
  const rig = new Rig(sim, judge, (harm) => t.fail(harm));
  const { store } = rig;

  const sets = ["ReplicaSet/blue", "ReplicaSet/green"];
  const pods = ["Pod/a", "Pod/b", "Pod/c"];
  for (const at of [...sets, ...pods]) store.create(at, [], matching);

  rig.start(({ api, cache }) => ({
    onChange: () => true,
    async work() {
      const errors: unknown[] = [];
      const candidates = [...cache.values()].filter(({ kind }) => kind === "Pod");
      for (const owner of sets.flatMap((at) => cache.get(at) ?? [])) {
        claimant = uidOf(owner);
        await t.student.claim
          .claim(frozen({ owner, kind: replicaSetKind, matches }), candidates, api)
          .catch((error: unknown) => errors.push(error));
      }
      return errors;
    },
  }));

  for (let step = 0; step < 4; step++) {
    await rig.advance(40);
    // No check can close the gap between a read and a write, so users act only between two rounds.
    for (let seen = -1; seen !== rig.requests.length && rig.requests.length < 500;) {
      seen = rig.requests.length;
      await rig.advance(5);
    }
    rig.resume();
    rig.stall(step % 2 === 0 ? "ReplicaSet" : "Pod");
    const set = random.pick(sets);
    deleteAndOrphan(store, set);
    store.create(set);
    store.patch(random.pick(pods), { labels: { app: random.pick(["web", "debug"]) } });
    await rig.advance(100);
  }

  rig.resume();
  await rig.run();

  const isWrong = (pod: KubernetesObject) => {
    const controller = getControllerOf(pod);
    const owner = controller && store.ownerOf(pod, controller);
    return matches(pod) ? !owner || isTerminating(owner) : controller !== undefined;
  };

  t.expect(
    pods
      .map((at) => store.get(at))
      .filter(isWrong)
      .map(lineOf),
    {
      en: "At the end, exactly the matching pods should have a controller. These pods are wrong",
      zh: "最终应当恰好是匹配的 Pod 有控制者。这些 Pod 不符合",
    },
  ).toEqual([]);
}
