import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "csi",
  title: { en: "Build a CSI driver", zh: "实现一个 CSI 驱动" },
  summary: {
    en: "A driver that creates disks, attaches them to nodes and mounts them for pods. Every call can be repeated, and a crash between any two of them leaves nothing behind.",
    zh: "实现一个存储驱动：创建磁盘，挂接到节点，再挂载给 Pod。每个调用都可以重复；在任意两个调用之间崩溃，也不会残留任何资源。",
  },
  built: {
    en: "You have built a driver that survives a crash between any two calls. The major clouds' drivers implement the same calls, and face the same failures.",
    zh: "你实现的驱动能够承受任意两个调用之间的崩溃。各大云厂商的驱动实现的是同样的调用，也要应对同样的故障。",
  },
  stages: { create: 15, refuse: 8, attach: 18, stage: 9, publish: 21, order: 27, crash: 6 },
  points: 20,
  files: [
    { path: "volumes.ts", lastStage: "refuse" },
    { path: "attach.ts", stage: "attach" },
    { path: "staging.ts", stage: "stage" },
    { path: "publishing.ts", stage: "publish" },
    { path: "volume_manager.ts", stage: "order", lastStage: "crash" },
    { path: "messages.ts", readonly: true },
    { path: "mounts.ts", readonly: true },
    { path: "volume_calls.ts", readonly: true },
    { path: "controller.ts", readonly: true, from: "csi/solution" },
    { path: "node.ts", readonly: true, from: "csi/solution" },
    { path: "snapshots.ts", readonly: true },
    { path: "identity.ts", readonly: true },
  ],
  notNeededBy: { "volumes.ts": ["attach", "stage"], "attach.ts": ["stage"] },
  buildsOn: [],
  public: ["behaviours/", "play.ts"],
  startsAt: "create.makes",
  referenceFuel: 273,
  limits: { fuel: 4130 },
});
