import { timestamp } from "@/labs/world/apiserver/timestamp";
import { frozen } from "@/labs/world/testing/given";
import { nameOf, nodeWith, replica, replicas, snapshotOf } from "../fixtures";
import { annotations } from "../starter/config";
import type { NodeState } from "../starter/snapshot";
import { budget, safeToEvict } from "./drain-scene";
import { now, show, untouched } from "./scene";
import type { Builder, Context } from "./student";

function verdicts(t: Context, ...nodes: NodeState[]): Record<string, string> {
  return verdictsFor(
    t,
    nodes.map(({ name }) => name),
    nodes,
  );
}

function verdictsFor(t: Context, names: string[], nodes: NodeState[]): Record<string, string> {
  const snapshot = snapshotOf(...nodes);
  const found = untouched(t, snapshot, () =>
    t.student.scale_down.findUnneeded(
      snapshot,
      frozen(names),
      frozen([budget("payments", 0), budget("shop", 1)]),
      now,
    ),
  );
  show(t, nodes, [], (name) => found.get(name));
  return Object.fromEntries(found);
}

function annotated(state: NodeState, scaleDownDisabled: string): NodeState {
  const metadata = {
    ...state.node.metadata,
    annotations: { [annotations.scaleDownDisabled]: scaleDownDisabled },
  };
  return { ...state, node: { ...state.node, metadata } };
}

const onlyOn = (name: string) => ({ spec: { nodeSelector: { "kubernetes.io/hostname": name } } });

function expectVerdicts(
  t: Context,
  cores: Record<string, number[]>,
  expected: Record<string, string>,
) {
  const entries = Object.entries(cores);
  const layout = entries.map(([name, cpus]) => `${name}=[${cpus.join(", ")}]`).join(" ");
  t.expect(verdicts(t, ...entries.map(([name, cpus]) => nodeWith(name, replicas(name, cpus)))), {
    en: `findUnneeded returned the wrong verdicts. Every node has 4 cores, and the pods' CPU requests on each node are: ${layout}`,
    zh: `findUnneeded 的结论不对。各节点都是 4 核，上面的 Pod 请求的核数为 ${layout}`,
  }).toEqual(expected);
}

export function downTests(lab: Builder): void {
  lab.test(
    "down.utilization",
    {
      en: "A node's utilization is the higher of CPU and memory",
      zh: "节点利用率取 CPU 和内存中较高的",
    },
    (t) => {
      for (const [memory, expected] of [
        [2, 0.25],
        [12, 0.75],
      ] as const) {
        t.expect(
          t.student.scale_down.nodeUtilization(
            frozen(nodeWith("a", [replica("web", 1, { memory })])),
            now,
          ),
          {
            en: `nodeUtilization returned the wrong value with 1 of 4 cores and ${memory} of 16 GiB requested`,
            zh: `4 核中请求了 1 核，16 GiB 中请求了 ${memory} GiB，nodeUtilization 的结果不对`,
          },
        ).toBe(expected);
      }
      const pods = [replica("web", 2), replica("cache", 0.5, { memory: 8 })];
      t.expect(t.student.scale_down.nodeUtilization(frozen(nodeWith("a", pods)), now), {
        en: "The node has 4 cores and 16 GiB. One pod requests 2 cores and 1 GiB, and another 0.5 cores and 8 GiB. The node's utilization",
        zh: "节点有 4 核 16 GiB。一个 Pod 请求 2 核 1 GiB，另一个请求 0.5 核 8 GiB。节点利用率",
      }).toBe(0.625);
    },
  );

  lab.test(
    "down.overhead",
    {
      en: "Overhead reduces a node's capacity, and pods stuck terminating don't count",
      zh: "固定开销从容量里扣除，卡在终止中的 Pod 不计入",
    },
    (t) => {
      const pods = [
        replica("agent", 2),
        replica("web"),
        replica("stuck", 1, { metadata: { deletionTimestamp: timestamp(0) } }),
      ];
      t.expect(
        t.student.scale_down.nodeUtilization(
          nodeWith("a", pods),
          now,
          (pod) => nameOf(pod) === "agent",
        ),
        {
          en: "Of 4 cores, overhead pods request 2, an ordinary pod 1, and a pod stuck terminating 1. The utilization should be 1 core divided by the 2 that remain after overhead",
          zh: "4 核里，固定开销占 2 核，普通 Pod 占 1 核，卡在终止中的 Pod 占 1 核。利用率应是 1 核除以剩下的 2 核",
        },
      ).toBe(0.5);
      const leaving = replica("leaving", 0.5, {
        memory: 6,
        metadata: { deletionTimestamp: timestamp(now) },
      });
      t.expect(
        t.student.scale_down.nodeUtilization(
          nodeWith("a", [replica("agent", 1, { memory: 8 }), leaving]),
          now,
          (pod) => nameOf(pod) === "agent",
        ),
        {
          en: "Of 16 GiB, overhead pods request 8. A pod that was just deleted requests 6, and should still count. The utilization",
          zh: "16 GiB 里，固定开销占 8 GiB；刚被删除的 Pod 占 6 GiB，仍应计入。节点利用率",
        },
      ).toBe(0.75);
    },
  );

  lab.test(
    "down.unneeded",
    {
      en: "A lightly used node is unneeded if its pods fit elsewhere",
      zh: "利用率低、Pod 又有去处的节点是多余的",
    },
    (t) => {
      expectVerdicts(
        t,
        { a: [1], b: [3], c: [] },
        { a: "Unneeded", b: "NotUnderutilized", c: "Unneeded" },
      );
      expectVerdicts(t, { a: [2], b: [3] }, { a: "NoPlaceToMovePods", b: "NotUnderutilized" });
      expectVerdicts(t, { a: [2.01], b: [] }, { a: "NotUnderutilized", b: "Unneeded" });
    },
  );

  lab.test(
    "down.blocked",
    {
      en: "An annotation or a single pod can block a node's removal",
      zh: "一条注解或一个 Pod 就能阻止删除节点",
    },
    (t) => {
      const found = verdicts(
        t,
        annotated(nodeWith("a"), "true"),
        nodeWith("b", [replica("api", 1, { metadata: { namespace: "payments" } })]),
      );
      t.expect(found, {
        en: 'Node "a" has scale-down disabled, and the pod on "b" has a disruption budget that allows no more disruptions. Both nodes should stay',
        zh: "节点 a 禁用了缩容，b 上的 Pod 用完了 PDB 额度，两个节点都应保留",
      }).toEqual({ a: "ScaleDownDisabledAnnotation", b: "NotEnoughPdb" });
      t.expect(verdicts(t, nodeWith("a", [replica("logs", 1, { owner: "DaemonSet" })])), {
        en: "A node that runs only a DaemonSet pod should be unneeded",
        zh: "只运行着 DaemonSet Pod 的节点应判为多余",
      }).toEqual({ a: "Unneeded" });
    },
  );

  lab.test(
    "down.first-verdict",
    { en: "A node gets the first verdict that applies", zh: "节点的结论以第一条符合的规则为准" },
    (t) => {
      const bare = (cpu: number) => [replica("debug", cpu, { owner: "" })];
      t.expect(
        verdicts(
          t,
          annotated(nodeWith("a", bare(4)), "true"),
          nodeWith("b", bare(4)),
          nodeWith("c", [replica("web"), ...bare(1)]),
        ),
        {
          en: 'Each node runs a pod without an owner. Node "a" is full and has scale-down disabled, "b" is full, and "c" is half full. Each should get the first verdict that applies',
          zh: "每个节点上都有一个没有属主的 Pod。a 已满且禁用了缩容，b 已满，c 用了一半。每个节点应得到第一个符合的结论",
        },
      ).toEqual({ a: "ScaleDownDisabledAnnotation", b: "NotUnderutilized", c: "NotReplicated" });
      t.expect(verdicts(t, annotated(nodeWith("a"), "false")), {
        en: "An empty node with scale-down-disabled=false should be unneeded",
        zh: "scale-down-disabled=false 的空节点应判为多余",
      }).toEqual({ a: "Unneeded" });
      t.expect(verdicts(t, nodeWith("a", [replica("logs", 3, { owner: "DaemonSet" })])), {
        en: "A DaemonSet pod requests 3 of 4 cores. findUnneeded treats no pod as overhead, so the node should be NotUnderutilized",
        zh: "DaemonSet Pod 请求了 4 核中的 3 核。findUnneeded 不把任何 Pod 当作固定开销，所以结论应是 NotUnderutilized",
      }).toEqual({ a: "NotUnderutilized" });
    },
  );

  lab.test(
    "down.only-move",
    {
      en: "Only the pods in the move list need another node",
      zh: "只有 move 列表里的 Pod 需要新的位置",
    },
    (t) => {
      const pods = [
        replica("batch", 1, { metadata: safeToEvict("on-completion") }),
        replica("mirror", 1, { metadata: { annotations: { "kubernetes.io/config.mirror": "1" } } }),
        replica("stuck", 2, { metadata: { deletionTimestamp: timestamp(0) } }),
      ];
      t.expect(verdicts(t, nodeWith("a", pods)), {
        en: "The only node runs an on-completion pod, a mirror pod, and a pod stuck terminating. None needs to move, so the node should be unneeded",
        zh: "唯一的节点上有 on-completion 的 Pod、镜像 Pod 和卡在终止中的 Pod。它们都不用迁走，节点应判为多余",
      }).toEqual({ a: "Unneeded" });
    },
  );

  lab.test(
    "down.together",
    {
      en: "Two nodes can't both be removed by moving their pods to each other",
      zh: "两个节点不能靠互相接收对方的 Pod 而同时删除",
    },
    (t) => {
      expectVerdicts(t, { a: [1], b: [1] }, { a: "Unneeded", b: "NoPlaceToMovePods" });
      expectVerdicts(
        t,
        { a: [1], b: [1], c: [3] },
        { a: "Unneeded", b: "NoPlaceToMovePods", c: "NotUnderutilized" },
      );
      expectVerdicts(
        t,
        { a: [1], b: [4], c: [1] },
        { a: "Unneeded", b: "NotUnderutilized", c: "NoPlaceToMovePods" },
      );
      expectVerdicts(t, { a: [1, 1], b: [3] }, { a: "NoPlaceToMovePods", b: "NotUnderutilized" });
    },
  );

  lab.test(
    "down.rollback",
    {
      en: "A failed removal doesn't affect later simulations",
      zh: "模拟删除失败，不影响后面的模拟",
    },
    (t) => {
      expectVerdicts(
        t,
        { a: [3.5], b: [0.5, 1], c: [3.5] },
        { a: "NotUnderutilized", b: "NoPlaceToMovePods", c: "NotUnderutilized" },
      );
      const picky = replica("picky", 1, onlyOn("a"));
      t.expect(verdicts(t, nodeWith("a", [picky]), nodeWith("b", [replica("web")])), {
        en: 'The pod on node "a" can\'t run elsewhere, so "a" stays. The pod on "b" fits on "a", so "b" should be unneeded',
        zh: "节点 a 上的 Pod 去不了别处，所以 a 保留。b 上的 Pod 能放到 a 上，b 应判为多余",
      }).toEqual({ a: "NoPlaceToMovePods", b: "Unneeded" });
      t.expect(
        verdictsFor(
          t,
          ["a", "b"],
          [
            nodeWith("c", [replica("db", 3)]),
            nodeWith("a", [replica("web"), picky]),
            nodeWith("b", [replica("api", 1, onlyOn("c"))]),
          ],
        ),
        {
          en: 'Node "c" has 1 core free. The first pod on "a" fits there, but the second can\'t move, so "a" stays. The free core should then still be available for the pod on "b"',
          zh: "节点 c 还剩 1 核。a 上的第一个 Pod 能放过去，第二个却迁不走，所以 a 保留，这 1 核仍应能留给 b 上的 Pod",
        },
      ).toEqual({ a: "NoPlaceToMovePods", b: "Unneeded" });
    },
  );

  lab.test(
    "down.real-utilization",
    {
      en: "Utilization comes from the real cluster, not the simulation",
      zh: "利用率看真实的集群，不看模拟结果",
    },
    (t) => {
      expectVerdicts(
        t,
        { a: [2], b: [1], c: [1] },
        { a: "Unneeded", b: "Unneeded", c: "NoPlaceToMovePods" },
      );
      t.expect(
        verdictsFor(
          t,
          ["a", "b", "c"],
          [
            nodeWith("a", [replica("web")]),
            nodeWith("b", [replica("big", 2, onlyOn("b"))]),
            nodeWith("c", [replica("api", 2)]),
          ],
        ),
        {
          en: 'The 1-core pod on node "a" moves to "b". The 2-core pod on "b" can\'t move. Because "a" has already been removed in the simulation, the 2-core pod on "c" should find no room',
          zh: "节点 a 上 1 核的 Pod 迁到 b，而 b 自己的 2 核 Pod 迁不走。模拟中 a 已被删除，所以 c 上 2 核的 Pod 应无处可去",
        },
      ).toEqual({ a: "Unneeded", b: "NoPlaceToMovePods", c: "NoPlaceToMovePods" });
    },
  );

  lab.test(
    "down.candidates",
    {
      en: "Only the candidates get a verdict, in the order given, but any node can take pods",
      zh: "只按给定的顺序判断候选节点，但任何节点都可以接收 Pod",
    },
    (t) => {
      const nodes = ["a", "b"].map((name) => nodeWith(name, [replica(`web-${name}`)]));
      t.expect(verdictsFor(t, ["b"], nodes), {
        en: 'Nodes "a" and "b" each run a 1-core pod. Only "b" is a candidate, so only "b" should get a verdict',
        zh: "节点 a 和 b 上各有一个 1 核的 Pod。候选节点只有 b，所以只应给出 b 的结论",
      }).toEqual({ b: "Unneeded" });
      t.expect(verdictsFor(t, ["b", "a"], nodes), {
        en: 'Nodes "a" and "b" each run a 1-core pod. Node "b" is the first candidate, so it should be the one removed',
        zh: "节点 a 和 b 上各有一个 1 核的 Pod。b 是第一个候选节点，所以应删除 b",
      }).toEqual({ b: "Unneeded", a: "NoPlaceToMovePods" });
    },
  );

  lab.test(
    "down.budgets-stay",
    { en: "Moving a pod doesn't use up its budget", zh: "迁走 Pod 不会消耗 PDB 的额度" },
    (t) => {
      const nodes = ["a", "b"].map((name) =>
        nodeWith(name, [replica(`web-${name}`, 1, { metadata: { namespace: "shop" } })]),
      );
      t.expect(verdictsFor(t, ["a", "b"], [nodeWith("c"), ...nodes]), {
        en: 'The pods on nodes "a" and "b" share a budget that allows one disruption, and "c" has room for both pods. Both "a" and "b" should be unneeded',
        zh: "节点 a 和 b 上的 Pod 属于同一个 PDB，它允许中断一个 Pod。c 放得下这两个 Pod，所以 a 和 b 都应判为多余",
      }).toEqual({ a: "Unneeded", b: "Unneeded" });
    },
  );
}
