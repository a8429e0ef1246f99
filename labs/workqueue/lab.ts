import { defineLab } from "@/lib/contract/lab";
import { experiment } from "./experiment";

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
    "two-sets": 19,
    waiting: 6,
    queue: 7,
    closing: 13,
    shutdown: 10,
    timer: 36,
    delaying: 15,
    backoff: 15,
    retry: 7,
    bucket: 15,
    "rate-limited": 10,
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
  formerOrder: ["queue", "shutdown", "delaying", "rate-limited"],
  formerHints: [["queue", "shutdown"], ["delaying"], ["rate-limited"]],
  experiment,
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
  notNeededBy: {
    "queue.ts": ["backoff", "bucket"],
    "delaying.ts": ["backoff", "bucket"],
    "rate_limiting.ts": ["bucket"],
  },
  buildsOn: [],
  public: ["behaviours/"],
  startsAt: "queue.fifo",
  referenceFuel: 53,
});
