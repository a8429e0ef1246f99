import { figureActions } from "../figure";
import type { ScenarioButton, Story } from "@/lib/ui/trace-viewer/scenario-figure";

export const buttons: readonly ScenarioButton[] = [
  { id: "write", label: { en: "Write a pod", zh: "写入一个 Pod" } },
  { id: "delete", label: { en: "Delete a pod", zh: "删除一个 Pod" } },
  { id: "client 1", label: { en: "Disconnect / reconnect client 1", zh: "断开／重连客户端 1" } },
  { id: "client 2", label: { en: "Disconnect / reconnect client 2", zh: "断开／重连客户端 2" } },
  { id: "compact", label: { en: "Compact etcd", zh: "压缩 etcd" } },
];

/** Where a reader may begin. What the texts promise is tested in labs/watch-cache/figure.test.ts. */
export const stories: readonly [Story, ...Story[]] = [
  {
    id: "slides",
    actions: figureActions.slides,
    startAt: 1_900,
    title: { en: "The window slides", zh: "窗口在滑动" },
    text: {
      en: "Starting at 2000 ms, a pod is written every 500 ms. The window holds six events, so the seventh pushes out the oldest. ▲ marks how far each client has read.",
      zh: "从 2000 ms 起每 500 ms 写一个 Pod。窗口容纳六个事件，第七个到来时移除最旧的。▲ 标出每个客户端读到的位置。",
    },
  },
  {
    id: "back",
    actions: figureActions.back,
    startAt: 1_950,
    title: { en: "Reconnecting in time", zh: "及时重连" },
    text: {
      en: "Client 1 is disconnected from 2000 to 4000 ms and misses three changes. They are all still in the window, so its watch resumes without losing any.",
      zh: "客户端 1 在 2000 到 4000 ms 之间断开，其间发生三次变化。它们都还在窗口里，所以 watch 从原处继续，没有遗漏。",
    },
  },
  {
    id: "late",
    actions: figureActions.late,
    startAt: 1_950,
    title: { en: "Reconnecting too late", zh: "重连太晚" },
    text: {
      en: "This time, eight changes happen before client 1 reconnects at 6000 ms. Its version is older than the window, so it gets a 410 and has to relist.",
      zh: "这一次，客户端 1 在 6000 ms 重连之前发生了八次变化。它的版本已滑出窗口，所以得到 410，只能重新 list。",
    },
  },
  {
    id: "slow",
    actions: figureActions.slow,
    startAt: 1_950,
    title: { en: "A slow client", zh: "慢客户端" },
    text: {
      en: "Client 2 takes 400 ms per event, and its buffer holds three. After a burst of nine changes, its watch is closed. It reads the buffered events, then resumes from its last version. Client 1 is not affected.",
      zh: "客户端 2 处理一个事件要 400 ms，缓冲区只有三个位置。连续发生九次变化后，它的 watch 被关闭。它先读完已缓冲的事件，再从最后的版本重新 watch。客户端 1 不受影响。",
    },
  },
  {
    id: "etcd",
    actions: figureActions.etcd,
    startAt: 1_950,
    title: { en: "etcd compacts its history", zh: "etcd 压缩了历史" },
    text: {
      en: "The API server is cut off from etcd from 2000 to 4500 ms. Three changes and a compaction happen in that time, so the cache cannot resume. It ends all watches and relists. The clients get a 410 and relist too.",
      zh: "2000 到 4500 ms，API Server 与 etcd 断开。其间发生三次变化和一次压缩：缓存无法继续 watch。它结束所有 watch 并重新 list；客户端得到 410，也要重新 list。",
    },
  },
];
