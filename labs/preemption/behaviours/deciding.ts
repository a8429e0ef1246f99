import type { Pod } from "@reconcile/api";
import { highestRandom, lowestRandom } from "@/labs/world/testing/fakes";
import { frozen } from "@/labs/world/testing/given";
import { nameOf } from "../picture";
import { again, vip } from "./eligibility";
import { budget, node, pod } from "./manifests";
import { Scene } from "./scene";
import type { Builder, Context } from "./student";

const defaults = { minCandidateNodesPercentage: 10, minCandidateNodesAbsolute: 100 };

/** The arguments that the evaluator passes to `prepareCandidate`, one line for each call. */
function decide(
  t: Context,
  scene: Scene,
  preemptor: Pod,
  random = lowestRandom,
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
  evaluator.preempt(state, frozen(preemptor), frozen(diagnosis));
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
        en: 'The victim would have priority 9 on node "a", and 1 on "b". The pod should be nominated for "b"',
        zh: "节点 a 上的牺牲者优先级是 9，b 上的是 1。Pod 应被提名到 b",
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
          en: 'One node is cordoned, and the node "tiny" is smaller than the pod. Both are UnschedulableAndUnresolvable, so the dry run should skip them. "tried" lists the pods that the dry run removed',
          zh: "一个节点被标记为不可调度，节点 tiny 比 Pod 还小。两者都是 UnschedulableAndUnresolvable，试运行应跳过它们。tried 是试运行中移走过的 Pod",
        },
      ).toEqual({ nominated: '"b"', status: "Success", tried: ["p3 on b"] });
    },
  );

  lab.test(
    "plugin.no-help",
    {
      en: "If preemption would not help, no pod is deleted, and the message says why",
      zh: "抢占无济于事时不删除任何 Pod，并说明原因",
    },
    async (t) => {
      const nodes = [node("a"), node("b"), node("cordoned", "4", { cordoned: true })];
      const scene = new Scene(t, nodes, [
        pod("king", { on: "a", priority: 500, cpu: "3" }),
        pod("queen", { on: "b", priority: 500, cpu: "3" }),
        pod("p1", { on: "b", priority: 1 }),
      ]);
      t.expect(await scene.preempt(vip), {
        en: 'Node "a" has no lower-priority pods, the lower-priority pod on "b" is too small, and the third node is cordoned. No pod should be deleted, and nominatedNodeName should be "" to clear any earlier nomination',
        zh: 'a 上没有优先级更低的 Pod；b 上有，但太小；第三个节点被标记为不可调度。不应删除任何 Pod，nominatedNodeName 应为 ""，以清除以前的提名',
      }).toEqual({
        nominated: '""',
        calls: [],
        status:
          "Unschedulable: preemption: 0/3 nodes are available: 1 Insufficient cpu, 1 No preemption victims found for incoming pod, 1 Preemption is not helpful for scheduling.",
      });
      const hopeless = new Scene(t, [nodes[2]!], []);
      t.expect((await hopeless.preempt(vip)).status, {
        en: "The only node is cordoned, so the message should say that preemption is not helpful",
        zh: "唯一的节点被标记为不可调度，消息应说明抢占没有帮助",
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
        en: "A victim is still terminating on the pod's nominated node. Nothing more should be deleted, and there should be no nominatingInfo",
        zh: "提名节点上的牺牲者还在终止。不应再删除 Pod，也不应返回 nominatingInfo",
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
      zh: "提名节点已不存在或不可能再放下 Pod 时，改到其他节点抢占",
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
        en: 'The pod "vip" has a victim terminating on its nominated node, but that node has been cordoned. It should preempt on "b" instead. Calls to prepareCandidate',
        zh: "vip 的牺牲者正在提名节点上终止，但该节点已被标记为不可调度，应改在 b 上抢占。对 prepareCandidate 的调用",
      }).toEqual(["p2 on b for vip"]);
      t.expect(decide(t, scene, pod("vip", { priority: 100, cpu: "2", nominated: "deleted" })), {
        en: 'The nominated node of the pod "vip" no longer exists, so it should preempt on "b". Calls to prepareCandidate',
        zh: "vip 的提名节点已不存在，应在 b 上抢占。对 prepareCandidate 的调用",
      }).toEqual(["p2 on b for vip"]);
      t.expect(
        decide(
          t,
          scene,
          pod("meek", { priority: 100, cpu: "2", spec: { preemptionPolicy: "Never" } }),
        ),
        {
          en: "The pod has preemptionPolicy Never, so prepareCandidate should not be called",
          zh: "Pod 的 preemptionPolicy 是 Never，不应调用 prepareCandidate",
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
          en: 'The victim on node "a" is less important than the one on "b", but a budget protects it, so "b" should be chosen. Calls to prepareCandidate',
          zh: "节点 a 上的牺牲者不如 b 上的重要，但受预算保护，所以应选 b。对 prepareCandidate 的调用",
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
      for (let i = 0; i < 40; i++) evaluator.preempt(state, frozen(vip), frozen(diagnosis));
      t.expect([...chosen].sort(), {
        en: "There are three equal nodes, and one candidate is enough. Each should be chosen sometimes, so that preemption doesn't always hit the first. Nodes chosen in 40 attempts",
        zh: "有三个相同的节点，1 个候选就够。每个节点都应有机会被选中，否则总是抢占第一个。40 次尝试中选中过的节点",
      }).toEqual(names);
    },
  );

  lab.test(
    "plugin.potential-nodes",
    {
      en: "The offset and the number of candidates are based only on the Unschedulable nodes",
      zh: "offset 和候选数量都只按状态为 Unschedulable 的节点计算",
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
      t.expect(
        decide(t, scene, vip, highestRandom, {
          minCandidateNodesPercentage: 50,
          minCandidateNodesAbsolute: 1,
        }),
        {
          en: 'Of 7 nodes, only "a" to "d" are Unschedulable, with victims of priority 3, 1, 9 and 5. The dry run needs 50% of them, and random.int returns its upper bound, so it should try "d" and "a". Calls to prepareCandidate',
          zh: "7 个节点里只有 a 到 d 是 Unschedulable，牺牲者的优先级依次是 3、1、9、5。找到其中 50% 就够，random.int 返回上限，所以应尝试 d 和 a。对 prepareCandidate 的调用",
        },
      ).toEqual(["on-a on a for vip"]);
      t.expect(
        decide(t, scene, vip, highestRandom, {
          minCandidateNodesPercentage: 0,
          minCandidateNodesAbsolute: 1,
        }),
        {
          en: 'One candidate is enough, and the dry run starts at node "d", so only "d" should be tried',
          zh: "1 个候选就够，试运行从节点 d 开始，所以只应尝试 d",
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
        lowestRandom,
        defaults,
      );
      t.expect(
        evaluator.preempt(state, frozen(vip), frozen({ ...diagnosis, nodeToStatus: new Map() }))
          .status.code,
        {
          en: "The only node has a lower-priority pod, but PreFilter excluded it, so it isn't in diagnosis.nodeToStatus. The result should be Unschedulable",
          zh: "唯一的节点上有优先级更低的 Pod，但它被 PreFilter 排除，不在 diagnosis.nodeToStatus 里。结果应为 Unschedulable",
        },
      ).toBe("Unschedulable");
    },
  );
}
