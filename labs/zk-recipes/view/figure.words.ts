import type { ScenarioButton, Story } from "@/lib/ui/trace-viewer/scenario-figure";
import { figureActions, figureClients } from "../figure";

export const buttons: readonly ScenarioButton[] = [
  {
    id: "cut",
    label: { en: "Cut off from ZooKeeper", zh: "与 ZooKeeper 断开" },
    for: figureClients,
  },
  { id: "reconnect", label: { en: "Reconnect", zh: "恢复连接" } },
  { id: "fence", label: { en: "Fence on or off", zh: "开关 fence" } },
];

/** Where a reader may begin. What the texts promise is tested in labs/zk-recipes/figure.test.ts. */
export const stories: readonly [Story, ...Story[]] = [
  {
    id: "open",
    actions: figureActions.open,
    title: { en: "Without a fence", zh: "没有 fence" },
    steps: [
      {
        at: 3_500,
        text: {
          en: "Client a holds the lock, and writes every second. Client b waits.",
          zh: "客户端 a 持有锁，每秒写入一次；客户端 b 在等待。",
        },
      },
      {
        at: 8_600,
        text: {
          en: "Client a is cut off from ZooKeeper, but not from the storage. It keeps writing.",
          zh: "a 与 ZooKeeper 断开，但仍能访问存储，所以继续写入。",
        },
      },
      {
        at: 12_200,
        text: {
          en: "Its session expires, and b gets the lock.",
          zh: "a 的会话过期，b 得到了锁。",
        },
      },
      {
        at: 14_800,
        isOpening: true,
        text: {
          en: "Client a does not know that. Now both write, and the storage accepts both.",
          zh: "a 对此一无所知。现在两者都在写，存储照单全收。",
        },
      },
    ],
  },
  {
    id: "fenced",
    actions: figureActions.fenced,
    title: { en: "With a fence", zh: "有 fence" },
    steps: [
      {
        at: 8_600,
        text: {
          en: "Client a holds the lock, and is cut off from ZooKeeper. This time the storage checks tokens.",
          zh: "客户端 a 持有锁，随后与 ZooKeeper 断开。这一次，存储会检查 token。",
        },
      },
      {
        at: 12_200,
        text: {
          en: "Its session expires. Client b gets the lock with a higher token, and shows it to the storage.",
          zh: "a 的会话过期。b 得到锁和一个更大的 token，并把它出示给存储。",
        },
      },
      {
        at: 12_710,
        isOpening: true,
        text: {
          en: "Client a writes with its old token, and the storage rejects the write.",
          zh: "a 带着旧 token 写入，被存储拒绝。",
        },
      },
      {
        at: 15_300,
        text: {
          en: "So a learns that it has lost the lock. Only b writes from here on.",
          zh: "a 这才知道自己失去了锁。此后只有 b 在写。",
        },
      },
    ],
  },
  {
    id: "paused",
    actions: figureActions.paused,
    title: { en: "A pause", zh: "停顿" },
    steps: [
      {
        at: 4_500,
        text: {
          en: "The network is fine, but client a pauses for 15 s, as in a long garbage collection.",
          zh: "网络正常，但客户端 a 停顿了 15 s，例如因为垃圾回收。",
        },
      },
      {
        at: 13_300,
        text: {
          en: "Its session expires. Client b gets the lock, and starts to write.",
          zh: "a 的会话过期。b 得到锁，开始写入。",
        },
      },
      {
        at: 19_520,
        isOpening: true,
        text: {
          en: "Client a resumes, and writes once more. There is no fence, so the storage accepts it.",
          zh: "a 恢复之后又写了一次。没有 fence，存储接受了这次写入。",
        },
      },
      {
        at: 20_600,
        text: {
          en: "Only afterward does it learn that its session has expired.",
          zh: "写完之后，它才得知会话已经过期。",
        },
      },
    ],
  },
];
