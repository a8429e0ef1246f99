import type { Diagnosis, PluginStatus } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { newStatus } from "../starter/status";
import type { Builder } from "./student";

/** Statuses of nodes, each so many times. */
function diagnosis(
  statuses: readonly (readonly [number, PluginStatus])[],
  more: Partial<Diagnosis> = {},
): Diagnosis {
  const list = statuses.flatMap(([count, status]) => Array.from({ length: count }, () => status));
  return frozen({
    nodeToStatus: new Map(list.map((status, i) => [`node-${i}`, status])),
    unschedulablePlugins: new Set(),
    pendingPlugins: new Set(),
    preFilterMsg: "",
    postFilterMsg: "",
    ...more,
  });
}

const taint = newStatus("UnschedulableAndUnresolvable", "node(s) had untolerated taint(s)");

export function messageTests(lab: Builder): void {
  lab.test(
    "choose.message",
    {
      en: "The message counts how many nodes each reason applies to",
      zh: "消息统计每个原因涉及多少个节点",
    },
    (t) => {
      t.expect(
        t.student.fit_error.fitErrorMessage(
          5,
          diagnosis([
            [3, newStatus("Unschedulable", "Insufficient cpu")],
            [2, taint],
          ]),
        ),
        {
          en: "Of 5 nodes, 3 are short of CPU and 2 have a taint. The message should give the count for each reason",
          zh: "5 个节点里，3 个 CPU 不足，2 个有污点。消息应给出每个原因的节点数",
        },
      ).toBe("0/5 nodes are available: 2 node(s) had untolerated taint(s), 3 Insufficient cpu.");
    },
  );

  lab.test(
    "choose.message-every-reason",
    {
      en: "A node with two reasons is counted under both",
      zh: "缺少两种资源的节点，两个原因都计入",
    },
    (t) => {
      t.expect(
        t.student.fit_error.fitErrorMessage(
          3,
          diagnosis([
            [2, newStatus("Unschedulable", "Insufficient cpu", "Insufficient memory")],
            [1, newStatus("Unschedulable", "Insufficient memory")],
          ]),
        ),
        {
          en: "Two nodes are short of CPU and memory, and one is short of memory only. Every reason should be counted, so the numbers add up to more than 3",
          zh: "2 个节点 CPU 和内存都不足，1 个只缺内存。每个原因都应计入，所以数字之和大于 3",
        },
      ).toBe("0/3 nodes are available: 2 Insufficient cpu, 3 Insufficient memory.");
    },
  );

  lab.test(
    "choose.message-order",
    {
      en: "The parts of the message are sorted as strings, including their counts",
      zh: "消息中的各个原因连同数字一起，按字符串排序",
    },
    (t) => {
      t.expect(
        t.student.fit_error.fitErrorMessage(
          17,
          diagnosis([
            [3, newStatus("Unschedulable", "Insufficient cpu")],
            [10, taint],
            [2, newStatus("Unschedulable", "Too many pods")],
            [2, newStatus("Unschedulable", "Insufficient memory")],
          ]),
        ),
        {
          en: '10 nodes have a taint, 3 are short of CPU, 2 are full, and 2 are short of memory. The parts should be sorted as strings, so "10" comes before "2", and the reason decides between equal counts',
          zh: "10 个节点有污点，3 个 CPU 不足，2 个 Pod 数已满，2 个内存不足。各部分应按字符串排序：10 排在 2 前面，数量相同时按原因排序",
        },
      ).toBe(
        "0/17 nodes are available: 10 node(s) had untolerated taint(s), 2 Insufficient memory, 2 Too many pods, 3 Insufficient cpu.",
      );
    },
  );

  lab.test(
    "choose.message-prefilter",
    {
      en: "If PreFilter rejected the pod, the message contains only its reason",
      zh: "如果是 PreFilter 拒绝的，只写它的原因",
    },
    (t) => {
      const missing = newStatus(
        "UnschedulableAndUnresolvable",
        'persistentvolumeclaim "data" not found',
      );
      t.expect(
        t.student.fit_error.fitErrorMessage(
          4,
          diagnosis([[4, missing]], { preFilterMsg: 'persistentvolumeclaim "data" not found' }),
        ),
        {
          en: "PreFilter rejected the pod, and all 4 nodes have its status. The reason should appear only once",
          zh: "PreFilter 拒绝了 Pod，4 个节点都记录了这个状态。原因只应出现一次",
        },
      ).toBe('0/4 nodes are available: persistentvolumeclaim "data" not found.');
    },
  );

  lab.test(
    "choose.message-absent",
    { en: "Nodes that were not checked are counted too", zh: "没有检查过的节点也要计入" },
    (t) => {
      const named = newStatus(
        "UnschedulableAndUnresolvable",
        "node(s) didn't satisfy plugin(s) [NodeAffinity]",
      );
      t.expect(
        t.student.fit_error.fitErrorMessage(
          5,
          diagnosis([[1, newStatus("Unschedulable", "Insufficient cpu")]], {
            absentNodesStatus: named,
          }),
        ),
        {
          en: "A DaemonSet's pod targets one node by name, which is short of CPU. The other 4 nodes are not in nodeToStatus, so they should be counted under absentNodesStatus",
          zh: "DaemonSet 的 Pod 指定了一个节点，而它 CPU 不足。另外 4 个节点不在 nodeToStatus 里，应按 absentNodesStatus 的原因计数",
        },
      ).toBe(
        "0/5 nodes are available: 1 Insufficient cpu, 4 node(s) didn't satisfy plugin(s) [NodeAffinity].",
      );
      t.expect(
        t.student.fit_error.fitErrorMessage(
          1,
          diagnosis([[1, newStatus("Unschedulable", "Insufficient cpu")]], {
            absentNodesStatus: named,
          }),
        ),
        {
          en: "The cluster's only node is in nodeToStatus. absentNodesStatus applies to 0 nodes, so its reason should not appear",
          zh: "集群里唯一的节点在 nodeToStatus 里。absentNodesStatus 对应 0 个节点，它的原因不应出现",
        },
      ).toBe("0/1 nodes are available: 1 Insufficient cpu.");
    },
  );

  lab.test(
    "choose.message-absent-merged",
    {
      en: "The reasons of absentNodesStatus are counted and sorted like the others",
      zh: "absentNodesStatus 的原因与其他原因一起计数、排序",
    },
    (t) => {
      const { fitErrorMessage } = t.student.fit_error;
      const cpu = newStatus("Unschedulable", "Insufficient cpu");
      const absentNodesStatus = newStatus("Unschedulable", "Insufficient cpu", "Too many pods");
      t.expect(fitErrorMessage(3, diagnosis([[2, cpu]], { absentNodesStatus })), {
        en: 'Two of 3 nodes are short of CPU. The third is not in nodeToStatus, and absentNodesStatus has the reasons "Insufficient cpu" and "Too many pods". Equal reasons should be counted together',
        zh: "3 个节点里有 2 个 CPU 不足。第三个不在 nodeToStatus 里，absentNodesStatus 的原因是 Insufficient cpu 和 Too many pods。相同的原因应合并计数",
      }).toBe("0/3 nodes are available: 1 Too many pods, 3 Insufficient cpu.");
      t.expect(fitErrorMessage(3, diagnosis([], { absentNodesStatus: taint })), {
        en: "nodeToStatus is empty, so all 3 nodes should be counted under absentNodesStatus",
        zh: "nodeToStatus 为空，3 个节点都应按 absentNodesStatus 计数",
      }).toBe("0/3 nodes are available: 3 node(s) had untolerated taint(s).");
      t.expect(fitErrorMessage(3, diagnosis([[2, cpu]])), {
        en: "Two of 3 nodes are in nodeToStatus, and there is no absentNodesStatus. Only those two should be counted",
        zh: "3 个节点里有 2 个在 nodeToStatus 里，没有 absentNodesStatus。只应统计这 2 个",
      }).toBe("0/3 nodes are available: 2 Insufficient cpu.");
      t.expect(
        fitErrorMessage(3, diagnosis([], { absentNodesStatus, preFilterMsg: "the claim is lost" })),
        {
          en: "With a preFilterMsg, absentNodesStatus must not appear",
          zh: "有 preFilterMsg 时，不应出现 absentNodesStatus 的原因",
        },
      ).toBe("0/3 nodes are available: the claim is lost.");
    },
  );

  lab.test(
    "choose.message-postfilter",
    { en: "The postFilterMsg from preemption comes last", zh: "抢占给出的 postFilterMsg 放在最后" },
    (t) => {
      const postFilterMsg =
        "preemption: 0/2 nodes are available: 2 Preemption is not helpful for scheduling.";
      t.expect(t.student.fit_error.fitErrorMessage(2, diagnosis([[2, taint]], { postFilterMsg })), {
        en: "The postFilterMsg should be appended unchanged, because it already ends with a period",
        zh: "postFilterMsg 自带句号，应原样附在最后",
      }).toBe(`0/2 nodes are available: 2 node(s) had untolerated taint(s). ${postFilterMsg}`);
      t.expect(
        t.student.fit_error.fitErrorMessage(
          2,
          diagnosis([[2, taint]], { preFilterMsg: "the claim is lost", postFilterMsg }),
        ),
        {
          en: "The postFilterMsg should also be appended after a preFilterMsg",
          zh: "有 preFilterMsg 时，也应在后面附上 postFilterMsg",
        },
      ).toBe(`0/2 nodes are available: the claim is lost. ${postFilterMsg}`);
    },
  );
}
