import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "jobs",
  title: { en: "Count every pod exactly once", zh: "让每个 Pod 恰好计数一次" },
  summary: {
    en: "The core of the Job and CronJob controllers: keep the count right through crashes and stale caches, and then see the work run twice anyway.",
    zh: "Job 和 CronJob 控制器的核心：不管进程崩溃还是缓存过期，计数都不能错。然后你会看到，任务本身照样可能执行两次。",
  },
  built: {
    en: "You have built the protocol behind every Job's `succeeded` and every CronJob's run. The same technique works wherever one change spans two systems without a transaction: give each step an identity, so that repeating it does no harm.",
    zh: "你实现了每个 Job 的 `succeeded` 和每次 CronJob 运行背后的协议。只要一次变更跨越两个系统、又没有事务可用，这个办法都适用：给每一步一个唯一标识，重复执行就不会出错。",
  },
  stages: { count: 25, stale: 25, retry: 25, work: 20, cron: 25 },
  points: 25,
  files: [
    { path: "counting.ts", stage: "count", lastStage: "stale" },
    { path: "retries.ts", stage: "retry" },
    { path: "payroll.ts", stage: "work" },
    { path: "cron.ts", stage: "cron" },
    { path: "objects.ts", readonly: true, from: "jobs/solution" },
    { path: "indexes.ts", readonly: true },
    { path: "job_status.ts", readonly: true, from: "jobs/solution" },
    { path: "job_sync.ts", readonly: true, from: "jobs/solution" },
    { path: "cron_sync.ts", readonly: true, from: "jobs/solution" },
    { path: "timestamp.ts", readonly: true, from: "world/apiserver" },
  ],
  notNeededBy: { "counting.ts": ["cron"], "retries.ts": ["cron"], "payroll.ts": ["cron"] },
  buildsOn: [],
  public: ["behaviours/", "play/"],
  startsAt: "count.one",
  referenceFuel: 86,
});
