import { figureActions } from "../figure";
import type { Story } from "@/lib/ui/trace-viewer/scenario-figure";

/** Where a reader may begin. What the texts promise is tested in labs/informer/figure.test.ts. */
export const stories: readonly [Story, ...Story[]] = [
  {
    id: "calm",
    actions: figureActions.calm,
    title: {
      en: "Handlers are called even though nothing changes",
      zh: "没有任何变化，处理函数却收到通知",
    },
    steps: [
      {
        at: 1_900,
        text: {
          en: "Handler 1 asked for a resync every 2 s, handler 2 every 5 s, and handler 3 never.",
          zh: "处理函数 1 要求每 2 s resync 一次，处理函数 2 每 5 s 一次，处理函数 3 不做 resync。",
        },
      },
      {
        at: 2_040,
        isOpening: true,
        text: {
          en: "After 2 s, the stored pods are queued again as Sync. No request goes to the server.",
          zh: "2 s 后，本地缓存里的 Pod 以 Sync 的形式再次入队，没有向服务端发出任何请求。",
        },
      },
      {
        at: 2_500,
        text: {
          en: "Only handler 1 is due. It gets an update for each pod, although nothing has changed.",
          zh: "只有处理函数 1 到期。尽管什么都没变，它还是收到了每个 Pod 的更新通知。",
        },
      },
      {
        at: 6_500,
        text: {
          en: "The third resync is the first after 5 s, so handler 2 is called too. Handler 3 never is.",
          zh: "第三次 resync 时已经过了 5 s，所以处理函数 2 也收到通知。处理函数 3 始终收不到。",
        },
      },
    ],
  },
  {
    id: "newer",
    actions: figureActions.newer,
    title: { en: "A newer version is queued", zh: "队列里已有较新的版本" },
    steps: [
      {
        at: 1_820,
        text: {
          en: "We pause the queue, and web is updated. The store still has the old version.",
          zh: "先暂停队列，再更新 web。本地缓存里还是旧版本。",
        },
      },
      {
        at: 2_040,
        isOpening: true,
        text: {
          en: "The resync queues db, but skips web. Its stored version is older than the one that waits.",
          zh: "resync 让 db 入队，却跳过了 web，因为缓存里的版本比队列里的旧。",
        },
      },
      {
        at: 3_000,
        text: {
          en: "The queue resumes, and the new web is stored. No old copy follows to overwrite it.",
          zh: "队列恢复，新版本的 web 存入本地缓存，后面不会有旧版本来覆盖它。",
        },
      },
    ],
  },
  {
    id: "cut",
    actions: figureActions.cut,
    title: { en: "The server is down", zh: "服务端停机" },
    steps: [
      {
        at: 1_000,
        text: {
          en: "The API server crashes.",
          zh: "API Server 崩溃。",
        },
      },
      {
        at: 2_040,
        isOpening: true,
        text: {
          en: "The resync happens anyway, because it reads only the store.",
          zh: "resync 照常进行，因为它只读本地缓存。",
        },
      },
      {
        at: 2_500,
        text: {
          en: "Handler 1 is called as usual. This continues as long as the informer needs no new list.",
          zh: "处理函数 1 照常收到通知。只要不需要重新 list，resync 就会一直进行下去。",
        },
      },
    ],
  },
];
