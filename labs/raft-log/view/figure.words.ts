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
    startAt: 1990,
    title: { en: "Replicate", zh: "复制" },
    text: {
      en: "n2 is the leader in term 1. At 2000 ms a client writes to it. n2 replicates the entry, and a majority acknowledges it. The entry's border turns solid (committed), first on n2 and then on the others. Two more writes follow at 2200 and 2230 ms, and the second does not wait for the first.",
      zh: "n2 是任期 1 的 Leader。2000 ms 时客户端写入，n2 复制条目并得到多数派确认，条目的边框随之变成实线（已提交）：先是 n2，然后是其他服务器。2200 ms 和 2230 ms 又有两次写入，后一次不必等前一次。",
    },
  },
  {
    id: "repair",
    actions: figureActions.repair,
    startAt: 2490,
    title: { en: "Partition and repair", zh: "网络分区与修复" },
    text: {
      en: "At 2500 ms, n1 and the leader n2 are partitioned from the rest. n2 accepts three more writes, but they stay dashed (uncommitted), because two out of five is not a majority. The others elect n5 in term 3. At 6000 ms the partition heals: watch what happens to the dashed entries.",
      zh: "2500 ms 时，Leader n2 和 n1 被隔离。n2 又接受了三次写入，这些条目始终是虚线（未提交）：五台中的两台不是多数派。其余三台在任期 3 选出 n5。6000 ms 网络恢复：看虚线的条目怎样消失。",
    },
  },
  {
    id: "figure-8",
    actions: figureActions.figureEight,
    startAt: figureEightMoments.begin,
    title: { en: "Figure 8", zh: "图 8" },
    text: {
      en: `All servers start with one entry from term 1. n1's entry from term 2 only reaches n2, and n5's from term 3 reaches no other server. In term 4 n1 leads again and copies the entry from term 2 to n3. At ${figureEightMoments.counted} ms three of the five servers have that entry, but it stays dashed (uncommitted). Play to the end to see why.`,
      zh: `五台服务器起初都只有一条任期 1 的条目。n1 任期 2 的条目只到了 n2；n5 任期 3 的条目没有复制到任何服务器。任期 4，n1 再次当选，把任期 2 的条目复制到 n3：${figureEightMoments.counted} ms 时，五台里已有三台存有该条目，但它仍是虚线（未提交），看到最后就知道原因。`,
    },
  },
  {
    id: "snapshot",
    actions: figureActions.snapshot,
    startAt: 1890,
    title: { en: "Catch up by snapshot", zh: "用快照追赶" },
    text: {
      en: "Here each server takes a snapshot every 6 entries and keeps the last two entries in its log. n5 crashes at 1900 ms and comes back nine writes later. The entries it needs are gone from every log, so it gets the snapshot first, then the remaining entries.",
      zh: "每台服务器每 6 个条目生成一次快照，日志里只保留其中最后两个。n5 在 1900 ms 崩溃，九次写入之后才回来：它缺少的条目，所有日志里都已经没有了，于是先收到快照，再收到其余的条目。",
    },
  },
];
