import type { Pod } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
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
    t.student.karpenter.consolidate(snapshot, "a", price, frozen(types())),
  );
}

export function karpenterTests(lab: Builder): void {
  lab.test(
    "karpenter.cheapest",
    {
      en: "cheapestType picks an instance type that fits the pods",
      zh: "cheapestType 选出装得下这些 Pod 的机型",
    },
    (t) => {
      for (const [cpus, expected] of [
        [[1, 1], "2-core"],
        [[2, 1], "4-core"],
        [[5, 5], undefined],
      ] as const) {
        t.expect(
          t.student.karpenter.cheapestType(
            snapshotOf(),
            frozen(replicas("web", cpus)),
            frozen(types()),
          )?.name,
          {
            en: `cheapestType chose the wrong type for pods of ${cpus.join(" and ")} cores. The types have 8, 2 and 4 cores`,
            zh: `Pod 分别请求 ${cpus.join("、")} 核，机型有 8、2、4 核三种，cheapestType 选得不对`,
          },
        ).toBe(expected);
      }
    },
  );

  lab.test(
    "karpenter.price",
    {
      en: "Among the types that fit, the cheapest wins, not the smallest",
      zh: "在放得下的机型里选最便宜的，而不是最小的",
    },
    (t) => {
      const offers = frozen([
        { name: "small", price: 10, template: machine(2) },
        { name: "large-spot", price: 9.5, template: machine(8) },
        { name: "low-memory", price: 1, template: machine(8, 1) },
      ]);
      t.expect(
        t.student.karpenter.cheapestType(
          snapshotOf(nodeWith("a")),
          frozen(replicas("web", [1, 1])),
          offers,
        )?.name,
        {
          en: 'Two pods request 1 core and 1 GiB each. The type "small" costs 10, and "large-spot" 9.5. "low-memory" costs 1, but has only 1 GiB. The existing empty node should not be used. The chosen type',
          zh: "两个 Pod 各请求 1 核 1 GiB。机型 small 的价格是 10，large-spot 是 9.5；low-memory 是 1，但只有 1 GiB 内存。不应使用已有的空节点。选中的机型",
        },
      ).toBe("large-spot");
    },
  );

  lab.test(
    "karpenter.delete",
    {
      en: "Even a full node is deleted if its pods fit elsewhere",
      zh: "只要 Pod 有去处，满载的节点也会删除",
    },
    (t) => {
      t.expect(consolidate(t, [replica("web", 3), replica("logs", 1, { owner: "DaemonSet" })], 3), {
        en: 'Node "a" runs a 3-core pod and a DaemonSet pod. Node "b" has 3 cores free, so "a" should be deleted',
        zh: "节点 a 上有一个 3 核的 Pod 和一个 DaemonSet Pod。b 还剩 3 核，所以应删除 a",
      }).toEqual({ action: "delete" });
      t.expect(consolidate(t, [], 0), {
        en: 'Node "a" is empty, so it should be deleted even though "b" is full',
        zh: "节点 a 是空的，即使 b 已满，也应删除 a",
      }).toEqual({ action: "delete" });
    },
  );

  lab.test(
    "karpenter.replace",
    {
      en: "Pods that fit nowhere else get a cheaper node",
      zh: "别处放不下的 Pod 迁到更便宜的新节点上",
    },
    (t) => {
      t.expect(consolidate(t, replicas("web", [2, 1]), 1), {
        en: 'Node "a" has 4 cores and runs pods of 2 and 1 cores. Node "b" has 1 core free. Node "a" should be replaced with a 2-core node',
        zh: "4 核节点 a 上的 Pod 分别请求 2 核和 1 核，b 还剩 1 核。a 应替换为 2 核的节点",
      }).toEqual({ action: "replace", type: "2-core" });
      t.expect(consolidate(t, replicas("web", [1, 1]), 1), {
        en: 'Node "a" runs two 1-core pods, and "b" has room for only one. The other pod can\'t stay on the node being removed, so "a" should be replaced',
        zh: "节点 a 上有两个 1 核的 Pod，b 只放得下一个。另一个 Pod 不能留在要删除的节点上，所以应替换 a",
      }).toEqual({ action: "replace", type: "2-core" });
      t.expect(consolidate(t, [replica("logs", 1, { owner: "DaemonSet" }), replica("web", 2)], 0), {
        en: 'Node "a" runs a 1-core DaemonSet pod and a 2-core pod, and "b" is full. The replacement should be sized for the 2-core pod only',
        zh: "节点 a 上有 1 核的 DaemonSet Pod 和 2 核的普通 Pod，b 已满。新节点只需放下普通 Pod",
      }).toEqual({ action: "replace", type: "2-core" });
      t.expect(consolidate(t, replicas("web", [2, 1]), 0, 4.5), {
        en: 'Node "a" costs 4.5 and runs pods of 2 and 1 cores. Node "b" is full. The 4-core type costs 4, so it should replace "a"',
        zh: "节点 a 的价格是 4.5，上面的 Pod 分别请求 2 核和 1 核，b 已满。4 核机型的价格是 4，应当用它替换 a",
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
        en: 'Node "a" has 4 cores and runs a 3-core pod. Node "b" is full. The pod fits on no cheaper type, so "a" should be kept',
        zh: "4 核节点 a 上有一个 3 核的 Pod，b 已满。没有更便宜的机型放得下，应保留 a",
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
        {
          en: "A pod on the node has do-not-disrupt=true, so the node should be kept",
          zh: "节点上的 Pod 设置了 do-not-disrupt=true，应保留节点",
        },
      ).toEqual({ action: "keep" });
      t.expect(
        consolidate(t, [replica("web", 1, { spec: { nodeSelector: { gpu: "true" } } })], 3),
        {
          en: "The node's pod needs a GPU node, and fits on no other node or type. The node should be kept",
          zh: "节点上的 Pod 要求 GPU 节点，其他节点和所有机型都不符合，应保留节点",
        },
      ).toEqual({ action: "keep" });
    },
  );

  lab.test(
    "karpenter.opt-out",
    {
      en: "Any pod can block consolidation with do-not-disrupt=true",
      zh: "任何 Pod 都可以用 do-not-disrupt=true 阻止节点被整合",
    },
    (t) => {
      for (const [owner, value, action] of [
        ["ReplicaSet", "true", "keep"],
        ["DaemonSet", "true", "keep"],
        ["ReplicaSet", "false", "delete"],
      ] as const) {
        const metadata = { annotations: { "karpenter.sh/do-not-disrupt": value } };
        t.expect(consolidate(t, [replica("web"), replica("job", 1, { owner, metadata })], 3), {
          en: `The second pod on node "a" belongs to a ${owner} and has do-not-disrupt=${value}. Node "b" has room for both pods. Result of consolidate`,
          zh: `节点 a 上的第二个 Pod 属于 ${owner}，设置了 do-not-disrupt=${value}。b 放得下这两个 Pod。consolidate 的结果`,
        }).toEqual({ action });
      }
    },
  );
}
