import type { ScenarioButton, Story } from "@/lib/ui/trace-viewer/scenario-figure";
import { figureActions, figureProcesses } from "../figure";

/** What a reader can do besides crashing, freezing and cutting off. */
export const buttons: readonly ScenarioButton[] = [
  { id: "stop", label: { en: "Shut down gracefully", zh: "正常关闭" }, for: figureProcesses },
  { id: "fast", label: { en: "Speed up the clock", zh: "让时钟变快" }, for: figureProcesses },
];

/** Where a reader may begin. What the texts promise is tested in labs/leader-lease/figure.test.ts. */
export const stories: readonly [Story, ...Story[]] = [
  {
    id: "crash",
    actions: figureActions.crash,
    title: { en: "The leader crashes", zh: "Leader 崩溃" },
    steps: [
      {
        at: 9_000,
        text: {
          en: "cm-1 leads, and keeps renewing the lease. The other clocks are off by up to an hour, which does not matter.",
          zh: "cm-1 是 Leader，不断续约。另外两个候选者的时钟最多差了一小时，但这没有影响。",
        },
      },
      {
        at: 10_000,
        text: {
          en: "cm-1 crashes, and the renewals stop.",
          zh: "cm-1 崩溃，续约停止。",
        },
      },
      {
        at: 20_000,
        isOpening: true,
        text: {
          en: "Nobody leads. Each of the others waits until it has seen no renewal for 15 s.",
          zh: "此时没有 Leader。另外两个候选者各自计时，要连续 15 s 看不到续约才会接管。",
        },
      },
      {
        at: 26_100,
        text: {
          en: "cm-3 is the first to find the lease expired, and takes over.",
          zh: "cm-3 最先发现 Lease 过期，接管了工作。",
        },
      },
    ],
  },
  {
    id: "cut",
    actions: figureActions.cut,
    title: { en: "The leader is cut off", zh: "Leader 断网" },
    steps: [
      {
        at: 10_000,
        text: {
          en: "The leader, cm-1, loses its network. It keeps working while it tries to renew.",
          zh: "Leader cm-1 断网。它一边继续工作，一边尝试续约。",
        },
      },
      {
        at: 20_300,
        isOpening: true,
        text: {
          en: "After 10 s without a renewal, it steps down. The others are still waiting.",
          zh: "连续 10 s 续约不成，它主动退位。另外两个候选者还在等待。",
        },
      },
      {
        at: 26_100,
        text: {
          en: "Their 15 s are over, and cm-3 takes over. There were never two leaders.",
          zh: "15 s 等满，cm-3 接管。自始至终没有出现两个 Leader。",
        },
      },
    ],
  },
  {
    id: "fast",
    actions: figureActions.fast,
    title: { en: "Clocks that run too fast", zh: "时钟太快" },
    steps: [
      {
        at: 12_500,
        text: {
          en: "The leader, cm-1, is cut off. The clocks of cm-2 and cm-3 run 1.5 times as fast.",
          zh: "Leader cm-1 断网，而 cm-2 和 cm-3 的时钟正以 1.5 倍速运行。",
        },
      },
      {
        at: 23_400,
        isOpening: true,
        text: {
          en: "Their 15 s wait takes only 10 s. cm-3 takes over while cm-1 still works: there are two leaders.",
          zh: "它们的 15 s 其实只有 10 s。cm-3 接管时 cm-1 还在工作，出现了两个 Leader。",
        },
      },
      {
        at: 24_400,
        text: {
          en: "cm-1 steps down, a second too late.",
          zh: "cm-1 退位，但已经晚了一秒。",
        },
      },
    ],
  },
  {
    id: "frozen",
    actions: figureActions.frozen,
    title: { en: "A frozen leader resumes", zh: "冻结的 Leader 醒来" },
    steps: [
      {
        at: 10_000,
        text: {
          en: "The leader, cm-1, freezes in the middle of its work.",
          zh: "Leader cm-1 在工作途中被冻结。",
        },
      },
      {
        at: 26_100,
        text: {
          en: "Its lease expires, and cm-3 takes over.",
          zh: "它的 Lease 过期，cm-3 接管。",
        },
      },
      {
        at: 33_000,
        isOpening: true,
        text: {
          en: "cm-1 wakes up and continues its work. There are two leaders.",
          zh: "cm-1 醒来，接着工作。此时有两个 Leader。",
        },
      },
      {
        at: 42_000,
        text: {
          en: "cm-1 stops only after it has tried to renew for 10 s.",
          zh: "cm-1 尝试续约 10 s 之后才停下。",
        },
      },
    ],
  },
  {
    id: "release",
    actions: figureActions.release,
    title: { en: "A graceful shutdown", zh: "正常关闭" },
    steps: [
      {
        at: 9_000,
        text: {
          en: "cm-1 is the leader, and is about to be shut down.",
          zh: "cm-1 是 Leader，即将正常关闭。",
        },
      },
      {
        at: 10_100,
        text: {
          en: "It stops its work, and then releases the lease.",
          zh: "它先结束工作，再释放 Lease。",
        },
      },
      {
        at: 12_200,
        isOpening: true,
        text: {
          en: "cm-3 takes over two seconds later. Nobody had to wait for the lease to expire.",
          zh: "两秒后 cm-3 就接管了，不必等 Lease 过期。",
        },
      },
    ],
  },
];
