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
    startAt: 2_900,
    title: { en: "The correct informer", zh: "正确的 Informer" },
    text: {
      en: "Six pods run. At 3 s the controllers are cut off; two pods are deleted, the API server restarts, etcd is compacted. At 8 s the network is back. The watch cannot continue, a list finds two pods missing, and the controller learns this from tombstones and creates two new ones.",
      zh: "六个 Pod 在运行。3 秒时控制器被隔离；其间两个 Pod 被删除，API Server 重启，etcd 被压缩。8 秒时网络恢复：watch 无法继续，重新 list 发现少了两个 Pod，用墓碑通知控制器，控制器补建两个。",
    },
  },
  {
    id: "wrong",
    actions: clusterActions.wrong,
    startAt: 7_900,
    title: { en: "An informer that only adds", zh: "只增不删的 Informer" },
    text: {
      en: "The same, but a list never reports a deletion. Nothing crashes and nothing is logged. The controllers still believe that there are six pods, while etcd has four. That does not change until they are restarted.",
      zh: "过程完全相同，只是重新 list 时从不处理删除。没有进程崩溃，日志里也没有报错。控制器一直以为有六个 Pod，而 etcd 里只有四个，直到控制器重启才会纠正。",
    },
  },
];
