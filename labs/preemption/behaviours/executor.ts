import { newInternalError, newNotFound, type Pod, type PodCondition } from "@reconcile/api";
import { nameOf } from "../picture";
import { podUID } from "../starter/pods";
import { node, pod } from "./manifests";
import { Scene, type SceneOptions } from "./scene";
import type { Builder, Context } from "./student";

const vip = pod("vip", { priority: 100 });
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
        { name: "a", victims: { pods: Object.freeze([...victims]), numPDBViolations: 0 } },
        preemptor,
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
        victim("p1", { spec: { schedulerName: "default-scheduler" } }),
        pod("vip", { spec: { schedulerName: "default-scheduler" } }),
      );
      t.expect(
        conditions.map((condition) => condition?.message?.replace(/^[^:]+:/, "default-scheduler:")),
        {
          en: "The message of the condition. Any scheduler name before the colon is accepted",
          zh: "condition 的消息。冒号前的调度器名称不限",
        },
      ).toEqual(["default-scheduler: preempting to accommodate a higher priority pod"]);
    },
  );

  lab.test(
    "telling.errors",
    {
      en: "preemptPod ignores NotFound from either request, and passes on every other error",
      zh: "preemptPod 忽略两个请求的 NotFound，其他错误都要抛出",
    },
    async (t) => {
      for (const [kind, error] of [
        ["NotFound", newNotFound({ group: "", resource: "pods" }, "p1")],
        ["InternalError", newInternalError("etcd is slow")],
        ["ECONNRESET", new Error("ECONNRESET")],
      ] as const)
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
            .preemptPod({ client, getWaitingPod: () => undefined }, victim("p1"), vip)
            .then(
              () => "resolves",
              () => "rejects",
            );
          const fails = calls.failed !== undefined && kind !== "NotFound";
          t.expect(result, {
            en: `What preemptPod does if a request fails with ${kind}`,
            zh: `请求因 ${kind} 失败时，preemptPod 的结果`,
          }).toBe(fails ? "rejects" : "resolves");
          if (fails)
            t.expect(deleted, {
              en: "Whether the victim was deleted all the same. It must have its condition first",
              zh: "牺牲者是否仍被删除了。删除之前必须先加上 condition",
            }).toBe(false);
        });
    },
  );

  lab.test(
    "telling.last",
    {
      en: "All victims but the last are preempted at the same time, and the last one after them",
      zh: "除最后一个之外的牺牲者同时抢占，最后一个等它们结束",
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
        en: 'The victims are "first", "second", "last" and one that is already shutting down. A request takes 10 ms. The requests sent in the first 9 ms',
        zh: "牺牲者是 first、second、last，还有一个已经在退出。一次请求要 10 ms。前 9 ms 内发出的请求",
      }).toEqual(["patch first", "patch second"]);
      await scene.sim.advance(10);
      t.expect(requests(), {
        en: "The requests sent in the first 19 ms",
        zh: "前 19 ms 内发出的请求",
      }).toEqual(["delete first", "delete second", "patch first", "patch second"]);
    },
  );

  lab.test(
    "telling.all-nominations",
    {
      en: "Every lower pod loses its nomination, but no pod of the same priority",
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
        en: "isPodRunningPreemption right after prepareCandidate, before any request has returned",
        zh: "prepareCandidate 刚返回、还没有任何请求完成时的 isPodRunningPreemption",
      }).toBe(true);
      await scene.rest();
      t.expect(
        {
          cleared: scene.api.calls.filter((call) => call.includes("nominatedNodeName")).sort(),
          activated: scene.activated,
        },
        {
          en: 'vip (priority 100) itself, "low" (99), "peer" (100) and "lower" (1) are nominated for the node. The nominations that were removed, and the pods that were activated',
          zh: "vip（优先级 100）自己、low（99）、peer（100）和 lower（1）都被提名到这个节点。被移除的提名，以及被激活的 Pod",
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
      zh: "要在最后一个牺牲者自己的命名空间里查找它，它也可能已经从 lister 里消失",
    },
    async (t) => {
      const { scene, listed, prepare, running } = executorOf(t, [
        victim("web", { namespace: "test" }),
      ]);
      prepare();
      await scene.sim.advance(12);
      t.expect(running(), {
        en: "isPodRunningPreemption while test/web, the only victim, is still running",
        zh: "唯一的牺牲者 test/web 还在运行时的 isPodRunningPreemption",
      }).toBe(true);
      listed.set("test/web", undefined);
      t.expect(running(), {
        en: "isPodRunningPreemption once the lister no longer has the victim, before the request has returned",
        zh: "请求还没返回，但 lister 里已经没有牺牲者时的 isPodRunningPreemption",
      }).toBe(false);
      await scene.rest();
      const recreated = victim("web", { namespace: "test" });
      listed.set("test/web", {
        ...recreated,
        metadata: { ...recreated.metadata, uid: "recreated" },
      });
      t.expect(running(), {
        en: "isPodRunningPreemption after the preemption is over and a StatefulSet has created a new pod test/web",
        zh: "抢占结束、StatefulSet 又创建了新的 test/web 之后的 isPodRunningPreemption",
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
          en: "The only victim is already shutting down. isPodRunningPreemption, and the requests",
          zh: "唯一的牺牲者已经在退出。isPodRunningPreemption，以及发出的请求",
        },
      ).toEqual({ running: false, requests: [] });
      const waiting = executorOf(t, [victim("p1")], { waiting: ["p1"] });
      waiting.prepare();
      await waiting.scene.rest();
      t.expect(waiting.running(), {
        en: "isPodRunningPreemption after the only victim, which was waiting in Permit, was sent back",
        zh: "唯一的牺牲者在 Permit 等待，把它退回队列之后的 isPodRunningPreemption",
      }).toBe(false);
    },
  );

  lab.test(
    "telling.separate",
    { en: "Each preemption is tracked on its own", zh: "每次抢占各自跟踪" },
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
        en: "default/vip preempts one victim, and test/vip two. isPodRunningPreemption when only the last victim of test/vip is still running",
        zh: "default/vip 抢占一个牺牲者，test/vip 抢占两个。只剩 test/vip 的最后一个牺牲者还在运行时的 isPodRunningPreemption",
      }).toEqual({ "default/vip": false, "test/vip": true });
      await scene.sim.advance(10);
      t.expect(both(), {
        en: "The same after the requests of default/vip have returned",
        zh: "default/vip 的请求都返回之后，同上",
      }).toEqual({ "default/vip": false, "test/vip": true });
      await scene.rest();
      prepare([p4, p5], vip);
      t.expect(both(), {
        en: "The same after both have finished, and default/vip has begun a second preemption",
        zh: "两次抢占都结束、default/vip 又开始第二次抢占之后，同上",
      }).toEqual({ "default/vip": true, "test/vip": false });
    },
  );

  lab.test(
    "telling.any-call",
    {
      en: "Whichever request fails, the preemptor is let in and then activated",
      zh: "无论哪个请求失败，都先解除对抢占者的门控，再激活它",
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
            en: "vip preempts three victims and removes two nominations. isPodRunningPreemption at the end, the pods that were activated, and isPodRunningPreemption at that moment, when the queue checks it",
            zh: "vip 抢占三个牺牲者，并移除两个提名。最后的 isPodRunningPreemption、被激活的 Pod，以及激活那一刻的 isPodRunningPreemption（队列会在那时检查）",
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
