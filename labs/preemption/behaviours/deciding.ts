import type { Pod, Random } from "@reconcile/api";
import { nameOf } from "../picture";
import { again, vip } from "./eligibility";
import { budget, node, pod } from "./manifests";
import { Scene } from "./scene";
import type { Builder, Context } from "./student";

const lowest: Random = {
  next: () => 0,
  int: (min) => min,
  pick: <T>(items: readonly T[]) => items[0] as T,
};
const defaults = { minCandidateNodesPercentage: 10, minCandidateNodesAbsolute: 100 };

/** The arguments that the evaluator passes to `prepareCandidate`, one line for each call. */
function decide(
  t: Context,
  scene: Scene,
  preemptor: Pod,
  random = lowest,
  args = defaults,
): string[] {
  const prepared: string[] = [];
  const evaluator = new t.student.evaluator.Evaluator(
    scene.framework,
    {
      prepareCandidate: ({ name, victims }, one) =>
        void prepared.push(`${victims.pods.map(nameOf).join(", ")} on ${name} for ${nameOf(one)}`),
    },
    random,
    args,
  );
  const { state, diagnosis } = scene.framework.findFeasible(preemptor);
  evaluator.preempt(state, preemptor, diagnosis);
  return prepared;
}

export function decidingTests(lab: Builder): void {
  lab.test(
    "plugin.nominates",
    {
      en: "The pod is nominated for the node where preemption does the least harm",
      zh: "Pod 被提名到抢占代价最小的节点",
    },
    async (t) => {
      const scene = new Scene(
        t,
        [node("a"), node("b")],
        [
          pod("p9", { on: "a", priority: 9, cpu: "3" }),
          pod("p1", { on: "b", priority: 1, cpu: "3" }),
        ],
      );
      t.expect(await scene.postFilter(scene.plugin(), vip), {
        en: "On a, a pod with priority 9 would have to go; on b, one with priority 1",
        zh: "a 上占着位置的 Pod 优先级是 9，b 上是 1",
      }).toEqual({ nominated: '"b"', status: "Success" });
    },
  );

  lab.test(
    "plugin.unresolvable",
    {
      en: "Only nodes with the status Unschedulable are tried",
      zh: "只尝试状态为 Unschedulable 的节点",
    },
    async (t) => {
      const nodes = [node("cordoned", "4", { cordoned: true }), node("tiny", "1"), node("b")];
      const scene = new Scene(t, nodes, [
        pod("p1", { on: "cordoned", priority: 1 }),
        pod("p2", { on: "tiny", priority: 1 }),
        pod("p3", { on: "b", priority: 9, cpu: "3" }),
      ]);
      const attempt = await scene.postFilter(scene.plugin(), vip);
      const tried = [...new Set(scene.taken)];
      t.expect(
        { ...attempt, tried },
        {
          en: "The first node is cordoned, and the node tiny is smaller than the pod, so both have the status UnschedulableAndUnresolvable. The pods that were removed from copies of nodes",
          zh: "第一个节点被 cordon，tiny 比 Pod 还小：状态都是 UnschedulableAndUnresolvable。试运行中移走过的 Pod",
        },
      ).toEqual({ nominated: '"b"', status: "Success", tried: ["p3 on b"] });
    },
  );

  lab.test(
    "plugin.no-help",
    {
      en: "If preemption would not help, no pod is deleted, and the message says why",
      zh: "没有用就不抢占任何 Pod，并说明原因",
    },
    async (t) => {
      const nodes = [node("a"), node("b"), node("cordoned", "4", { cordoned: true })];
      const scene = new Scene(t, nodes, [
        pod("king", { on: "a", priority: 500, cpu: "3" }),
        pod("queen", { on: "b", priority: 500, cpu: "3" }),
        pod("p1", { on: "b", priority: 1 }),
      ]);
      t.expect(await scene.preempt(vip), {
        en: 'a has no lower pods, the lower pod on b is too small, and the third node is cordoned and was not tried. The nominatedNodeName must be "", which ends an earlier nomination',
        zh: 'a 上没有优先级更低的 Pod；b 上有，但太小；第三个节点被 cordon，没有尝试。nominatedNodeName 应为 ""，以清除以前的提名',
      }).toEqual({
        nominated: '""',
        calls: [],
        status:
          "Unschedulable: preemption: 0/3 nodes are available: 1 Insufficient cpu, 1 No preemption victims found for incoming pod, 1 Preemption is not helpful for scheduling.",
      });
      const hopeless = new Scene(t, [nodes[2]!], []);
      t.expect((await hopeless.preempt(vip)).status, {
        en: "The message in a cluster with only the cordoned node",
        zh: "集群里只有被 cordon 的节点时的消息",
      }).toBe(
        "Unschedulable: preemption: 0/1 nodes are available: 1 Preemption is not helpful for scheduling.",
      );
    },
  );

  lab.test(
    "plugin.not-now",
    { en: "A pod that may not preempt keeps its nomination", zh: "不能抢占的 Pod 保留原来的提名" },
    async (t) => {
      const scene = new Scene(
        t,
        [node("a")],
        [
          pod("p1", { on: "a", priority: 1, cpu: "2", terminating: "preempted" }),
          pod("king", { on: "a", priority: 500 }),
        ],
      );
      t.expect(await scene.preempt(again), {
        en: "The victim on vip's nominated node is shutting down. Nothing must be deleted, and there must be no nominatingInfo",
        zh: "vip 被提名的节点上，牺牲者正在终止：不应删除任何 Pod，也不应有 nominatingInfo",
      }).toEqual({
        nominated: "none",
        calls: [],
        status:
          "Unschedulable: preemption: not eligible due to a terminating pod on the nominated node.",
      });
    },
  );

  lab.test(
    "plugin.moves-on",
    {
      en: "A pod preempts elsewhere if its nominated node is gone or can no longer take it",
      zh: "被提名的节点已不存在或再也放不下它时，Pod 到别处抢占",
    },
    (t) => {
      const pods = [
        pod("p1", { on: "a", priority: 1, terminating: "preempted" }),
        pod("p2", { on: "b", priority: 2, cpu: "3" }),
      ];
      const scene = new Scene(t, [node("a", "4", { cordoned: true }), node("b")], pods, {
        quiet: true,
      });
      t.expect(decide(t, scene, again), {
        en: "vip's victim is shutting down on its nominated node a, which was cordoned. What is passed to prepareCandidate",
        zh: "vip 的牺牲者正在被提名的节点 a 上终止，但 a 被 cordon 了。传给 prepareCandidate 的内容",
      }).toEqual(["p2 on b for vip"]);
      t.expect(decide(t, scene, pod("vip", { priority: 100, cpu: "2", nominated: "deleted" })), {
        en: "vip's nominated node no longer exists. What is passed to prepareCandidate",
        zh: "vip 被提名的节点已经不存在。传给 prepareCandidate 的内容",
      }).toEqual(["p2 on b for vip"]);
      t.expect(
        decide(
          t,
          scene,
          pod("meek", { priority: 100, cpu: "2", spec: { preemptionPolicy: "Never" } }),
        ),
        {
          en: "A pod without a nomination has the policy Never. What is passed to prepareCandidate",
          zh: "没有被提名的 Pod，策略为 Never。传给 prepareCandidate 的内容",
        },
      ).toEqual([]);
    },
  );

  lab.test(
    "plugin.budgets",
    {
      en: "The decision takes the cluster's budgets into account",
      zh: "做决定时要考虑集群里的预算",
    },
    (t) => {
      const pods = [
        pod("web", { on: "a", priority: 1, cpu: "3", app: "web" }),
        pod("batch", { on: "b", priority: 9, cpu: "3" }),
      ];
      t.expect(
        decide(t, new Scene(t, [node("a"), node("b")], pods, { pdbs: [budget("web", 0)] }), vip),
        {
          en: "The victim on a is less important than the one on b, but a budget protects it. What is passed to prepareCandidate",
          zh: "a 上的牺牲者不如 b 上的重要，但受预算保护。传给 prepareCandidate 的内容",
        },
      ).toEqual(["batch on b for vip"]);
    },
  );

  lab.test(
    "plugin.random-offset",
    { en: "The dry run starts at a random node", zh: "试运行从随机的节点开始" },
    (t) => {
      const names = ["a", "b", "c"];
      const scene = new Scene(
        t,
        names.map((name) => node(name)),
        names.map((name) => pod(`on-${name}`, { on: name, priority: 1, cpu: "3" })),
        { quiet: true },
      );
      const chosen = new Set<string>();
      const { state, diagnosis } = scene.framework.findFeasible(vip);
      const evaluator = new t.student.evaluator.Evaluator(
        scene.framework,
        {
          prepareCandidate: ({ name }) => {
            chosen.add(name);
          },
        },
        scene.sim.random,
        { minCandidateNodesPercentage: 10, minCandidateNodesAbsolute: 1 },
      );
      for (let i = 0; i < 40; i++) evaluator.preempt(state, vip, diagnosis);
      t.expect([...chosen].sort(), {
        en: "Three equal nodes, of which one candidate is enough. The nodes that were chosen in 40 attempts. Each must be chosen at times, or pods on the first one would always suffer",
        zh: "三个一样的节点，1 个候选就够。40 次尝试中被抢占的节点：每个都应轮到，否则总是抢占第一个节点的 Pod",
      }).toEqual(names);
    },
  );

  lab.test(
    "plugin.potential-nodes",
    {
      en: "The offset and the number of candidates refer only to the nodes that are tried",
      zh: "offset 和候选数量都只按要尝试的节点计算",
    },
    (t) => {
      const tried = ["a", "b", "c", "d"];
      const priorities = [3, 1, 9, 5];
      const cordoned = ["x", "y", "z"].map((name) => node(name, "4", { cordoned: true }));
      const scene = new Scene(
        t,
        [...tried.map((name) => node(name)), ...cordoned],
        tried.map((name, i) => pod(`on-${name}`, { on: name, priority: priorities[i], cpu: "3" })),
        { quiet: true },
      );
      const highest = { ...lowest, int: (_min: number, max: number) => max };
      t.expect(
        decide(t, scene, vip, highest, {
          minCandidateNodesPercentage: 50,
          minCandidateNodesAbsolute: 1,
        }),
        {
          en: "Of 7 nodes only a to d are Unschedulable, with victims of priority 3, 1, 9 and 5. 50% of them are enough, and random.int returns its upper limit, so d and a are tried. What is passed to prepareCandidate",
          zh: "7 个节点里只有 a 到 d 是 Unschedulable，牺牲者的优先级依次是 3、1、9、5。找到其中 50% 就够，random.int 返回上限，所以应当尝试 d 和 a。传给 prepareCandidate 的内容",
        },
      ).toEqual(["on-a on a for vip"]);
      t.expect(
        decide(t, scene, vip, highest, {
          minCandidateNodesPercentage: 0,
          minCandidateNodesAbsolute: 1,
        }),
        {
          en: "The same, but one candidate is enough, so only d is tried",
          zh: "同上，但 1 个候选就够，所以只尝试 d",
        },
      ).toEqual(["on-d on d for vip"]);
    },
  );

  lab.test(
    "plugin.undiagnosed",
    {
      en: "A node without a status in the diagnosis is not tried",
      zh: "诊断结果里没有状态的节点不尝试",
    },
    (t) => {
      const scene = new Scene(t, [node("a")], [pod("p1", { on: "a", priority: 1, cpu: "3" })]);
      const { state, diagnosis } = scene.framework.findFeasible(vip);
      const evaluator = new t.student.evaluator.Evaluator(
        scene.framework,
        { prepareCandidate: () => {} },
        lowest,
        defaults,
      );
      t.expect(
        evaluator.preempt(state, vip, { ...diagnosis, nodeToStatus: new Map() }).status.code,
        {
          en: "The only node has a lower pod, but is not in diagnosis.nodeToStatus, because PreFilter left it out. The code of the result",
          zh: "唯一的节点上有优先级更低的 Pod，但它被 PreFilter 排除了，不在 diagnosis.nodeToStatus 里。结果的 code",
        },
      ).toBe("Unschedulable");
    },
  );
}
