import { clusterActions } from "@/cluster/stress-tests/informer-figure";
import type { ScenarioButton, Story } from "@/lib/ui/trace-viewer/scenario-figure";

export const buttons: readonly ScenarioButton[] = [
  { id: "delete", label: { en: "Delete two pods", zh: "删除两个 Pod" } },
  { id: "compact", label: { en: "Compact etcd", zh: "压缩 etcd" } },
];

/** Where a reader may begin. What the texts promise is tested in figure.test.ts. */
export const stories: readonly [Story, ...Story[]] = [
  {
    id: "right",
    actions: clusterActions.right,
    title: { en: "The correct informer", zh: "正确的 Informer" },
    steps: [
      {
        at: 2_900,
        text: {
          en: "Six pods run, and all components agree.",
          zh: "六个 Pod 在运行，各组件的看法一致。",
        },
      },
      {
        at: 4_100,
        isOpening: true,
        text: {
          en: "The controllers are cut off, and two pods are deleted. The controllers still see six.",
          zh: "控制器被隔离，随后两个 Pod 被删除。控制器看到的仍是六个。",
        },
      },
      {
        at: 8_000,
        text: {
          en: "The network is back. But the API server has restarted and etcd was compacted, so the watch cannot resume.",
          zh: "网络恢复了。但 API Server 重启过，etcd 也被压缩过，watch 无法继续。",
        },
      },
      {
        at: 12_511,
        text: {
          en: "The informer lists again, finds two pods missing, and reports them with tombstones.",
          zh: "Informer 重新 list，发现少了两个 Pod，用墓碑通知控制器。",
        },
      },
      {
        at: 12_600,
        text: {
          en: "The controller creates two new pods, and all components agree again.",
          zh: "控制器补建两个 Pod，各组件的看法重新一致。",
        },
      },
    ],
  },
  {
    id: "wrong",
    actions: clusterActions.wrong,
    title: { en: "An informer that only adds", zh: "只增不删的 Informer" },
    steps: [
      {
        at: 2_900,
        text: {
          en: "Six pods run. This informer never reports a deletion after a list.",
          zh: "六个 Pod 在运行。这个 Informer 在 list 之后从不报告删除。",
        },
      },
      {
        at: 4_100,
        text: {
          en: "The controllers are cut off, and two pods are deleted.",
          zh: "控制器被隔离，随后两个 Pod 被删除。",
        },
      },
      {
        at: 13_000,
        isOpening: true,
        text: {
          en: "The network is back, and the informer lists again. The controllers still see six pods, and will until they restart. No error is logged.",
          zh: "网络恢复，Informer 重新 list。控制器看到的仍是六个 Pod，重启之前都不会纠正，日志里也没有报错。",
        },
      },
    ],
  },
];
