import type { Experiment } from "@/lib/contract/lab";

export const experiment: Experiment = {
  stage: "persistence",
  change: {
    en: "Your `HardStateStore` calls `sync()` after it writes the term and the vote. Delete that call, and keep the write.",
    zh: "你的 `HardStateStore` 写入任期和选票后会调用 `sync()`。删掉这个调用，写入保留。",
  },
  question: {
    en: "A server votes, crashes, and restarts during the same election. What can it do now?",
    zh: "一台服务器投完票就崩溃了，又在同一场选举中重启。它现在可能做什么？",
  },
  options: [
    { en: "Nothing wrong, because the vote was written.", zh: "不会出错，选票已经写入了。" },
    {
      en: "Vote for a second candidate in the same term.",
      zh: "在同一个任期里再投给另一个 Candidate。",
    },
    { en: "It can't start, because its disk is damaged.", zh: "磁盘数据损坏，无法启动。" },
  ],
  answer: 1,
  explanation: {
    en: "A write that was not synced is lost in a crash, so the server comes back without its vote. Two candidates can then both count it toward a majority.",
    zh: "没有 sync 的写入会在崩溃时丢失，服务器重启后不记得自己投过票。于是两个 Candidate 可能都把它算进自己的多数派。",
  },
  tests: ["cluster.schedules", "vote.sync-first"],
};
