import { figureActions, figureEightMoments, figureServers } from "../figure";
import type { ScenarioButton, Story } from "@/lib/ui/trace-viewer/scenario-figure";

export const buttons: readonly ScenarioButton[] = [
  { id: "write", label: { en: "Write to", zh: "写入" }, for: figureServers },
];

/** Where a reader may begin. What the texts promise is tested in labs/raft-log/figure.test.ts. */
export const stories: readonly [Story, ...Story[]] = [
  {
    id: "replicate",
    actions: figureActions.replicate,
    title: { en: "Replicate", zh: "复制" },
    steps: [
      {
        at: 2_012,
        text: {
          en: "A client writes to the leader, n2. The new entry is dashed, because it is not committed yet.",
          zh: "客户端向 Leader n2 写入。新条目还没有提交，所以画成虚线。",
        },
      },
      {
        at: 2_048,
        text: {
          en: "n2 sends the entry to the followers, and they append it to their logs.",
          zh: "n2 把条目发给各个 Follower，它们追加到自己的日志里。",
        },
      },
      {
        at: 2_064,
        isOpening: true,
        text: {
          en: "A majority has acknowledged the entry, so n2 commits it. Its border turns solid.",
          zh: "多数派确认之后，n2 提交这个条目，边框变成实线。",
        },
      },
      {
        at: 2_095,
        text: {
          en: "The followers learn of the commit from the leader's next message.",
          zh: "Follower 从 Leader 的下一条消息得知条目已提交。",
        },
      },
      {
        at: 2_276,
        text: {
          en: "Two more writes follow. The second is sent without waiting for the first to commit.",
          zh: "随后又有两次写入，后一次不必等前一次提交就发了出去。",
        },
      },
      {
        at: 2_330,
        text: {
          en: "Both are committed, and all five logs are the same.",
          zh: "两个条目都已提交，五份日志完全一致。",
        },
      },
    ],
  },
  {
    id: "repair",
    actions: figureActions.repair,
    title: { en: "Partition and repair", zh: "网络分区与修复" },
    steps: [
      {
        at: 2_500,
        text: {
          en: "The leader, n2, is cut off together with n1.",
          zh: "Leader n2 和 n1 一起被隔离。",
        },
      },
      {
        at: 2_880,
        text: {
          en: "n2 accepts three more writes. They stay uncommitted, because two out of five is not a majority.",
          zh: "n2 又接受了三次写入。五台中的两台不是多数派，所以这些条目无法提交。",
        },
      },
      {
        at: 5_320,
        isOpening: true,
        text: {
          en: "The other three elect n5 in term 3, and commit different entries at the same indexes.",
          zh: "另外三台在任期 3 选出 n5，并在相同的索引上提交了不同的条目。",
        },
      },
      {
        at: 6_062,
        text: {
          en: "The partition heals. n2 sees the higher term, and steps down.",
          zh: "分区恢复。n2 看到更大的任期，随即退位。",
        },
      },
      {
        at: 6_140,
        text: {
          en: "n5 overwrites the uncommitted entries. No client was ever told that they had succeeded.",
          zh: "n5 覆盖了那些未提交的条目。从来没有客户端被告知这些写入已经成功。",
        },
      },
    ],
  },
  {
    id: "figure-8",
    actions: figureActions.figureEight,
    title: { en: "Figure 8", zh: "图 8" },
    steps: [
      {
        at: 2_060,
        text: {
          en: "n1 leads in term 2. Its new entry reaches only n2.",
          zh: "n1 是任期 2 的 Leader，它的新条目只复制到了 n2。",
        },
      },
      {
        at: 4_050,
        text: {
          en: "n1 crashes, and n5 wins term 3. Its own entry reaches nobody.",
          zh: "n1 崩溃，n5 赢得任期 3。它的新条目没有复制到任何服务器。",
        },
      },
      {
        at: figureEightMoments.counted,
        isOpening: true,
        text: {
          en: "n1 leads again in term 4, and copies the entry from term 2 to n3. A majority has it, yet n1 does not commit it.",
          zh: "n1 在任期 4 再次当选，把任期 2 的条目复制到 n3。多数派都有了这个条目，n1 却不提交它。",
        },
      },
      {
        at: 8_040,
        text: {
          en: "n1 crashes again. n5 can still win, because its last entry has a higher term than the voters' entries.",
          zh: "n1 再次崩溃。n5 仍然能当选，因为它最后一个条目的任期比投票者的都大。",
        },
      },
      {
        at: 8_200,
        text: {
          en: "n5 overwrites the entry from term 2. Had n1 committed it, a committed write would now be lost.",
          zh: "n5 覆盖了任期 2 的条目。假如 n1 当初提交了它，已提交的写入就丢了。",
        },
      },
    ],
  },
  {
    id: "snapshot",
    actions: figureActions.snapshot,
    title: { en: "Catch up by snapshot", zh: "用快照追赶" },
    steps: [
      {
        at: 1_900,
        text: {
          en: "n5 crashes, and misses the next nine writes.",
          zh: "n5 崩溃，错过了接下来的九次写入。",
        },
      },
      {
        at: 2_710,
        text: {
          en: "At six entries, the others take a snapshot, and keep only the last two entries in their logs.",
          zh: "日志达到六个条目时，其他服务器生成快照，只在日志里保留最后两个。",
        },
      },
      {
        at: 4_048,
        isOpening: true,
        text: {
          en: "n5 is back, but the entries that it needs next are gone from every log.",
          zh: "n5 回来了，但它接下来需要的条目，所有日志里都已经没有了。",
        },
      },
      {
        at: 4_140,
        text: {
          en: "So the leader sends it the snapshot.",
          zh: "于是 Leader 把快照发给它。",
        },
      },
      {
        at: 4_185,
        text: {
          en: "The remaining entries follow, and n5 has caught up.",
          zh: "其余的条目随后送到，n5 追上了。",
        },
      },
    ],
  },
];
