import { newInternalError, type Pod } from "@reconcile/api";
import { nameOf } from "../picture";
import { node, pod } from "./manifests";
import { Scene, type SceneOptions } from "./scene";
import type { Builder, Context } from "./student";

const vip = pod("vip", { priority: 100, cpu: "4", spec: { schedulerName: "default-scheduler" } });
const three = [
  pod("p3", { on: "a", priority: 3 }),
  pod("p2", { on: "a", priority: 2 }),
  pod("p1", { on: "a", priority: 1 }),
];

const scene = (t: Context, pods: readonly Pod[] = three, options: SceneOptions = {}) =>
  new Scene(t, [node("a")], pods, options);
const condition = (name: string) =>
  `patch ${name}: condition DisruptionTarget=True PreemptionByScheduler`;
const of = (calls: readonly string[], name: string) =>
  calls.filter((call) => call.split(/[ :]/)[1] === name);

export function tellingTests(lab: Builder): void {
  lab.test(
    "plugin.victims",
    {
      en: "Each victim gets a condition, and is then deleted",
      zh: "每个牺牲者先加上 condition，再删除",
    },
    async (t) => {
      const { calls } = await scene(t).preempt(vip);
      t.expect(Object.fromEntries(["p3", "p2", "p1"].map((name) => [name, of(calls, name)])), {
        en: "Each of the three victims should get the DisruptionTarget condition and then be deleted. The condition tells the Job controller that the pod didn't fail",
        zh: "三个牺牲者都应先加上 DisruptionTarget condition，再被删除。这个 condition 告诉 Job 控制器，Pod 本身没有出错",
      }).toEqual(
        Object.fromEntries(
          ["p3", "p2", "p1"].map((name) => [name, [condition(name), `delete ${name}`]]),
        ),
      );
    },
  );

  lab.test(
    "plugin.terminating",
    {
      en: "A victim that is already terminating is left alone",
      zh: "已在终止的牺牲者不再处理",
    },
    async (t) => {
      const { calls, nominated } = await scene(t, [
        pod("p2", { on: "a", priority: 2, terminating: "deleted" }),
        pod("p1", { on: "a", priority: 1 }),
      ]).preempt(vip);
      t.expect(
        { nominated, p2: of(calls, "p2"), p1: of(calls, "p1") },
        {
          en: "The victim p2 is already terminating, so no request should be sent for it. p1 should still be preempted",
          zh: "牺牲者 p2 已在终止，不应对它发送请求；p1 仍应被抢占",
        },
      ).toEqual({ nominated: '"a"', p2: [], p1: [condition("p1"), "delete p1"] });
    },
  );

  lab.test(
    "plugin.waiting",
    {
      en: "A victim that is waiting in Permit goes back to the queue and is not deleted",
      zh: "还在 Permit 等待的牺牲者退回队列，而不是被删除",
    },
    async (t) => {
      const cluster = scene(t, three, { waiting: ["p3"] });
      const { calls } = await cluster.preempt(vip);
      t.expect(
        { sentBack: cluster.sentBack, calls: of(calls, "p3") },
        {
          en: "The victim p3 is only assumed, and is waiting in Permit. Its wait should be ended, and no request should be sent for it",
          zh: "牺牲者 p3 只是被 assume，还在 Permit 等待。应结束它的等待，不应对它发送请求",
        },
      ).toEqual({ sentBack: ["p3: DefaultPreemption: preempted"], calls: [] });
    },
  );

  lab.test(
    "plugin.gone",
    { en: "If a victim no longer exists, that is not a failure", zh: "牺牲者已经不在，不算失败" },
    async (t) => {
      const cluster = scene(t, three, { gone: ["p3", "p1"] });
      await cluster.preempt(vip);
      t.expect(
        { activated: cluster.activated, p2: of(cluster.api.calls, "p2") },
        {
          en: "The API server returned NotFound for p3 and p1. That isn't a failure, so p2 should still be preempted, and no pod should be activated",
          zh: "API Server 对 p3 和 p1 返回 NotFound。这不算失败，所以仍应抢占 p2，不应激活任何 Pod",
        },
      ).toEqual({ activated: [], p2: [condition("p2"), "delete p2"] });
    },
  );

  lab.test(
    "plugin.nominations",
    {
      en: "Pods with a lower priority lose their nomination for the node",
      zh: "优先级更低的 Pod 失去在该节点上的提名",
    },
    async (t) => {
      const nominated = [
        pod("hopeful", { priority: 50, cpu: "1", nominated: "a" }),
        pod("king", { priority: 500, cpu: "1", nominated: "a" }),
        pod("elsewhere", { priority: 50, cpu: "1", nominated: "b" }),
      ];
      const cluster = new Scene(t, [node("a"), node("b", "1")], three, { nominated });
      await cluster.preempt(pod("vip", { priority: 100, cpu: "3" }));
      t.expect(
        cluster.api.calls.filter((call) => call.includes("nominatedNodeName")),
        {
          en: 'The pods "hopeful" (priority 50) and "king" (500) are nominated for node "a", and "elsewhere" (50) for "b". A pod with priority 100 preempts on node "a", so only "hopeful" should lose its nomination',
          zh: "hopeful（优先级 50）和 king（500）被提名到节点 a，elsewhere（50）被提名到 b。优先级 100 的 Pod 在 a 上抢占，只有 hopeful 应失去提名",
        },
      ).toEqual(['patch hopeful: nominatedNodeName ""']);
    },
  );

  lab.test(
    "plugin.gate",
    {
      en: "The preemptor is kept out of the queue until its victims are terminating, and no longer",
      zh: "牺牲者开始终止之前，抢占者不能进入队列；之后立即放行",
    },
    async (t) => {
      const cluster = scene(t);
      const plugin = cluster.plugin();
      const before = plugin.preEnqueue(vip)?.code ?? "let in";
      await cluster.postFilter(plugin, vip);
      const wrong: string[] = [];
      for (let ms = 0; ms < 90; ms += 2) {
        const left = three
          .filter(
            (victim) =>
              cluster.api.get("default", nameOf(victim))?.metadata?.deletionTimestamp === undefined,
          )
          .map(nameOf);
        const status = plugin.preEnqueue(vip);
        const expected = left.length > 0 ? "kept out" : "let in";
        const seen = status === undefined ? "let in" : "kept out";
        if (expected !== seen) {
          wrong.push(
            `after ${ms} ms: ${seen}; not yet on their way out: ${left.join(", ") || "none"}`,
          );
        }
        await cluster.sim.advance(2);
      }
      t.expect(before, {
        en: "Before any preemption, the pod should be let into the queue",
        zh: "抢占开始之前，应允许 Pod 进入队列",
      }).toBe("let in");
      t.expect(wrong.slice(0, 3), {
        en: "A request takes 10 ms, but the informer reports a deletion after 5 ms. isPodRunningPreemption should become false as soon as the last victim is terminating, because the queue checks only then. Times at which it returned the wrong value",
        zh: "一个请求要 10 ms，但 Informer 在第 5 ms 就通知了删除。队列只在这时检查一次，所以最后一个牺牲者一开始终止，isPodRunningPreemption 就应变为 false。结果不对的时刻",
      }).toEqual([]);
    },
  );

  lab.test(
    "plugin.other-pods",
    {
      en: "Other pods may enter the queue during a preemption",
      zh: "抢占期间，其他 Pod 照常进入队列",
    },
    async (t) => {
      const cluster = scene(t);
      const plugin = cluster.plugin();
      await cluster.postFilter(plugin, vip);
      t.expect(plugin.preEnqueue(pod("other"))?.code ?? "let in", {
        en: 'The pod "other" should be let into the queue while another pod\'s victims are being deleted',
        zh: "删除其他 Pod 的牺牲者期间，应允许 other 进入队列",
      }).toBe("let in");
    },
  );

  lab.test(
    "plugin.failure",
    {
      en: "If a victim cannot be deleted, the preemptor is retried at once",
      zh: "牺牲者删除失败时，立即重新调度抢占者",
    },
    async (t) => {
      const cluster = scene(t, three, {
        fails: (call) => (call === "delete p2" ? newInternalError("etcd is slow") : undefined),
      });
      const plugin = cluster.plugin();
      const { nominated } = await cluster.postFilter(plugin, vip);
      await cluster.rest();
      t.expect(
        { nominated, activated: cluster.activated, gate: plugin.preEnqueue(vip)?.code ?? "let in" },
        {
          en: "Deleting the victim p2 failed, so no event will requeue the preemptor. It should be activated, and isPodRunningPreemption should be false",
          zh: "删除牺牲者 p2 失败，不会再有事件唤醒抢占者。应激活它，并且 isPodRunningPreemption 应为 false",
        },
      ).toEqual({ nominated: '"a"', activated: ["vip"], gate: "let in" });
      const other = scene(t, three, {
        nominated: [pod("hopeful", { priority: 50, cpu: "1", nominated: "a" })],
        fails: (call) =>
          call.startsWith("patch hopeful") ? newInternalError("etcd is slow") : undefined,
      });
      const second = other.plugin();
      await other.postFilter(second, vip);
      await other.rest();
      t.expect(
        {
          deleted: other.api.calls.filter((call) => call.startsWith("delete ")).length,
          activated: other.activated,
          gate: second.preEnqueue(vip)?.code ?? "let in",
        },
        {
          en: "Clearing another pod's nomination failed. All three victims should still be deleted, the preemptor should be activated, and isPodRunningPreemption should be false",
          zh: "移除另一个 Pod 的提名失败。三个牺牲者仍应删除，抢占者应被激活，isPodRunningPreemption 应为 false",
        },
      ).toEqual({ deleted: 3, activated: ["vip"], gate: "let in" });
    },
  );

  lab.test(
    "plugin.whole",
    {
      en: "End to end: the victims are deleted, and the pod fits",
      zh: "完整流程：删除牺牲者之后，Pod 放得下了",
    },
    async (t) => {
      const nodes = [node("a"), node("b"), node("c", "4", { cordoned: true })];
      const pods = [
        pod("db", { on: "a", priority: 60, cpu: "2" }),
        pod("web-1", { on: "a", priority: 20 }),
        pod("batch-1", { on: "a", priority: 0 }),
        pod("web-2", { on: "b", priority: 20, cpu: "2" }),
        pod("batch-2", { on: "b", priority: 0 }),
        pod("batch-3", { on: "b", priority: 0 }),
      ];
      const cluster = new Scene(t, nodes, pods);
      const big = pod("big", { priority: 50, cpu: "2" });
      t.expect(cluster.framework.findFeasible(big).feasible, {
        en: 'Before preemption, the pod "big" (priority 50, 2 CPUs) should fit on no node',
        zh: "抢占之前，big（优先级 50，2 个 CPU）在哪个节点都应放不下",
      }).toEqual([]);
      const { nominated, calls } = await cluster.preempt(big);
      const deleted = calls
        .filter((call) => call.startsWith("delete "))
        .map((call) => call.slice(7))
        .sort();
      t.expect(
        { nominated, deleted },
        {
          en: 'The victims would be web-1 and batch-1 on node "a", or two batch pods on "b". The most important victim on "b" has a lower priority, so "b" should be chosen',
          zh: "节点 a 上的牺牲者是 web-1 和 batch-1，b 上是两个 batch Pod。b 上最重要的牺牲者优先级更低，应选 b",
        },
      ).toEqual({ nominated: '"b"', deleted: ["batch-2", "batch-3"] });
      for (const victim of pods)
        if (deleted.includes(nameOf(victim))) cluster.snapshot.removePod(victim);
      t.expect(cluster.framework.findFeasible(big).feasible, {
        en: 'Once the victims are gone, the pod "big" should fit on node "b"',
        zh: "牺牲者删除之后，big 在节点 b 上应放得下",
      }).toEqual(["b"]);
    },
  );
}
