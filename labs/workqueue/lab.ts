import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "workqueue",
  title: { en: "Build the work queue", zh: "实现工作队列" },
  summary: {
    en: "Build client-go's queue between a controller's event handlers and its workers: first deduplication, then delays, then rate limits.",
    zh: "实现 client-go 中位于事件处理函数与 worker 之间的工作队列，依次支持去重、延迟和限速。",
  },
  built: {
    en: "You have built the last piece between an event and a reconcile. This queue and the informer are the backbone of almost every controller written in Go.",
    zh: "你补上了从事件到 reconcile 的最后一环。informer 加上这个队列，就是几乎所有 Go 控制器的骨架。",
  },
  stages: { queue: 28, shutdown: 27, delaying: 40, "rate-limited": 59 },
  points: 30,
  files: [
    { path: "queue.ts", stage: "queue", lastStage: "shutdown" },
    { path: "delaying.ts", stage: "delaying" },
    { path: "rate_limiters.ts", stage: "rate-limited" },
    { path: "rate_limiting.ts", stage: "rate-limited" },
    { path: "condition.ts", readonly: true },
    { path: "heap.ts", readonly: true },
    { path: "metrics.ts", readonly: true },
  ],
  buildsOn: [],
  startsAt: "queue.fifo",
  referenceFuel: 53,
});
