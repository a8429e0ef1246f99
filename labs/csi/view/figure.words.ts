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
    title: { en: "From claim to mount", zh: "从 PVC 到挂载" },
    steps: [
      {
        at: 90,
        text: {
          en: 'The pod web is to run on n1, and uses the claim "data". There is no volume yet.',
          zh: "Pod web 要在 n1 上运行，它使用 PVC data。此时还没有卷。",
        },
      },
      {
        at: 140,
        text: {
          en: "CreateVolume: the driver has the cloud create a disk.",
          zh: "CreateVolume：驱动让云创建一块磁盘。",
        },
      },
      {
        at: 220,
        text: {
          en: "ControllerPublishVolume: the disk is attached to n1.",
          zh: "ControllerPublishVolume：磁盘挂接到 n1。",
        },
      },
      {
        at: 250,
        text: {
          en: "NodeStageVolume: the disk is formatted, and mounted once for the whole node.",
          zh: "NodeStageVolume：格式化磁盘，并为整个节点挂载一次。",
        },
      },
      {
        at: 270,
        isOpening: true,
        text: {
          en: "NodePublishVolume: that mount is bound into the pod's directory. The pod can start.",
          zh: "NodePublishVolume：把这个挂载点绑定到 Pod 的目录，Pod 可以启动了。",
        },
      },
    ],
  },
  {
    id: "move",
    actions: figureActions.move,
    title: { en: "The pod moves", zh: "Pod 换节点" },
    steps: [
      {
        at: 490,
        text: {
          en: "The pod moves to n2, but its volume is still mounted on n1.",
          zh: "Pod 换到了 n2，它的卷却还挂载在 n1 上。",
        },
      },
      {
        at: 650,
        isOpening: true,
        text: {
          en: "On n1, the calls are undone in reverse order: the volume is unpublished, and then unstaged.",
          zh: "在 n1 上按相反的顺序回收：先取消发布，再取消暂存。",
        },
      },
      {
        at: 700,
        text: {
          en: "The disk is detached from n1.",
          zh: "磁盘从 n1 分离。",
        },
      },
      {
        at: 780,
        text: {
          en: "Only now is it attached to n2.",
          zh: "到这时，磁盘才挂接到 n2。",
        },
      },
      {
        at: 830,
        text: {
          en: "The volume is staged and published there. It has a file system, so it is not formatted again.",
          zh: "卷在 n2 上完成暂存和发布。磁盘上已有文件系统，所以不会再次格式化。",
        },
      },
    ],
  },
  {
    id: "driver",
    actions: figureActions.driver,
    title: { en: "The driver crashes", zh: "驱动崩溃" },
    steps: [
      {
        at: 90,
        text: {
          en: 'Kubernetes needs a volume for the claim "data", and calls CreateVolume.',
          zh: "Kubernetes 需要为 PVC data 准备一个卷，于是调用 CreateVolume。",
        },
      },
      {
        at: 145,
        isOpening: true,
        text: {
          en: "The cloud creates the disk, and the driver crashes before it can respond.",
          zh: "云创建好了磁盘，驱动还没来得及响应就崩溃了。",
        },
      },
      {
        at: 2_200,
        text: {
          en: "The driver is back, and Kubernetes repeats the call with the same name. The driver finds the disk by that name, and attaches it.",
          zh: "驱动恢复后，Kubernetes 用同一个名称再次调用。驱动按名称找到那块磁盘，随后把它挂接到节点。",
        },
      },
      {
        at: 2_250,
        text: {
          en: "The pod gets its volume, and there is still only one disk.",
          zh: "Pod 得到了卷，磁盘始终只有一块。",
        },
      },
    ],
  },
  {
    id: "kubernetes",
    actions: figureActions.kubernetes,
    title: { en: "Kubernetes crashes", zh: "Kubernetes 崩溃" },
    steps: [
      {
        at: 90,
        text: {
          en: 'Kubernetes needs a volume for the claim "data", and calls CreateVolume.',
          zh: "Kubernetes 需要为 PVC data 准备一个卷，于是调用 CreateVolume。",
        },
      },
      {
        at: 155,
        isOpening: true,
        text: {
          en: "The cloud creates the disk, but Kubernetes crashes before it learns the disk's id.",
          zh: "云创建好了磁盘，Kubernetes 还不知道它的 id 就崩溃了。",
        },
      },
      {
        at: 350,
        text: {
          en: "Kubernetes restarts. The claim was deleted in the meantime, so nothing uses the disk.",
          zh: "Kubernetes 重启。其间 PVC 已被删除，这块磁盘没有人用了。",
        },
      },
      {
        at: 510,
        text: {
          en: "It repeats CreateVolume with the same name, gets the id, and can delete the disk.",
          zh: "它用同一个名称再调用一次 CreateVolume，得到 id，才能删除磁盘。",
        },
      },
    ],
  },
];
