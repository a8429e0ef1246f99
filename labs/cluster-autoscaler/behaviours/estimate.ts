import type { Pod } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { machine, nameOf, nodeWith, replica, replicas, snapshotOf } from "../fixtures";
import { showOrder, untouched } from "./scene";
import type { Builder, Context } from "./student";

function estimate(t: Context, pods: Pod[], maxNodes = 10, snapshot = snapshotOf()) {
  const result = untouched(t, snapshot, () =>
    t.student.estimator.estimate(snapshot, frozen(pods), frozen(machine(4)), maxNodes),
  );
  showOrder(t, pods, machine(4), result.nodeCount);
  return { nodeCount: result.nodeCount, pods: result.pods.map(nameOf).sort() };
}

function expectNodes(t: Context, cpus: number[], expected: number) {
  const pods = replicas("web", cpus);
  t.expect(estimate(t, pods), {
    en: `The estimate is wrong for pods that request ${cpus.join(", ")} cores, on 4-core nodes`,
    zh: `各 Pod 分别请求 ${cpus.join("、")} 核，节点为 4 核，估算结果不对`,
  }).toEqual({ nodeCount: expected, pods: pods.map(nameOf).sort() });
}

export function estimateTests(lab: Builder): void {
  lab.test(
    "estimate.packs",
    {
      en: "Pods share nodes but can't be split across them",
      zh: "多个 Pod 可以共用节点，一个 Pod 不能拆开",
    },
    (t) => {
      expectNodes(t, [2, 2, 2], 2);
      expectNodes(t, [2.5, 2.5, 2.5], 3);
      expectNodes(t, [], 0);
    },
  );

  lab.test(
    "estimate.first-fit",
    { en: "Small pods fill the gaps on earlier nodes", zh: "小 Pod 会填进前面节点的空隙" },
    (t) => {
      expectNodes(t, [3, 3, 1, 1], 2);
    },
  );

  lab.test(
    "estimate.largest-first",
    { en: "The largest pods are placed first", zh: "先放大的 Pod" },
    (t) => {
      expectNodes(t, [1, 1, 3, 3], 2);
      const pods = [4, 4, 12, 12].map((memory, i) => replica(`cache-${i + 1}`, 1, { memory }));
      t.expect(estimate(t, pods).nodeCount, {
        en: "Pods of 4, 4, 12 and 12 GiB should need only two 16 GiB nodes. Place the largest first",
        zh: "请求 4、4、12、12 GiB 的 Pod 只应需要两个 16 GiB 的节点。请先放大的",
      }).toBe(2);
    },
  );

  lab.test(
    "estimate.oldest-first",
    {
      en: "A pod goes to the earliest added node that has room",
      zh: "Pod 放到最早加入、又放得下的新节点上",
    },
    (t) => {
      const pods = [
        replica("a", 3, { memory: 8 }),
        replica("b", 2, { memory: 10 }),
        replica("c", 1, { memory: 6 }),
        replica("d", 2),
      ];
      t.expect(estimate(t, pods).nodeCount, {
        en: "Nodes have 4 cores and 16 GiB. The pods request 3, 2, 1 and 2 cores, and 8, 10, 6 and 1 GiB. The third pod fits on both new nodes, and should go to the first. Nodes needed",
        zh: "节点为 4 核 16 GiB。各 Pod 分别请求 3、2、1、2 核和 8、10、6、1 GiB。第三个 Pod 两个新节点都放得下，应放到第一个上。需要的节点数",
      }).toBe(2);
    },
  );

  lab.test(
    "estimate.no-fit",
    { en: "No node is added for a pod that couldn't use it", zh: "不添加 Pod 用不上的节点" },
    (t) => {
      const pods = [
        replica("huge", 6),
        replica("gpu", 2, { spec: { nodeSelector: { gpu: "true" } } }),
        replica("web"),
      ];
      t.expect(estimate(t, pods), {
        en: "One pod is too big, one needs a GPU node, and one is ordinary. Only the ordinary pod should get a node",
        zh: "一个 Pod 太大，一个要求 GPU 节点，还有一个普通 Pod。只应为普通 Pod 加节点",
      }).toEqual({ nodeCount: 1, pods: ["web"] });
    },
  );

  lab.test(
    "estimate.limit",
    {
      en: "After maxNodes is reached, the remaining pods still fill the gaps",
      zh: "达到上限后，剩下的 Pod 仍可填空隙",
    },
    (t) => {
      t.expect(estimate(t, replicas("web", [3, 2, 1]), 1), {
        en: "The pods request 3, 2 and 1 cores, and only one 4-core node may be added. The 3-core and 1-core pods should be placed",
        zh: "各 Pod 分别请求 3、2、1 核，最多加一个 4 核节点。应放下 3 核和 1 核的 Pod",
      }).toEqual({ nodeCount: 1, pods: ["web-1", "web-3"] });
      t.expect(estimate(t, replicas("web", [6, 1]), 1), {
        en: "The pods request 6 and 1 cores, and only one 4-core node may be added. Trying the pod that is too big should not use up that limit",
        zh: "各 Pod 分别请求 6、1 核，最多加一个 4 核节点。尝试放不下的 Pod 不应占用这个名额",
      }).toEqual({ nodeCount: 1, pods: ["web-2"] });
      t.expect(estimate(t, [replica("web")], 0), {
        en: "With maxNodes 0, no node should be added and no pod placed",
        zh: "maxNodes 为 0 时，不应加节点，也不应放下任何 Pod",
      }).toEqual({ nodeCount: 0, pods: [] });
    },
  );

  lab.test(
    "estimate.size",
    {
      en: "A pod's size is the sum of its shares of CPU and memory",
      zh: "Pod 的大小是 CPU 占比与内存占比之和",
    },
    (t) => {
      for (const [cpu, memory] of [
        [3, 1],
        [1.5, 12],
      ] as const) {
        const pods = [replica("lopsided", cpu, { memory }), replica("even", 2.75, { memory: 8 })];
        t.expect(estimate(t, pods, 1).pods, {
          en: `One node with 4 cores and 16 GiB has room for either "lopsided" (${cpu} cores, ${memory} GiB) or "even" (2.75 cores, 8 GiB). The larger pod should be placed`,
          zh: `一个 4 核 16 GiB 的节点只放得下 lopsided（${cpu} 核，${memory} GiB）和 even（2.75 核，8 GiB）中的一个，应当放较大的那个`,
        }).toEqual(["even"]);
      }
      t.expect(
        estimate(t, [replica("cache", 1.5, { memory: 8 }), replica("web", 3, { memory: 6 })], 1)
          .pods,
        {
          en: 'One node with 4 cores and 16 GiB has room for either "cache" (1.5 cores, 8 GiB) or "web" (3 cores, 6 GiB). The larger pod should be placed',
          zh: "一个 4 核 16 GiB 的节点只放得下 cache（1.5 核，8 GiB）和 web（3 核，6 GiB）中的一个，应当放较大的那个",
        },
      ).toEqual(["web"]);
    },
  );

  lab.test(
    "estimate.new-only",
    { en: "The estimate uses only new nodes", zh: "估算只使用新节点" },
    (t) => {
      t.expect(estimate(t, [replica("web")], 10, snapshotOf(nodeWith("old"))).nodeCount, {
        en: "The estimate should add a node for the pod, even though an existing node has room",
        zh: "即使已有的节点放得下，估算时也应为 Pod 加一个节点",
      }).toBe(1);
      t.expect(estimate(t, replicas("web", [3, 3, 3]), 2, snapshotOf(nodeWith("old"))).nodeCount, {
        en: "Three 3-core pods should get 2 new nodes when maxNodes is 2. The existing node takes no pods, and doesn't count toward the limit",
        zh: "三个 3 核的 Pod，maxNodes 为 2，应加 2 个节点。已有的节点不接收 Pod，也不占用名额",
      }).toBe(2);
    },
  );
}
