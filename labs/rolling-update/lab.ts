import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "rolling-update",
  title: { en: "Replace every pod without losing a request", zh: "换掉所有 Pod，不丢一个请求" },
  summary: {
    en: "Write the Deployment controller's logic for rolling updates, revisions, deadlines and scaling. Then write a server and a manifest that survive an update under load.",
    zh: "实现 Deployment 控制器的各项决策：滚动更新、版本管理、进度期限和扩缩容，再写出一套在有流量时也能安全更新的服务端程序和清单。",
  },
  built: {
    en: "You have built the controller behind every kubectl rollout, and a pod that starts and stops without its users noticing.",
    zh: "你实现了每一次 kubectl rollout 背后的控制器，还让 Pod 的启动和退出都做到了用户无感知。",
  },
  stages: {
    limits: 10,
    rolling: 38,
    revisions: 26,
    progress: 13,
    scaling: 26,
    sync: 15,
    server: 25,
    traffic: 9,
  },
  points: 30,
  files: [
    { path: "limits.ts", stage: "limits" },
    { path: "rolling.ts", stage: "rolling" },
    { path: "revisions.ts", stage: "revisions" },
    { path: "progress.ts", stage: "progress" },
    { path: "scaling.ts", stage: "scaling" },
    { path: "sync.ts", stage: "sync" },
    { path: "server.ts", stage: "server" },
    { path: "manifest.ts", stage: "traffic" },
    { path: "objects.ts", readonly: true },
    { path: "templates.ts", readonly: true },
    { path: "host.ts", readonly: true },
    { path: "controller.ts", readonly: true, from: "rolling-update/solution" },
    { path: "status.ts", readonly: true, from: "rolling-update/solution" },
    { path: "timestamp.ts", readonly: true, from: "world/apiserver" },
  ],
  buildsOn: [],
  startsAt: "limits.rounding",
  referenceFuel: 116,
});
