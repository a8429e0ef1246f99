import { figureActions } from "../figure";
import type { ScenarioButton, Story } from "@/lib/ui/trace-viewer/scenario-figure";

export const buttons: readonly ScenarioButton[] = [
  { id: "small", label: { en: "Small pod (400m)", zh: "小 Pod（400m）" } },
  { id: "big", label: { en: "Big pod (2 CPUs)", zh: "大 Pod（2 核）" } },
  { id: "important", label: { en: "Important pod", zh: "重要的 Pod" } },
  { id: "node", label: { en: "Add a node (2 CPUs)", zh: "新增节点（2 核）" } },
  { id: "delete", label: { en: "Delete a running pod", zh: "删除运行中的 Pod" } },
  { id: "fail", label: { en: "Fail the next binding", zh: "让下一次绑定失败" } },
];

/** Where a reader may begin. What the texts promise is tested in labs/scheduling-queue/figure.test.ts. */
export const stories: readonly [Story, ...Story[]] = [
  {
    id: "order",
    actions: figureActions.order,
    title: { en: "The important pod goes first", zh: "重要的 Pod 先调度" },
    steps: [
      {
        at: 200,
        text: {
          en: "The scheduler is trying small-1, so small-2 waits in activeQ.",
          zh: "调度器正在处理 small-1，small-2 在 activeQ 里等待。",
        },
      },
      {
        at: 250,
        isOpening: true,
        text: {
          en: "An important pod arrives, and goes to the front. It cannot overtake the pod that is in flight.",
          zh: "来了一个重要的 Pod，直接排到队首。不过，它超不过已经在途的那个。",
        },
      },
      {
        at: 400,
        text: {
          en: "small-1 has a node. While it is being bound, the scheduler pops the important pod.",
          zh: "small-1 选定了节点。趁它绑定的工夫，调度器取出那个重要的 Pod。",
        },
      },
      {
        at: 1_000,
        text: {
          en: "small-2 is tried last. The node is full by now, so it goes to unschedulablePods.",
          zh: "最后才轮到 small-2。节点已经满了，它进入 unschedulablePods。",
        },
      },
    ],
  },
  {
    id: "event",
    actions: figureActions.event,
    title: { en: "Only a new node can help", zh: "只有新节点有帮助" },
    steps: [
      {
        at: 400,
        text: {
          en: "big-1 requests 2 CPUs, and n1 has only one. It goes to unschedulablePods.",
          zh: "big-1 请求 2 核，而 n1 只有 1 核。它进入 unschedulablePods。",
        },
      },
      {
        at: 3_300,
        isOpening: true,
        text: {
          en: "Another pod is scheduled. That cannot help big-1, so it stays where it is.",
          zh: "另一个 Pod 完成调度。这对 big-1 没有帮助，所以它留在原地。",
        },
      },
      {
        at: 6_000,
        text: {
          en: "A node with 2 CPUs is added. That may help, so big-1 is tried again.",
          zh: "新增了一个 2 核的节点。这可能有帮助，所以 big-1 重新参与调度。",
        },
      },
      {
        at: 6_500,
        text: {
          en: "big-1 is bound to the new node.",
          zh: "big-1 绑定到新节点。",
        },
      },
    ],
  },
  {
    id: "in-flight",
    actions: figureActions.inFlight,
    title: { en: "The node arrives during the attempt", zh: "节点在调度期间加入" },
    steps: [
      {
        at: 1_000,
        text: {
          en: "The scheduler starts to try big-1, against the one small node that it knows.",
          zh: "调度器开始处理 big-1，此时它只知道一个小节点。",
        },
      },
      {
        at: 1_200,
        text: {
          en: "A large node is added, too late for this attempt. The queue records the event.",
          zh: "新增了一个大节点，但这次调度已经赶不上了。队列记下了这个事件。",
        },
      },
      {
        at: 1_300,
        isOpening: true,
        text: {
          en: "big-1 is rejected. Because of that event, it goes to backoffQ, and not to unschedulablePods.",
          zh: "big-1 被拒绝。因为有那个事件，它进入 backoffQ，而不是 unschedulablePods。",
        },
      },
      {
        at: 3_600,
        text: {
          en: "After its backoff, it is tried again, and bound to the new node.",
          zh: "退避结束后，它再次参与调度，绑定到新节点。",
        },
      },
    ],
  },
  {
    id: "binding",
    actions: figureActions.binding,
    title: { en: "A binding fails", zh: "绑定失败" },
    steps: [
      {
        at: 500,
        text: {
          en: "As soon as n1 is chosen, the pod is assumed there. Its 400m count against the node.",
          zh: "Pod 一选定 n1 就被 assume 上去，它的 400m 计入节点。",
        },
      },
      {
        at: 700,
        isOpening: true,
        text: {
          en: "The binding fails. The cache forgets the pod, which frees the 400m, and the pod backs off.",
          zh: "绑定失败。缓存移除这个 Pod，释放 400m，Pod 开始退避。",
        },
      },
      {
        at: 2_000,
        text: {
          en: "Its backoff ends, and it is tried again.",
          zh: "退避结束，Pod 再次参与调度。",
        },
      },
      {
        at: 2_500,
        text: {
          en: "This time the binding succeeds.",
          zh: "这一次绑定成功了。",
        },
      },
    ],
  },
];
