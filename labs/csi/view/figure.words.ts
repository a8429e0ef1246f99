import type { ScenarioButton, Story } from "@/lib/ui/trace-viewer/scenario-figure";
import { figureActions } from "../figure";

/** What a reader can ask of Kubernetes. */
export const buttons: readonly ScenarioButton[] = [
  { id: "n1", label: { en: "Run the pod on n1", zh: "在 n1 上运行 Pod" } },
  { id: "n2", label: { en: "Run the pod on n2", zh: "在 n2 上运行 Pod" } },
  { id: "stop", label: { en: "Stop the pod", zh: "停止 Pod" } },
  { id: "delete", label: { en: "Delete pod and claim", zh: "删除 Pod 和 PVC" } },
];

/** Where a reader may begin. What the texts promise is tested in labs/csi/figure.test.ts. */
export const stories: readonly [Story, ...Story[]] = [
  {
    id: "way",
    actions: figureActions.way,
    startAt: 100,
    title: { en: "From claim to mount", zh: "从 PVC 到挂载" },
    text: {
      en: 'The pod web on n1 uses the claim "data". It takes four calls to give it a volume: CreateVolume, ControllerPublishVolume, NodeStageVolume and NodePublishVolume. Step through them and watch the boxes fill in.',
      zh: "n1 上的 Pod web 使用 PVC data。把卷交给它需要四个调用：CreateVolume、ControllerPublishVolume、NodeStageVolume、NodePublishVolume。逐步执行，观察各个方框依次点亮。",
    },
  },
  {
    id: "move",
    actions: figureActions.move,
    startAt: 480,
    title: { en: "The pod moves", zh: "Pod 换节点" },
    text: {
      en: "At 490 ms the pod moves to n2. The volume is first torn down on n1: unpublish, unstage, detach. Only then is the disk attached to n2.",
      zh: "490 ms 时，Pod 换到 n2。卷先在 n1 上一步步回收：取消发布、取消暂存、分离磁盘；然后磁盘才挂接到 n2。",
    },
  },
  {
    id: "driver",
    actions: figureActions.driver,
    startAt: 90,
    title: { en: "The driver crashes", zh: "驱动崩溃" },
    text: {
      en: "The driver crashes right after the cloud creates the disk. Kubernetes gets no response, and repeats CreateVolume with the same name. The driver finds the disk by its name, so there is still only one.",
      zh: "云刚创建好磁盘，驱动就崩溃了。Kubernetes 没有收到响应，用同一个名称再次调用 CreateVolume。驱动按名称找到了那块磁盘，所以始终只有一块。",
    },
  },
  {
    id: "kubernetes",
    actions: figureActions.kubernetes,
    startAt: 90,
    title: { en: "Kubernetes crashes", zh: "Kubernetes 崩溃" },
    text: {
      en: "Kubernetes crashes before it learns the id of the new disk. Meanwhile the claim is deleted. After restarting, Kubernetes repeats CreateVolume with the same name, gets the id, and can delete the disk.",
      zh: "Kubernetes 还不知道新磁盘的 id 就崩溃了，其间 PVC 被删除。恢复之后，它用同一个名称再调用一次，得到 id，才能删除磁盘。",
    },
  },
];
