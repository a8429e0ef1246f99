import { figureActions } from "../figure";
import type { Story } from "@/lib/ui/trace-viewer/scenario-figure";

/** Where a reader may begin. What the texts promise is tested in labs/raft-election/figure.test.ts. */
export const stories: readonly [Story, ...Story[]] = [
  {
    id: "first",
    actions: figureActions.first,
    startAt: 1100,
    title: { en: "The first election", zh: "第一次选举" },
    text: {
      en: "Five new servers start as followers, with no leader. Watch the timers: n2's fires first, at 1180 ms. It needs three votes, including its own.",
      zh: "五台新启动的服务器都是 Follower，却没有 Leader 可跟随。注意定时器：n2 的最先到期（1180 ms）。它需要三票，包括自己的一票。",
    },
  },
  {
    id: "split",
    actions: figureActions.split,
    startAt: 1340,
    title: { en: "A split vote", zh: "选票被瓜分" },
    text: {
      en: "Four of the five servers time out within 20 ms, before they hear from each other. Each has voted for itself, so nobody wins term 1. What is different in term 2?",
      zh: "五台服务器中有四台在 20 ms 之内先后超时，还没收到彼此的请求，就都投了自己。任期 1 没有人当选；任期 2 为什么就不同了？",
    },
  },
  {
    id: "crash",
    actions: figureActions.crash,
    startAt: 2450,
    title: { en: "The leader crashes", zh: "Leader 崩溃" },
    text: {
      en: "The leader n2 crashes at 2500 ms. Without its heartbeats, the other servers' timers expire. At 6000 ms n2 restarts, reads its term and vote from disk, and follows the new leader.",
      zh: "Leader n2 在 2500 ms 崩溃。心跳停止，其他服务器的定时器陆续到期。6000 ms 时 n2 重启，从磁盘读回任期和选票，跟随新的 Leader。",
    },
  },
  {
    id: "partition",
    actions: figureActions.partition,
    startAt: 2450,
    title: { en: "Two leaders, and why that is safe", zh: "两个 Leader，为什么仍然安全" },
    text: {
      en: "At 2500 ms n1 and n2 (the leader) are cut off from the rest. n2 still leads its minority, while the majority elects n4 in term 2. At 7000 ms the partition heals, and one message from term 2 makes n2 step down.",
      zh: "2500 ms 时，n1 和 Leader n2 被隔离。n2 仍在少数派里当 Leader，n4 则由多数派在任期 2 选出。7000 ms 分区恢复，n2 一收到任期 2 的消息就退位。",
    },
  },
  {
    id: "rejoin",
    actions: figureActions.rejoin,
    startAt: 2450,
    title: { en: "A server comes back", zh: "恢复连接的服务器" },
    text: {
      en: "At 2500 ms the follower n1 is cut off, and starts one election after another. At 8000 ms it reconnects, now in term 4, and the healthy leader has to step down. Raft's PreVote extension prevents this.",
      zh: "2500 ms 时，Follower n1 单独被隔离，一遍遍地发起选举。8000 ms 它带着任期 4 回来：正常工作的 Leader 只好退位。PreVote 就是用来防止这种情况的。",
    },
  },
];
