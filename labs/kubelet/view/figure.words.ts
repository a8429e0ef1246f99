import type { ScenarioButton, Story } from "@/lib/ui/trace-viewer/scenario-figure";
import { figureActions } from "../figure";

/** What a reader may do to the node's pods. */
export const buttons: readonly ScenarioButton[] = [
  { id: "create", label: { en: "Create a pod", zh: "创建 Pod" } },
  { id: "crashing", label: { en: "Create a pod that crashes", zh: "创建会崩溃的 Pod" } },
  { id: "delete", label: { en: "Delete a pod", zh: "删除 Pod" } },
  { id: "kill", label: { en: "Kill the app", zh: "杀掉 app 进程" } },
  { id: "hang", label: { en: "Make the app hang", zh: "让 app 卡死" } },
  { id: "leak", label: { en: "Make a pod leak memory", zh: "让 Pod 泄漏内存" } },
  { id: "file", label: { en: "Add / remove a static pod", zh: "增删静态 Pod" } },
];

/** Where a reader may begin. What the texts promise is tested in labs/kubelet/figure.test.ts. */
export const stories: readonly [Story, ...Story[]] = [
  {
    id: "life",
    actions: figureActions.life,
    title: { en: "A pod's lifecycle", zh: "Pod 的生命周期" },
    steps: [
      {
        at: 1_500,
        text: {
          en: 'The kubelet creates the pod\'s sandbox, and runs the init container "setup".',
          zh: "kubelet 创建 Pod 的沙箱，然后运行 Init 容器 setup。",
        },
      },
      {
        at: 6_000,
        text: {
          en: 'When "setup" has finished, the sidecar "log" starts, and then the app.',
          zh: "setup 结束后，先启动 sidecar log，再启动 app。",
        },
      },
      {
        at: 8_100,
        isOpening: true,
        text: {
          en: "The app passes its readiness probe, and the pod becomes Ready.",
          zh: "app 通过就绪探测，Pod 变为 Ready。",
        },
      },
      {
        at: 15_020,
        text: {
          en: "The pod is deleted. The kubelet tells the app to stop, and waits for it.",
          zh: "Pod 被删除。kubelet 通知 app 停止，并等待它退出。",
        },
      },
      {
        at: 19_060,
        text: {
          en: "The app exits after 4 s. Only then do the sidecar and the sandbox stop.",
          zh: "app 在 4 s 后退出，随后才停止 sidecar 和沙箱。",
        },
      },
    ],
  },
  {
    id: "crashing",
    actions: figureActions.crashing,
    title: { en: "CrashLoopBackOff", zh: "CrashLoopBackOff" },
    steps: [
      {
        at: 1_600,
        text: {
          en: "The container exits half a second after it starts.",
          zh: "容器启动半秒后就退出了。",
        },
      },
      {
        at: 2_100,
        text: {
          en: "The kubelet restarts it at once.",
          zh: "kubelet 立即把它重启。",
        },
      },
      {
        at: 3_100,
        isOpening: true,
        text: {
          en: "It exits again, and must wait 10 s: that is CrashLoopBackOff. The phase is still Running.",
          zh: "它再次退出，这次要等 10 s，这就是 CrashLoopBackOff。phase 仍然是 Running。",
        },
      },
      {
        at: 14_100,
        text: {
          en: "After the next crash, the wait doubles to 20 s.",
          zh: "再崩溃一次，等待时间翻倍，变成 20 s。",
        },
      },
      {
        at: 34_100,
        text: {
          en: "The kubelet starts it once more. It never gives up.",
          zh: "kubelet 又一次启动它，永远不会放弃。",
        },
      },
    ],
  },
  {
    id: "hanging",
    actions: figureActions.hanging,
    title: { en: "A hanging app", zh: "app 卡死" },
    steps: [
      {
        at: 10_000,
        text: {
          en: "The app stops responding, but its process keeps running.",
          zh: "app 不再响应，但进程还在运行。",
        },
      },
      {
        at: 12_100,
        isOpening: true,
        text: {
          en: "Its probes fail three times in a row. The pod is no longer Ready.",
          zh: "探测连续失败三次，Pod 不再 Ready。",
        },
      },
      {
        at: 16_100,
        text: {
          en: "The kubelet has stopped the container, and starts a new one.",
          zh: "kubelet 结束了这个容器，再启动一个新的。",
        },
      },
      {
        at: 18_100,
        text: {
          en: "The new container passes its probe, and the pod is Ready again.",
          zh: "新容器通过探测，Pod 恢复 Ready。",
        },
      },
    ],
  },
  {
    id: "alone",
    actions: figureActions.alone,
    title: { en: "Without the API server", zh: "没有 API Server" },
    steps: [
      {
        at: 10_000,
        text: {
          en: "A static pod and a regular pod run on the node. The API server crashes.",
          zh: "节点上有一个静态 Pod 和一个普通 Pod。API Server 崩溃了。",
        },
      },
      {
        at: 12_000,
        isOpening: true,
        text: {
          en: "The app is killed. The kubelet restarts it without the API server.",
          zh: "app 被杀掉。没有 API Server，kubelet 照样把它重启。",
        },
      },
      {
        at: 14_100,
        text: {
          en: "The pod is Ready again, but the kubelet cannot report any of this.",
          zh: "Pod 恢复 Ready，但 kubelet 无法上报这些变化。",
        },
      },
      {
        at: 22_200,
        text: {
          en: "The API server is back, and the kubelet reports the restart.",
          zh: "API Server 恢复，kubelet 这才上报这次重启。",
        },
      },
    ],
  },
  {
    id: "crash",
    actions: figureActions.crash,
    title: { en: "Without the kubelet", zh: "没有 kubelet" },
    steps: [
      {
        at: 10_000,
        text: {
          en: "The kubelet crashes. Its containers keep running.",
          zh: "kubelet 崩溃，容器继续运行。",
        },
      },
      {
        at: 12_000,
        isOpening: true,
        text: {
          en: "The app is killed, and nothing restarts it. kubectl still shows Running.",
          zh: "app 被杀掉，没有人重启它。kubectl 仍显示 Running。",
        },
      },
      {
        at: 18_100,
        text: {
          en: "The kubelet is back. It finds the dead container, and starts a new one.",
          zh: "kubelet 恢复，发现容器已经退出，于是启动一个新的。",
        },
      },
      {
        at: 20_100,
        text: {
          en: "The pod is Ready again.",
          zh: "Pod 恢复 Ready。",
        },
      },
    ],
  },
  {
    id: "memory",
    actions: figureActions.memory,
    title: { en: "Memory pressure", zh: "内存不足" },
    steps: [
      {
        at: 12_000,
        text: {
          en: "Two pods run, and web-1 starts to leak memory.",
          zh: "两个 Pod 在运行，web-1 开始泄漏内存。",
        },
      },
      {
        at: 20_100,
        isOpening: true,
        text: {
          en: "At the next check, less than 100Mi is available. The kubelet evicts web-1, which exceeds its request the most.",
          zh: "下一次检查时，可用内存已不到 100Mi。web-1 超出 request 最多，kubelet 驱逐了它。",
        },
      },
      {
        at: 22_100,
        text: {
          en: "web-1 is Failed, and is not restarted. web-2 keeps running.",
          zh: "web-1 变为 Failed，不再重启；web-2 继续运行。",
        },
      },
    ],
  },
];
