import type { Pod } from "@reconcile/api";
import { machine, nodeWith, replica, replicas, snapshotOf } from "../fixtures";
import { show, untouched } from "./scene";
import type { Builder, Context } from "./student";

/** The price of each type is its number of cores. */
const types = () =>
  [8, 2, 4].map((cpu) => ({ name: `${cpu}-core`, price: cpu, template: machine(cpu) }));

function consolidate(t: Context, pods: Pod[], freeElsewhere: number, price = 4) {
  const snapshot = snapshotOf(
    nodeWith("a", pods),
    nodeWith("b", [replica("db", 4 - freeElsewhere)]),
  );
  show(t, snapshot.nodes(), []);
  return untouched(t, snapshot, () =>
    t.student.karpenter.consolidate(snapshot, "a", price, types()),
  );
}

export function karpenterTests(lab: Builder): void {
  lab.test(
    "karpenter.cheapest",
    { en: "The pods determine the machine", zh: "按 Pod 挑机型" },
    (t) => {
      for (const [cpus, expected] of [
        [[1, 1], "2-core"],
        [[2, 1], "4-core"],
        [[5, 5], undefined],
      ] as const)
        t.expect(
          t.student.karpenter.cheapestType(snapshotOf(), replicas("web", cpus), types())?.name,
          {
            en: `The cheapest of the 8-, 2- and 4-core types for pods of ${cpus.join(" and ")} cores`,
            zh: `Pod 分别申请 ${cpus.join("、")} 核，8、2、4 核机型中最便宜的选择`,
          },
        ).toBe(expected);
    },
  );

  lab.test(
    "karpenter.price",
    {
      en: "The price decides among the types that fit, not the size",
      zh: "在放得下的机型里看价格，不看大小",
    },
    (t) => {
      const offers = [
        { name: "small", price: 10, template: machine(2) },
        { name: "large-spot", price: 9.5, template: machine(8) },
        { name: "low-memory", price: 1, template: machine(8, 1) },
      ];
      t.expect(
        t.student.karpenter.cheapestType(snapshotOf(nodeWith("a")), replicas("web", [1, 1]), offers)
          ?.name,
        {
          en: "Two pods request 1 core and 1 GiB each. small costs 10, large-spot 9.5, and low-memory, which has only 1 GiB, costs 1. The existing empty node must not be used",
          zh: "两个 Pod 各申请 1 核 1 GiB。small 的价格是 10，large-spot 是 9.5，只有 1 GiB 内存的 low-memory 是 1。不应使用已有的空节点",
        },
      ).toBe("large-spot");
      t.expect(
        offers.map(({ name }) => name),
        {
          en: "The read-only list of types you were given. Sort a copy of it",
          zh: "传入的只读机型列表。请对它的副本排序",
        },
      ).toEqual(["small", "large-spot", "low-memory"]);
    },
  );

  lab.test(
    "karpenter.delete",
    {
      en: "Even a full node goes if its pods fit elsewhere",
      zh: "只要 Pod 有去处，满载的节点也会删除",
    },
    (t) => {
      t.expect(consolidate(t, [replica("web", 3), replica("logs", 1, { owner: "DaemonSet" })], 3), {
        en: "Node a runs a 3-core replica and a DaemonSet pod, and b has 3 cores free",
        zh: "节点 a 上有一个 3 核的副本和一个 DaemonSet Pod，b 还剩 3 核",
      }).toEqual({ action: "delete" });
      t.expect(consolidate(t, [], 0), {
        en: "Node a is empty, and b is full",
        zh: "节点 a 是空的，b 已满",
      }).toEqual({ action: "delete" });
    },
  );

  lab.test(
    "karpenter.replace",
    { en: "The pods that are left over get a cheaper node", zh: "剩下的 Pod 换到更便宜的节点上" },
    (t) => {
      t.expect(consolidate(t, replicas("web", [2, 1]), 1), {
        en: "The 4-core node a runs pods of 2 and 1 cores, and b has 1 core free",
        zh: "4 核节点 a 上的 Pod 分别申请 2 核和 1 核，b 还剩 1 核",
      }).toEqual({ action: "replace", type: "2-core" });
      t.expect(consolidate(t, replicas("web", [1, 1]), 1), {
        en: "Node a runs two 1-core pods, and b has room for one of them. A pod can't move to a itself",
        zh: "节点 a 上有两个 1 核的 Pod，b 只放得下其中一个。Pod 不能迁到 a 自己上",
      }).toEqual({ action: "replace", type: "2-core" });
      t.expect(consolidate(t, [replica("logs", 1, { owner: "DaemonSet" }), replica("web", 2)], 0), {
        en: "Node a runs a 1-core DaemonSet pod and a 2-core replica, and b is full. Only the replica is left over",
        zh: "节点 a 上有 1 核的 DaemonSet Pod 和 2 核的副本，b 已满。剩下的 Pod 只有这个副本",
      }).toEqual({ action: "replace", type: "2-core" });
      t.expect(consolidate(t, replicas("web", [2, 1]), 0, 4.5), {
        en: "Node a costs 4.5 and runs pods of 2 and 1 cores, and b is full. The 4-core type costs 4",
        zh: "节点 a 的价格是 4.5，上面的 Pod 分别申请 2 核和 1 核，b 已满。4 核机型的价格是 4",
      }).toEqual({ action: "replace", type: "4-core" });
    },
  );

  lab.test(
    "karpenter.keep",
    {
      en: "A node stays if nothing is cheaper or a pod opts out",
      zh: "省不了钱，或有 Pod 禁止中断时，节点保留",
    },
    (t) => {
      t.expect(consolidate(t, [replica("web", 3)], 0), {
        en: "The 4-core node a runs a 3-core pod, and b is full",
        zh: "4 核节点 a 上有一个 3 核的 Pod，b 已满",
      }).toEqual({ action: "keep" });
      t.expect(
        consolidate(
          t,
          [
            replica("job", 1, {
              metadata: { annotations: { "karpenter.sh/do-not-disrupt": "true" } },
            }),
          ],
          3,
        ),
        { en: "The pod on a has do-not-disrupt=true", zh: "a 上的 Pod 设置了 do-not-disrupt=true" },
      ).toEqual({ action: "keep" });
      t.expect(
        consolidate(t, [replica("web", 1, { spec: { nodeSelector: { gpu: "true" } } })], 3),
        {
          en: "The pod on a selects GPU nodes, so it fits neither on b nor on any type",
          zh: "a 上的 Pod 要求 GPU 节点，b 和所有机型都不符合",
        },
      ).toEqual({ action: "keep" });
    },
  );

  lab.test(
    "karpenter.opt-out",
    {
      en: "Any pod can opt out, but only with the value true",
      zh: "任何 Pod 都可以禁止中断，但值必须是 true",
    },
    (t) => {
      for (const [owner, value, action] of [
        ["ReplicaSet", "true", "keep"],
        ["DaemonSet", "true", "keep"],
        ["ReplicaSet", "false", "delete"],
      ] as const) {
        const metadata = { annotations: { "karpenter.sh/do-not-disrupt": value } };
        t.expect(consolidate(t, [replica("web"), replica("job", 1, { owner, metadata })], 3), {
          en: `The second pod on a belongs to a ${owner} and has do-not-disrupt=${value}. b has room for both pods`,
          zh: `a 上的第二个 Pod 属于 ${owner}，设置了 do-not-disrupt=${value}。b 放得下这两个 Pod`,
        }).toEqual({ action });
      }
    },
  );
}
