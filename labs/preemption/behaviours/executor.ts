import { newInternalError, newNotFound, type Pod, type PodCondition } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { nameOf } from "../picture";
import { podUID } from "../starter/pods";
import { node, pod } from "./manifests";
import { Scene, type SceneOptions } from "./scene";
import type { Builder, Context } from "./student";

const vip = frozen(pod("vip", { priority: 100 }));
const victim = (name: string, more: Parameters<typeof pod>[1] = {}) =>
  pod(name, { on: "a", priority: 1, ...more });
const nominee = (name: string, priority: number) => pod(name, { priority, nominated: "a" });

/** An executor on node a. `listed` replaces what its lister has under `namespace/name`. */
function executorOf(t: Context, pods: readonly Pod[], options: SceneOptions = {}) {
  const scene = new Scene(t, [node("a")], pods, { quiet: true, ...options });
  const listed = new Map<string, Pod | undefined>();
  const executor = new t.student.executor.Executor(scene.framework, {
    get: (namespace, name) =>
      listed.has(`${namespace}/${name}`)
        ? listed.get(`${namespace}/${name}`)
        : scene.api.get(namespace, name),
  });
  return {
    scene,
    listed,
    prepare: (victims = pods, preemptor = vip) =>
      executor.prepareCandidate(
        frozen({ name: "a", victims: { pods: [...victims], numPDBViolations: 0 } }),
        frozen(preemptor),
      ),
    running: (preemptor = vip) => executor.isPodRunningPreemption(podUID(preemptor)),
  };
}

/** `preemptPod` and `Executor` alone, without a decision before them. */
export function executorTests(lab: Builder): void {
  lab.test(
    "telling.message",
    { en: "The condition says why the victim is preempted", zh: "condition 里写明抢占的原因" },
    async (t) => {
      const conditions: (PodCondition | undefined)[] = [];
      const client = {
        bind: async () => {},
        deletePod: async () => {},
        patchPodStatus: async (_pod: Pod, { condition }: { condition?: PodCondition }) =>
          void conditions.push(condition),
      };
      await t.student.preempt_pod.preemptPod(
        { client, getWaitingPod: () => undefined },
        frozen(victim("p1", { spec: { schedulerName: "default-scheduler" } })),
        frozen(pod("vip", { spec: { schedulerName: "default-scheduler" } })),
      );
      t.expect(
        conditions.map((condition) => condition?.message?.replace(/^[^:]+:/, "default-scheduler:")),
        {
          en: "The condition's message is wrong. Any scheduler name is accepted before the colon",
          zh: "condition 的消息不对。冒号前的调度器名称不限",
        },
      ).toEqual(["default-scheduler: preempting to accommodate a higher priority pod"]);
    },
  );

  lab.test(
    "telling.errors",
    {
      en: "preemptPod ignores NotFound from either request, and rethrows every other error",
      zh: "preemptPod 忽略两个请求的 NotFound，其他错误都要抛出",
    },
    async (t) => {
      for (const [kind, error] of [
        ["NotFound", newNotFound({ group: "", resource: "pods" }, "p1")],
        ["InternalError", newInternalError("etcd is slow")],
        ["ECONNRESET", new Error("ECONNRESET")],
      ] as const) {
        await t.failEachCall(async (calls) => {
          let deleted = false;
          const client = calls.wrap(
            "client",
            {
              bind: async () => {},
              patchPodStatus: async () => {},
              deletePod: async () => void (deleted = true),
            },
            () => error,
          );
          const result = await t.student.preempt_pod
            .preemptPod({ client, getWaitingPod: () => undefined }, frozen(victim("p1")), vip)
            .then(
              () => "resolves",
              () => "rejects",
            );
          const fails = calls.failed !== undefined && kind !== "NotFound";
          t.expect(result, {
            en: `A request failed with ${kind}. preemptPod should ignore NotFound, and throw for any other error`,
            zh: `请求因 ${kind} 失败。preemptPod 应忽略 NotFound，抛出其他错误`,
          }).toBe(fails ? "rejects" : "resolves");
          if (fails) {
            t.expect(deleted, {
              en: "The victim should not be deleted if adding its condition failed",
              zh: "添加 condition 失败时，不应删除牺牲者",
            }).toBe(false);
          }
        });
      }
    },
  );

  lab.test(
    "telling.last",
    {
      en: "All victims but the last are preempted at the same time, and the last one after them",
      zh: "先并行抢占其他牺牲者，全部完成后再抢占最后一个",
    },
    async (t) => {
      const { scene, prepare } = executorOf(t, [
        victim("first"),
        victim("second"),
        victim("last"),
        victim("leaving", { terminating: "deleted" }),
      ]);
      const requests = () => scene.api.calls.map((call) => call.replace(/:.*/, "")).sort();
      prepare();
      await scene.sim.advance(9);
      t.expect(requests(), {
        en: 'The victims are "first", "second", "last", and one that is already terminating. Each request takes 10 ms. In the first 9 ms, "first" and "second" should be patched in parallel',
        zh: "牺牲者是 first、second、last，还有一个已在终止。每个请求要 10 ms。前 9 ms 内，应同时 patch first 和 second",
      }).toEqual(["patch first", "patch second"]);
      await scene.sim.advance(10);
      t.expect(requests(), {
        en: 'In the first 19 ms, "first" and "second" should be patched and deleted, and "last" should not be touched yet',
        zh: "前 19 ms 内，应对 first 和 second 发出 patch 和删除请求，还不应处理 last",
      }).toEqual(["delete first", "delete second", "patch first", "patch second"]);
    },
  );

  lab.test(
    "telling.all-nominations",
    {
      en: "Lower-priority pods lose their nominations, but pods with the same priority don't",
      zh: "优先级更低的 Pod 全都失去提名，优先级相同的则不会",
    },
    async (t) => {
      const { scene, prepare, running } = executorOf(t, [victim("p1")], {
        nominated: [
          nominee("vip", 100),
          nominee("low", 99),
          nominee("peer", 100),
          nominee("lower", 1),
        ],
      });
      prepare();
      t.expect(running(), {
        en: "isPodRunningPreemption should be true as soon as prepareCandidate returns",
        zh: "prepareCandidate 一返回，isPodRunningPreemption 就应为 true",
      }).toBe(true);
      await scene.rest();
      t.expect(
        {
          cleared: scene.api.calls.filter((call) => call.includes("nominatedNodeName")).sort(),
          activated: scene.activated,
        },
        {
          en: 'The preemptor (priority 100), "low" (99), "peer" (100) and "lower" (1) are nominated for the node. Only "low" and "lower" should lose their nominations, and no pod should be activated',
          zh: "抢占者（优先级 100）、low（99）、peer（100）和 lower（1）都被提名到这个节点。只有 low 和 lower 应失去提名，不应激活任何 Pod",
        },
      ).toEqual({
        cleared: ['patch low: nominatedNodeName ""', 'patch lower: nominatedNodeName ""'],
        activated: [],
      });
    },
  );

  lab.test(
    "telling.lister",
    {
      en: "The last victim is looked up in its own namespace, and may be gone from the lister",
      zh: "按命名空间查找最后一个牺牲者，并处理它已从 lister 消失的情况",
    },
    async (t) => {
      const { scene, listed, prepare, running } = executorOf(t, [
        victim("web", { namespace: "test" }),
      ]);
      prepare();
      await scene.sim.advance(12);
      t.expect(running(), {
        en: "isPodRunningPreemption should be true while the only victim, test/web, is still running",
        zh: "唯一的牺牲者 test/web 还在运行时，isPodRunningPreemption 应为 true",
      }).toBe(true);
      listed.set("test/web", undefined);
      t.expect(running(), {
        en: "isPodRunningPreemption should be false once the victim is gone from the lister, even before the request returns",
        zh: "牺牲者从 lister 里消失后，即使请求还没返回，isPodRunningPreemption 也应为 false",
      }).toBe(false);
      await scene.rest();
      const recreated = victim("web", { namespace: "test" });
      listed.set("test/web", {
        ...recreated,
        metadata: { ...recreated.metadata, uid: "recreated" },
      });
      t.expect(running(), {
        en: "The preemption is over, so isPodRunningPreemption should stay false when a StatefulSet recreates test/web",
        zh: "抢占已经结束，即使 StatefulSet 重建了 test/web，isPodRunningPreemption 也应保持 false",
      }).toBe(false);
    },
  );

  lab.test(
    "telling.nothing-to-delete",
    {
      en: "A preemption also ends if no victim has to be deleted",
      zh: "没有牺牲者需要删除时，抢占同样会结束",
    },
    async (t) => {
      const leaving = executorOf(t, [victim("p1", { terminating: "deleted" })]);
      leaving.prepare();
      await leaving.scene.rest();
      t.expect(
        { running: leaving.running(), requests: leaving.scene.api.calls },
        {
          en: "The only victim is already terminating. No request should be sent, and isPodRunningPreemption should be false",
          zh: "唯一的牺牲者已在终止。不应发送请求，isPodRunningPreemption 应为 false",
        },
      ).toEqual({ running: false, requests: [] });
      const waiting = executorOf(t, [victim("p1")], { waiting: ["p1"] });
      waiting.prepare();
      await waiting.scene.rest();
      t.expect(waiting.running(), {
        en: "The only victim was waiting in Permit, and has been requeued. isPodRunningPreemption should be false",
        zh: "唯一的牺牲者原本在 Permit 等待，已被退回队列。isPodRunningPreemption 应为 false",
      }).toBe(false);
    },
  );

  lab.test(
    "telling.separate",
    { en: "Each preemption is tracked separately", zh: "每次抢占单独跟踪" },
    async (t) => {
      const [p1, p2, p3, p4, p5] = ["p1", "p2", "p3", "p4", "p5"].map((name) => victim(name)) as [
        Pod,
        Pod,
        Pod,
        Pod,
        Pod,
      ];
      const { scene, prepare, running } = executorOf(t, [p1, p2, p3, p4, p5]);
      const twin = pod("vip", { priority: 100, namespace: "test" });
      const both = () => ({ "default/vip": running(vip), "test/vip": running(twin) });
      prepare([p1], vip);
      prepare([p2, p3], twin);
      await scene.sim.advance(17);
      t.expect(both(), {
        en: "default/vip has one victim, and test/vip has two. Only the last victim of test/vip is still running, so isPodRunningPreemption should be true only for test/vip",
        zh: "default/vip 有一个牺牲者，test/vip 有两个。只剩 test/vip 的最后一个还在运行，所以 isPodRunningPreemption 应只对 test/vip 为 true",
      }).toEqual({ "default/vip": false, "test/vip": true });
      await scene.sim.advance(10);
      t.expect(both(), {
        en: "After default/vip's requests return, isPodRunningPreemption should still be true for test/vip",
        zh: "default/vip 的请求都返回之后，isPodRunningPreemption 对 test/vip 仍应为 true",
      }).toEqual({ "default/vip": false, "test/vip": true });
      await scene.rest();
      prepare([p4, p5], vip);
      t.expect(both(), {
        en: "Both preemptions ended, and default/vip started another. isPodRunningPreemption should be true only for default/vip",
        zh: "两次抢占都已结束，default/vip 又开始了一次。isPodRunningPreemption 应只对 default/vip 为 true",
      }).toEqual({ "default/vip": true, "test/vip": false });
    },
  );

  lab.test(
    "telling.any-call",
    {
      en: "If any request fails, the preemption ends and the preemptor is then activated",
      zh: "任何请求失败时，都先结束抢占，再激活抢占者",
    },
    async (t) => {
      await t.failEachCall(async (calls) => {
        let runningAtActivation: boolean | undefined;
        const { scene, prepare, running } = executorOf(
          t,
          [victim("p1"), victim("p2"), victim("last")],
          {
            nominated: [nominee("low", 2), nominee("lower", 1)],
            fails: (call) =>
              calls.next(call.replace(/:.*/, "")) === undefined
                ? undefined
                : newInternalError("etcd is slow"),
            onActivate: () => {
              runningAtActivation = running();
            },
          },
        );
        prepare();
        await scene.rest();
        const failed = calls.failed !== undefined;
        t.expect(
          { running: running(), activated: [...new Set(scene.activated)], runningAtActivation },
          {
            en: "The preemptor has three victims, and two other pods' nominations must be cleared. The preemptor should be activated only if a request fails. isPodRunningPreemption must already be false at that moment, because the queue checks it",
            zh: "抢占者有三个牺牲者，还要移除两个提名。只有请求失败时才应激活它，并且那时 isPodRunningPreemption 必须已是 false，因为队列会检查",
          },
        ).toEqual({
          running: false,
          activated: failed ? [nameOf(vip)] : [],
          runningAtActivation: failed ? false : undefined,
        });
      });
    },
  );
}
