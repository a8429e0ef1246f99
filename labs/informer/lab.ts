import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "informer",
  title: { en: "Build the informer", zh: "实现 Informer" },
  summary: {
    en: "Write client-go's local cache. A Reflector lists and watches, a queue collects the changes, an indexed store applies them, and event handlers are notified.",
    zh: "实现 client-go 的本地缓存：Reflector 负责 list 和 watch，DeltaFIFO 收集变化，缓存的对象和索引随之更新，再通知事件处理函数。",
  },
  built: {
    en: "You have built the part of client-go that controllers rely on most. It lets them read thousands of objects without calling the API server.",
    zh: "你实现了控制器最依赖的 client-go 组件。有了它，查看成千上万个对象也不必再去问 API Server。",
  },
  stages: { indexer: 61, queue: 61, reflector: 55, failures: 55, handlers: 43, informer: 29 },
  points: 40,
  files: [
    { path: "indexer.ts", stage: "indexer" },
    { path: "delta_fifo.ts", stage: "queue" },
    { path: "backoff.ts", stage: "reflector" },
    { path: "reflector.ts", stage: "reflector", lastStage: "failures" },
    { path: "process_deltas.ts", stage: "handlers" },
    { path: "processor_listener.ts", stage: "handlers" },
    { path: "informer.ts", stage: "informer" },
    { path: "controller.ts", readonly: true },
    { path: "condition.ts", readonly: true, from: "workqueue/starter" },
    { path: "stop.ts", readonly: true },
    { path: "tombstone.ts", readonly: true },
    { path: "watch_errors.ts", readonly: true },
  ],
  buildsOn: [],
  startsAt: "indexer.store",
  referenceFuel: 122,
});
