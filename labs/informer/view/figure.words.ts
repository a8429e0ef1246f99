import { figureActions } from "../figure";
import type { ScenarioButton, Story } from "@/lib/ui/trace-viewer/scenario-figure";

/** What a reader may do to server, watch and queue; also in the resync lesson's figure. */
export const buttons: readonly ScenarioButton[] = [
  { id: "create", label: { en: "Create a pod", zh: "创建 Pod" } },
  { id: "update", label: { en: "Update a pod", zh: "更新 Pod" } },
  { id: "delete", label: { en: "Delete a pod", zh: "删除 Pod" } },
  { id: "disconnect", label: { en: "End the watch", zh: "结束 watch" } },
  { id: "expire", label: { en: "Fail the watch with 410", zh: "watch 返回 410" } },
  { id: "compact", label: { en: "Compact the history", zh: "压缩历史" } },
  { id: "hold", label: { en: "Pause / resume the queue", zh: "暂停／恢复队列" } },
];

/** Where a reader may begin. What the texts promise is tested in labs/informer/figure.test.ts. */
export const stories: readonly [Story, ...Story[]] = [
  {
    id: "start",
    actions: figureActions.start,
    title: { en: "List, then watch", zh: "先 list，再 watch" },
    steps: [
      {
        at: 40,
        text: {
          en: "The Reflector lists the pods, and puts web and db into the queue.",
          zh: "Reflector 先 list，把 web 和 db 放进队列。",
        },
      },
      {
        at: 250,
        isOpening: true,
        text: {
          en: "web is popped from the queue, and saved in the store. db is next.",
          zh: "web 出队，存入本地缓存，接下来轮到 db。",
        },
      },
      {
        at: 500,
        text: {
          en: "db is stored too, so the informer has synced. Handler 2 is slow, and its call waits in its own buffer.",
          zh: "db 也已存入，Informer 完成同步。处理函数 2 比较慢，通知在它自己的缓冲区里等待。",
        },
      },
      {
        at: 2_020,
        text: {
          en: "The pod api is created. The watch delivers this one change, without another list.",
          zh: "有人创建了 Pod api。watch 只送来这一个变化，不必重新 list。",
        },
      },
      {
        at: 2_250,
        text: {
          en: "The change is popped, and the store matches the API server again.",
          zh: "这个变化出队，本地缓存又与 API Server 一致了。",
        },
      },
    ],
  },
  {
    id: "burst",
    actions: figureActions.burst,
    title: { en: "Many changes to a few objects", zh: "少数对象频繁变化" },
    steps: [
      {
        at: 2_120,
        text: {
          en: "We pause the queue. web is updated, and its key waits there.",
          zh: "先暂停队列。web 被更新，它的 key 在队列里等待。",
        },
      },
      {
        at: 2_320,
        text: {
          en: "db is deleted and log is created. Each key gets a place of its own.",
          zh: "db 被删除，log 被创建，每个 key 各占一个位置。",
        },
      },
      {
        at: 2_520,
        isOpening: true,
        text: {
          en: "log and web are updated. The new changes join their keys, so no key is queued twice.",
          zh: "log 和 web 又被更新。新的变化记在各自的 key 之下，同一个 key 不会重复入队。",
        },
      },
      {
        at: 4_000,
        text: {
          en: "The queue resumes. One pop returns both changes to web, in order.",
          zh: "队列恢复。一次 pop 就按顺序取出了 web 的两次变化。",
        },
      },
      {
        at: 4_500,
        text: {
          en: "After two more pops, the store is up to date. The slow handler still gets every change.",
          zh: "再 pop 两次，本地缓存就是最新的了。较慢的处理函数也不会漏掉任何变化。",
        },
      },
    ],
  },
  {
    id: "missed",
    actions: figureActions.missed,
    title: { en: "A missed deletion", zh: "漏掉的删除" },
    steps: [
      {
        at: 2_000,
        text: {
          en: "The network between the informer and the API server goes down.",
          zh: "Informer 与 API Server 之间的网络断开。",
        },
      },
      {
        at: 3_500,
        text: {
          en: "web is deleted, db is updated, and the server compacts its history. The store is out of date.",
          zh: "web 被删除，db 被更新，服务端还压缩了历史。本地缓存已经过时。",
        },
      },
      {
        at: 4_120,
        text: {
          en: "The network is back, but the watch cannot resume: the changes after version 102 are gone.",
          zh: "网络恢复了，watch 却无法继续：版本 102 之后的变化已被清理。",
        },
      },
      {
        at: 5_604,
        isOpening: true,
        text: {
          en: "The Reflector lists again. web is not in the list, so a tombstone (†) is queued for it.",
          zh: "Reflector 重新 list。结果里没有 web，于是队列收到它的墓碑（†）。",
        },
      },
      {
        at: 6_000,
        text: {
          en: "web leaves the store, and the handlers learn that it was deleted.",
          zh: "web 从本地缓存中移除，处理函数得知它已被删除。",
        },
      },
    ],
  },
  {
    id: "crash",
    actions: figureActions.crash,
    title: { en: "The server restarts", zh: "服务端停机又恢复" },
    steps: [
      {
        at: 2_000,
        text: {
          en: "The API server crashes. The informer keeps its store, and retries with increasing delays.",
          zh: "API Server 崩溃。Informer 保留本地缓存，不断重试，间隔越来越长。",
        },
      },
      {
        at: 5_000,
        text: {
          en: "The server restarts. The pod api was created in the meantime.",
          zh: "API Server 重启。在此期间，有人创建了 Pod api。",
        },
      },
      {
        at: 7_564,
        isOpening: true,
        text: {
          en: "The server still has its history, so the watch resumes from version 102 and delivers api.",
          zh: "服务端仍保留着历史，所以 watch 从版本 102 继续，送来了 api。",
        },
      },
      {
        at: 7_750,
        text: {
          en: "The store is up to date, without a new list.",
          zh: "没有重新 list，本地缓存就追上了。",
        },
      },
    ],
  },
];
