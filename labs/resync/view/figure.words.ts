import { figureActions } from "../figure";
import type { Story } from "@/lib/ui/trace-viewer/scenario-figure";

/** Where a reader may begin. What the texts promise is tested in labs/informer/figure.test.ts. */
export const stories: readonly [Story, ...Story[]] = [
  {
    id: "calm",
    actions: figureActions.calm,
    startAt: 1_900,
    title: {
      en: "Handlers are called even though nothing changes",
      zh: "没有任何变化，处理函数却收到通知",
    },
    text: {
      en: "Handler 1 asked for a resync every 2 s, handler 2 for one every 5 s, and handler 3 for none. Nothing changes on the server. Watch how Sync events enter the queue, and which handlers are called. Can you find a request to the server?",
      zh: "处理函数 1 要求每 2 s resync 一次，处理函数 2 每 5 s 一次，处理函数 3 不做 resync。服务端没有任何变化。注意队列里出现的 Sync，以及哪些处理函数收到通知；再找找有没有发给服务端的请求。",
    },
  },
  {
    id: "newer",
    actions: figureActions.newer,
    startAt: 1_650,
    title: { en: "A newer version is queued", zh: "队列里已有较新的版本" },
    text: {
      en: "The queue is paused at 1700 ms, and a pod is updated. The resync soon after 2000 ms skips that pod, because the version in the store is older.",
      zh: "队列在 1700 ms 暂停，随后有一个 Pod 被更新。2000 ms 之后的那次 resync 会跳过这个 Pod，因为存储里的版本比队列里的旧。",
    },
  },
  {
    id: "cut",
    actions: figureActions.cut,
    startAt: 950,
    title: { en: "The server is down", zh: "服务端停机" },
    text: {
      en: "The API server crashes at 1000 ms and restarts at 9000 ms. Resyncs continue in the meantime, because they only use the store. That is true as long as the watch can be opened again without a new list.",
      zh: "API Server 在 1000 ms 崩溃，9000 ms 重启。只要不需要重新 list，resync 就照常进行，因为对象来自存储，与服务端无关。",
    },
  },
];
