import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "watch-cache",
  title: { en: "Build the watch cache", zh: "实现 watch 缓存" },
  summary: {
    en: "Write the layer between an API server's clients and etcd. It keeps all objects and a sliding window of recent changes in memory, and serves watches that never lose or repeat an event or slow each other down.",
    zh: "实现 API Server 的客户端与 etcd 之间的缓存层。它在内存里保存全部对象和最近变化的滑动窗口，提供的 watch 不重不漏，也不会互相拖慢。",
  },
  built: {
    en: "You have built the layer that lets one etcd watch serve every client of an API server. Without it, every controller and kubelet would need its own watch on etcd.",
    zh: "你实现的这一层，让 API Server 只用 etcd 的一个 watch 就能服务所有客户端。没有它，每个控制器、每个 kubelet 都得在 etcd 里各开一个 watch。",
  },
  stages: { window: 30, cache: 48, watcher: 59, lists: 60, watches: 50, breaks: 39 },
  points: 30,
  files: [
    { path: "cyclic_buffer.ts", stage: "window" },
    { path: "watch_cache.ts", stage: "cache" },
    { path: "cache_watcher.ts", stage: "watcher" },
    { path: "bookmarks.ts", stage: "watcher", lastStage: "watches" },
    { path: "dispatcher.ts", stage: "lists", lastStage: "watches" },
    { path: "list_policy.ts", stage: "lists" },
    { path: "cacher.ts", stage: "lists", lastStage: "breaks" },
    { path: "watch_cache_event.ts", readonly: true },
    { path: "time_budget.ts", readonly: true },
    { path: "etcd3_storage.ts", readonly: true, from: "watch-cache/solution" },
    { path: "etcd3_watch.ts", readonly: true, from: "watch-cache/solution" },
    { path: "selection.ts", readonly: true, from: "world/apiserver" },
  ],
  notNeededBy: {
    "cyclic_buffer.ts": ["watcher"],
    "watch_cache.ts": ["watcher"],
    "cache_watcher.ts": ["lists"],
    "bookmarks.ts": ["breaks"],
    "list_policy.ts": ["watches"],
  },
  buildsOn: ["mvcc-store"],
  public: ["behaviours/"],
  startsAt: "window.since",
  referenceFuel: 183,
  limits: { fuel: 5_080 },
});
