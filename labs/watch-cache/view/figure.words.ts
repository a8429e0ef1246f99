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
    title: { en: "The window slides", zh: "窗口在滑动" },
    steps: [
      {
        at: 1_900,
        text: {
          en: "The window holds the latest events. ▲ marks how far each client has read.",
          zh: "窗口里是最近的事件，▲ 标出每个客户端读到的位置。",
        },
      },
      {
        at: 3_120,
        isOpening: true,
        text: {
          en: "Each write adds one event, which goes to both clients. With six events, the window is full.",
          zh: "每次写入增加一个事件，并发给两个客户端。有了六个事件，窗口就满了。",
        },
      },
      {
        at: 3_620,
        text: {
          en: "The seventh event pushes out the oldest.",
          zh: "第七个事件挤掉了最旧的那个。",
        },
      },
      {
        at: 5_620,
        text: {
          en: "The window keeps sliding, and so does the oldest version from which a watch can start.",
          zh: "窗口不断向前滑动，watch 最早能从哪个版本开始，也跟着后移。",
        },
      },
    ],
  },
  {
    id: "back",
    actions: figureActions.back,
    title: { en: "Reconnecting in time", zh: "及时重连" },
    steps: [
      {
        at: 2_000,
        text: {
          en: "Client 1 disconnects at version 4.",
          zh: "客户端 1 读到版本 4 时断开。",
        },
      },
      {
        at: 3_300,
        isOpening: true,
        text: {
          en: "It misses three changes. They are all still in the window.",
          zh: "它错过了三次变化，但这些事件都还在窗口里。",
        },
      },
      {
        at: 4_000,
        text: {
          en: "It watches again from version 4, and gets all three from the window.",
          zh: "它从版本 4 重新 watch，从窗口里补齐了这三个事件。",
        },
      },
    ],
  },
  {
    id: "late",
    actions: figureActions.late,
    title: { en: "Reconnecting too late", zh: "重连太晚" },
    steps: [
      {
        at: 2_000,
        text: {
          en: "Client 1 disconnects at version 4.",
          zh: "客户端 1 读到版本 4 时断开。",
        },
      },
      {
        at: 5_300,
        text: {
          en: "This time it misses eight changes, and the first two slide out of the window.",
          zh: "这一次它错过了八次变化，最早的两个已经滑出窗口。",
        },
      },
      {
        at: 6_000,
        isOpening: true,
        text: {
          en: "It asks for the changes after version 4, and gets a 410.",
          zh: "它请求版本 4 之后的变化，得到 410。",
        },
      },
      {
        at: 6_290,
        text: {
          en: "It has to list everything again.",
          zh: "它只好重新 list 全部对象。",
        },
      },
    ],
  },
  {
    id: "slow",
    actions: figureActions.slow,
    title: { en: "A slow client", zh: "慢客户端" },
    steps: [
      {
        at: 2_300,
        text: {
          en: "A burst of writes arrives. Client 2 reads slowly, and its buffer of three fills up.",
          zh: "一连串写入到来。客户端 2 读得慢，只有三个位置的缓冲区满了。",
        },
      },
      {
        at: 2_600,
        isOpening: true,
        text: {
          en: "The cache closes that watch instead of waiting for it. Client 1 gets all nine changes.",
          zh: "缓存不会等它，直接关闭了它的 watch。客户端 1 收到了全部九次变化。",
        },
      },
      {
        at: 3_720,
        text: {
          en: "Client 2 reads the buffered events, and finds that its watch has ended.",
          zh: "客户端 2 读完缓冲的事件，发现 watch 已经结束。",
        },
      },
      {
        at: 5_570,
        text: {
          en: "It watches again from its last version, and catches up from the window.",
          zh: "它从最后的版本重新 watch，靠窗口里的事件追了上来。",
        },
      },
    ],
  },
  {
    id: "etcd",
    actions: figureActions.etcd,
    title: { en: "etcd compacts its history", zh: "etcd 压缩了历史" },
    steps: [
      {
        at: 3_700,
        text: {
          en: "The API server is cut off from etcd. It misses three changes and a compaction.",
          zh: "API Server 与 etcd 断开，错过了三次变化和一次压缩。",
        },
      },
      {
        at: 5_250,
        isOpening: true,
        text: {
          en: "The network is back, but the cache cannot resume its own watch. It ends all of its clients' watches.",
          zh: "网络恢复了，缓存自己的 watch 却无法继续，于是它结束了所有客户端的 watch。",
        },
      },
      {
        at: 6_500,
        text: {
          en: "The cache lists again, and starts with an empty window. Both clients get a 410.",
          zh: "缓存重新 list，窗口从空的开始。两个客户端都得到 410。",
        },
      },
      {
        at: 6_790,
        text: {
          en: "The clients have to list again too.",
          zh: "客户端也只好重新 list。",
        },
      },
    ],
  },
];
