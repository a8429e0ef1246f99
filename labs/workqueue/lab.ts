import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "workqueue",
  title: { en: "Build the work queue", zh: "实现工作队列" },
  summary: {
    en: "Build client-go's queue between a controller's event handlers and its workers: first deduplication, then delays, then rate limits.",
    zh: "实现 client-go 中位于事件处理函数与 worker 之间的工作队列，依次支持去重、延迟和限速。",
  },
  built: {
    en: "You have built the queue between an event and a reconcile. Almost every controller written in Go gets its work from one like it.",
    zh: "你实现了连接事件与 reconcile 的队列。几乎所有用 Go 编写的控制器，都从这样的队列里领取任务。",
  },
  stages: {
    "two-sets": 14,
    waiting: 3,
    queue: 4,
    closing: 9,
    shutdown: 7,
    timer: 24,
    delaying: 10,
    backoff: 10,
    retry: 4,
    bucket: 10,
    "rate-limited": 7,
  },
  splitFrom: {
    "two-sets": "queue",
    waiting: "queue",
    closing: "shutdown",
    timer: "delaying",
    backoff: "rate-limited",
    retry: "rate-limited",
    bucket: "rate-limited",
  },
  points: 30,
  files: [
    { path: "queue.ts", stage: "two-sets", lastStage: "shutdown" },
    { path: "delaying.ts", stage: "timer", lastStage: "delaying" },
    { path: "rate_limiters.ts", stage: "backoff", lastStage: "rate-limited" },
    { path: "rate_limiting.ts", stage: "retry" },
    { path: "condition.ts", readonly: true },
    { path: "heap.ts", readonly: true },
    { path: "metrics.ts", readonly: true },
  ],
  buildsOn: [],
  startsAt: "queue.fifo",
  referenceFuel: 53,
});
