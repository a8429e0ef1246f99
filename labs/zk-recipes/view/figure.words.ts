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
    startAt: 3_500,
    title: { en: "Without a fence", zh: "没有 fence" },
    text: {
      en: 'Client "a" holds the lock and writes every second. At 4 s it is cut off from ZooKeeper, but not from the storage. At 12 s its session ends, and "b" gets the lock. Now both write.',
      zh: "客户端 a 持有锁，每秒写入一次。4 s 时它与 ZooKeeper 断开，但仍能访问存储。12 s 时它的会话结束，b 得到锁。从此两者都在写。",
    },
  },
  {
    id: "fenced",
    actions: figureActions.fenced,
    startAt: 3_500,
    title: { en: "With a fence", zh: "有 fence" },
    text: {
      en: 'The same partition, with a fence. Client "b" has a higher token, so after its first request the storage rejects client "a", which does not know that it has lost the lock.',
      zh: "故障相同，但启用了 fence。b 的 token 更大，所以存储收到 b 的第一个请求之后就会拒绝 a，尽管 a 还不知道自己已经失去了锁。",
    },
  },
  {
    id: "paused",
    actions: figureActions.paused,
    startAt: 4_000,
    title: { en: "A pause", zh: "停顿" },
    text: {
      en: 'The network is fine, but at 4.5 s client "a" pauses for 15 s, as in a long garbage collection. When it resumes, it writes once more before it learns that its session has expired. There is no fence.',
      zh: "网络正常，但 a 在 4.5 s 时停顿了 15 s，例如因为垃圾回收。它恢复之后又写了一次，然后才得知会话已经结束。这里没有 fence。",
    },
  },
];
