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
    startAt: 300,
    title: { en: "The important pod goes first", zh: "重要的 Pod 先调度" },
    text: {
      en: "Two small pods are created, then an important one. The first is already in flight, so the important pod overtakes only the second. Here a scheduling cycle takes 300 ms and a binding 200 ms, and they can overlap.",
      zh: "先创建两个小 Pod，再来一个重要的。第一个已经在途；重要的那个排到了第二个前面。这里调度周期要 300 ms，绑定要 200 ms，两者可以重叠。",
    },
  },
  {
    id: "event",
    actions: figureActions.event,
    startAt: 450,
    title: { en: "Only a new node can help", zh: "只有新节点有帮助" },
    text: {
      en: "A pod that requests 2 CPUs is rejected at 400 ms and goes to unschedulablePods. At 3 s another pod is created and bound, which does not help. At 6 s a node with 2 CPUs is added, so the big pod is requeued and scheduled.",
      zh: "请求 2 核的 Pod 在 400 ms 时因为放不下而被拒绝，进入 unschedulablePods。3 秒时另一个 Pod 完成调度和绑定，但这对它没有帮助。6 秒时新增一个 2 核的节点，大 Pod 重新调度，放到了新节点上。",
    },
  },
  {
    id: "in-flight",
    actions: figureActions.inFlight,
    startAt: 950,
    title: { en: "The node arrives during the attempt", zh: "节点在调度期间加入" },
    text: {
      en: "The node is added while the big pod is being tried. The pod is rejected, but the queue has recorded the event. So the pod goes to backoffQ, not to unschedulablePods, and is tried again after its backoff.",
      zh: "大 Pod 正在调度时，新增了一个节点。Pod 被拒绝后归队，但队列保留了这个事件，所以它进入 backoffQ，退避之后重试，而不是一直留在 unschedulablePods。",
    },
  },
  {
    id: "binding",
    actions: figureActions.binding,
    startAt: 250,
    title: { en: "A binding fails", zh: "绑定失败" },
    text: {
      en: "As soon as n1 is chosen, the pod is assumed there, and its 400m request counts against the node. At 700 ms the binding fails. The cache forgets the pod, which frees the 400m, and the pod backs off.",
      zh: "Pod 一选定节点就被 assume 到 n1 上，400m 计入节点。700 ms 时绑定失败，缓存移除这个 Pod，释放 400m，Pod 开始退避。",
    },
  },
];
