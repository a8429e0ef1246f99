import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "gpus",
  title: { en: "Hand out GPUs without a deadlock", zh: "分配 GPU，不出死锁" },
  summary: {
    en: "Write the scheduler's device allocator: select GPUs, search for a set that fits, and never give one away twice. Then place a job's pods all together or not at all.",
    zh: "实现调度器的设备分配器：筛选 GPU，搜索满足约束的组合，并保证同一块不会分出去两次。然后让一个作业的 Pod 要么全部调度，要么一个都不调度。",
  },
  built: {
    en: "You have built the core of dynamic resource allocation, and the all-or-nothing rule that batch schedulers use for training jobs.",
    zh: "你实现了动态资源分配（DRA）的核心，以及批处理调度器调度训练作业时所用的“全有或全无”规则。",
  },
  stages: { devices: 20, search: 37, ledger: 22, gangs: 18 },
  points: 20,
  files: [
    { path: "devices.ts", stage: "devices" },
    { path: "search.ts", stage: "search" },
    { path: "ledger.ts", stage: "ledger" },
    { path: "gangs.ts", stage: "gangs" },
    { path: "policy.ts", stage: "day" },
    { path: "day.ts", readonly: true },
    { path: "objects.ts", readonly: true },
    { path: "resources.ts", readonly: true },
    { path: "allocator.ts", readonly: true, from: "gpus/solution" },
  ],
  notNeededBy: { "devices.ts": ["search"] },
  buildsOn: [],
  public: ["behaviours/", "play/"],
  startsAt: "devices.local",
  referenceFuel: 81,
});
