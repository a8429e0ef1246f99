import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "resync",
  title: { en: "Build the informer's resync", zh: "实现 resync" },
  summary: {
    en: "Build a shared informer's resync: handlers that request it are called again for every stored object, but never with an older version. A handler that is added late still receives every object.",
    zh: "共享 Informer 的 resync：把存储里的每个对象重新通知给需要的处理函数，并且不会发出旧版本；还要支持后来加入的处理函数。",
  },
  built: {
    en: "You have built the resync, and seen that it is not a relist: it sends no request to the API server, and only replays the cache.",
    zh: "你实现了 resync，也看到了它与重新 list 的区别：它不向 API Server 发请求，只是把缓存里已有的对象再通知一遍。",
  },
  stages: { queue: 21, processor: 51, informer: 61 },
  points: 20,
  files: [
    { path: "resync_delta_fifo.ts", stage: "queue" },
    { path: "resync_reflector.ts", stage: "queue" },
    { path: "resync_listener.ts", stage: "processor" },
    { path: "shared_processor.ts", stage: "processor" },
    { path: "resync_period.ts", stage: "processor" },
    { path: "shared_informer.ts", stage: "informer" },
    { path: "delta_fifo.ts", readonly: true, from: "informer/solution" },
    { path: "reflector.ts", readonly: true, from: "informer/solution" },
    { path: "processor_listener.ts", readonly: true, from: "informer/solution" },
    { path: "process_deltas.ts", readonly: true, from: "informer/solution" },
    { path: "indexer.ts", readonly: true, from: "informer/solution" },
    { path: "backoff.ts", readonly: true, from: "informer/solution" },
    { path: "controller.ts", readonly: true, from: "informer/starter" },
    { path: "stop.ts", readonly: true, from: "informer/starter" },
    { path: "tombstone.ts", readonly: true, from: "informer/starter" },
    { path: "watch_errors.ts", readonly: true, from: "informer/starter" },
    { path: "condition.ts", readonly: true, from: "workqueue/starter" },
  ],
  notNeededBy: {
    "resync_delta_fifo.ts": ["processor"],
    "resync_reflector.ts": ["processor"],
    "resync_period.ts": ["informer"],
  },
  buildsOn: ["informer"],
  public: ["behaviours/"],
  startsAt: "queue.sync",
  referenceFuel: 94,
});
