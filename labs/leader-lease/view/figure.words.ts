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
    startAt: 9_000,
    title: { en: "The leader crashes", zh: "Leader 崩溃" },
    text: {
      en: "cm-1 is the leader, and crashes at 10 s. The other two wait until they have seen no renewal for 15 s. One of their clocks is an hour ahead and the other is half an hour behind, which makes no difference. At 26 s cm-3 takes over.",
      zh: "cm-1 是 Leader，10 s 时崩溃。另外两个候选者要连续 15 s 看不到续约才会接管。它们的时钟一个快一小时，一个慢半小时，但没有影响。26 s 时，cm-3 接管。",
    },
  },
  {
    id: "cut",
    actions: figureActions.cut,
    startAt: 9_000,
    title: { en: "The leader is cut off", zh: "Leader 断网" },
    text: {
      en: "At 10 s cm-1 loses its network. It keeps working while it tries to renew for 10 s. Then it steps down, before the others have finished waiting.",
      zh: "10 s 时，cm-1 断网。它继续工作，并在 10 s 内不断尝试续约，然后退位。这时另外两个候选者还在等待。",
    },
  },
  {
    id: "fast",
    actions: figureActions.fast,
    startAt: 12_000,
    title: { en: "Clocks that run too fast", zh: "时钟太快" },
    text: {
      en: "The clocks of cm-2 and cm-3 run 1.5 times as fast, so their 15 s wait takes only 10 s. At 12.5 s cm-1 is cut off. cm-3 takes over at 23.3 s, a second before cm-1 stops.",
      zh: "cm-2 和 cm-3 的时钟以 1.5 倍速运行，所以它们的 15 s 其实只有 10 s。12.5 s 时 cm-1 断网。cm-3 在 23.3 s 接管，而 cm-1 还要 1 s 才停下。",
    },
  },
  {
    id: "frozen",
    actions: figureActions.frozen,
    startAt: 25_000,
    title: { en: "A frozen leader resumes", zh: "冻结的 Leader 醒来" },
    text: {
      en: "cm-1 freezes at 10 s, and cm-3 takes over at 26 s. At 32 s cm-1 resumes its work. It finds that it has lost the lease, but retries for 10 s before it stops. During that time there are two leaders.",
      zh: "cm-1 从 10 s 起冻结，cm-3 在 26 s 接管。32 s 时 cm-1 醒来，接着工作。它发现 Lease 已经丢了，却还要尝试 10 s 才停下。这期间有两个 Leader。",
    },
  },
  {
    id: "release",
    actions: figureActions.release,
    startAt: 9_000,
    title: { en: "A graceful shutdown", zh: "正常关闭" },
    text: {
      en: "At 10 s cm-1 is shut down. It stops its work and releases the lease. Two seconds later cm-3 is the leader.",
      zh: "10 s 时，cm-1 正常关闭：先结束工作，再释放 Lease。2 s 之后，cm-3 成为 Leader。",
    },
  },
];
