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
    startAt: 1_500,
    title: { en: "A pod's lifecycle", zh: "Pod 的生命周期" },
    text: {
      en: 'A pod was created at 1,000 ms. It has a sandbox, and the init container "setup" is running. The sidecar "log" and the app start next. Watch the conditions become true one by one. At 15,000 ms the pod is deleted: the app takes 4 seconds to exit, and then the sidecar and the sandbox stop.',
      zh: "1000 ms 时创建了一个 Pod。它已有沙箱，Init 容器 setup 正在运行，随后启动 sidecar log 和 app，各个 condition 会逐一变为 True。15000 ms 时删除 Pod：app 用 4 秒退出，接着停止 sidecar，最后停止沙箱。",
    },
  },
  {
    id: "crashing",
    actions: figureActions.crashing,
    startAt: 1_500,
    title: { en: "CrashLoopBackOff", zh: "CrashLoopBackOff" },
    text: {
      en: "The container exits half a second after each start. The first restart is immediate, the next comes after 10 seconds, and the next after 20. While the container waits, the phase is still Running.",
      zh: "容器每次启动半秒后就退出。第一次立即重启，之后先等 10 秒，再等 20 秒。等待期间，phase 仍然是 Running。",
    },
  },
  {
    id: "hanging",
    actions: figureActions.hanging,
    startAt: 9_950,
    title: { en: "A hanging app", zh: "app 卡死" },
    text: {
      en: "At 10,000 ms the app stops responding. After three failed probes the pod is no longer Ready, and the kubelet stops the container and starts a new one.",
      zh: "10000 ms 时 app 不再响应。连续三次探测失败后，Pod 不再 Ready，kubelet 结束这个容器，再启动一个新的。",
    },
  },
  {
    id: "alone",
    actions: figureActions.alone,
    startAt: 9_950,
    title: { en: "Without the API server", zh: "没有 API Server" },
    text: {
      en: "A static pod and a regular pod run on the node. The API server crashes at 10,000 ms, and the app is killed at 12,000 ms. The kubelet restarts it anyway. kubectl shows the restart once the API server is back.",
      zh: "节点上有一个静态 Pod 和一个普通 Pod。10000 ms 时 API Server 崩溃，12000 ms 时 app 被杀。kubelet 照样把它重启；API Server 恢复之后，kubectl 才能看到这次重启。",
    },
  },
  {
    id: "crash",
    actions: figureActions.crash,
    startAt: 9_950,
    title: { en: "Without the kubelet", zh: "没有 kubelet" },
    text: {
      en: "The kubelet crashes at 10,000 ms. Its containers keep running, but when the app is killed at 12,000 ms, it stays dead, and kubectl still shows Running. At 18,000 ms the kubelet is back and restarts the app.",
      zh: "10000 ms 时 kubelet 崩溃。容器继续运行；但 12000 ms 时 app 被杀，不会被重启，kubectl 仍显示 Running。18000 ms 时 kubelet 恢复，把它重启。",
    },
  },
  {
    id: "memory",
    actions: figureActions.memory,
    startAt: 11_950,
    title: { en: "Memory pressure", zh: "内存不足" },
    text: {
      en: "The pod web-1 starts leaking memory at 12,000 ms. The kubelet checks every 10 seconds. When less than 100Mi is available, it evicts the pod that exceeds its request the most. That pod becomes Failed and is not restarted, while web-2 keeps running.",
      zh: "12000 ms 起 web-1 泄漏内存。kubelet 每 10 秒检查一次，剩余不到 100Mi 时，驱逐超出 request 最多的 Pod。它变为 Failed，不再重启；web-2 继续运行。",
    },
  },
];
