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
    startAt: 0,
    title: { en: "List, then watch", zh: "先 list，再 watch" },
    text: {
      en: "The informer starts with a list that returns web and db, then watches from the list's version. A pod is created at 2000 ms, and one is updated at 3000 ms. In this demo, a key is popped every 250 ms, and handler 2 takes 600 ms per call.",
      zh: "Informer 启动：一次 list 返回 web 和 db，随后从 list 的版本开始 watch。2000 ms 创建一个 Pod，3000 ms 更新一个。这里每 250 ms 才 pop 一次，处理函数 2 每次调用需要 600 ms。",
    },
  },
  {
    id: "burst",
    actions: figureActions.burst,
    startAt: 1_950,
    title: { en: "Many changes to a few objects", zh: "少数对象频繁变化" },
    text: {
      en: "At 2000 ms the queue is paused, and five changes arrive. Each is stored under its key, and no key is queued twice. At 4000 ms the queue resumes, and each pop returns all the changes to one object.",
      zh: "2000 ms 时队列暂停，随后到达五次变化，各自记在所属的 key 之下，同一个 key 不会重复入队。4000 ms 时队列恢复，每次 pop 返回一个对象的全部变化。",
    },
  },
  {
    id: "missed",
    actions: figureActions.missed,
    startAt: 1_950,
    title: { en: "A missed deletion", zh: "漏掉的删除" },
    text: {
      en: "At 2000 ms the network goes down. One pod is deleted, another is updated, and the history is compacted. At 4000 ms the network is back, but the watch cannot resume. A relist reveals the deletion, and a tombstone (†) is queued.",
      zh: "2000 ms 网络断开。其间删除一个 Pod，更新另一个，历史也被压缩；4000 ms 网络恢复。watch 无法继续，重新 list 才发现少了哪个 Pod，队列收到一个墓碑（†）。",
    },
  },
  {
    id: "crash",
    actions: figureActions.crash,
    startAt: 1_950,
    title: { en: "The server restarts", zh: "服务端停机又恢复" },
    text: {
      en: "The API server crashes at 2000 ms and restarts at 5000 ms. A pod is created in between. The informer retries with increasing delays. The server still has the history, so the watch resumes from its last version without a relist.",
      zh: "API Server 在 2000 ms 崩溃，5000 ms 重启，其间创建了一个 Pod。Informer 不断重试，间隔越来越长。服务端仍保留着历史，所以 watch 从最后已知的版本继续，无需重新 list。",
    },
  },
];
