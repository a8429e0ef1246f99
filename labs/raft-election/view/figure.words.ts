import { figureActions } from "../figure";
import type { Story } from "@/lib/ui/trace-viewer/scenario-figure";

/** Where a reader may begin. What the texts promise is tested in labs/raft-election/figure.test.ts. */
export const stories: readonly [Story, ...Story[]] = [
  {
    id: "first",
    actions: figureActions.first,
    title: { en: "The first election", zh: "第一次选举" },
    steps: [
      {
        at: 1_100,
        text: {
          en: "Five followers have no leader. Each waits for its own random timeout.",
          zh: "五个 Follower 还没有 Leader，各自等待一段随机的时间。",
        },
      },
      {
        at: 1_186,
        text: {
          en: "n2 times out first. It starts term 1, votes for itself, and asks the others for their votes.",
          zh: "n2 最先超时。它进入任期 1，投自己一票，再向其他服务器拉票。",
        },
      },
      {
        at: 1_214,
        isOpening: true,
        text: {
          en: "The others have not voted in term 1 yet, so each votes for n2.",
          zh: "其他服务器在任期 1 还没投过票，于是都投给 n2。",
        },
      },
      {
        at: 1_221,
        text: {
          en: "Three votes out of five are a majority, so n2 becomes the leader.",
          zh: "五票中得到三票就是多数，n2 当选 Leader。",
        },
      },
      {
        at: 1_260,
        text: {
          en: "Its heartbeats reset the others' timers, so no new election starts.",
          zh: "它的心跳不断重置其他服务器的定时器，不会再有人发起选举。",
        },
      },
    ],
  },
  {
    id: "split",
    actions: figureActions.split,
    title: { en: "A split vote", zh: "选票被瓜分" },
    steps: [
      {
        at: 1_374,
        isOpening: true,
        text: {
          en: "Four servers time out within 20 ms, before they hear from each other. Each votes for itself.",
          zh: "四台服务器在 20 ms 之内先后超时，还没收到彼此的请求，就都投了自己。",
        },
      },
      {
        at: 1_420,
        text: {
          en: "No candidate gets three votes, so term 1 has no leader.",
          zh: "没有哪个 Candidate 得到三票，任期 1 没有 Leader。",
        },
      },
      {
        at: 2_525,
        text: {
          en: "The new timeouts are random too. This time n1 is well ahead, and starts term 2 alone.",
          zh: "新的超时时间同样是随机的。这一次 n1 领先很多，独自发起任期 2 的选举。",
        },
      },
      {
        at: 2_590,
        text: {
          en: "The others vote for n1, and it becomes the leader.",
          zh: "其他服务器都投给 n1，它当选 Leader。",
        },
      },
    ],
  },
  {
    id: "crash",
    actions: figureActions.crash,
    title: { en: "The leader crashes", zh: "Leader 崩溃" },
    steps: [
      {
        at: 2_500,
        text: {
          en: "The leader, n2, crashes. Its heartbeats stop.",
          zh: "Leader n2 崩溃，心跳停止。",
        },
      },
      {
        at: 3_640,
        isOpening: true,
        text: {
          en: "n1 is the first to time out, and starts term 2.",
          zh: "n1 最先超时，发起任期 2 的选举。",
        },
      },
      {
        at: 3_720,
        text: {
          en: "Four servers are still enough for a majority, and n1 is elected.",
          zh: "剩下的四台仍能凑出多数派，n1 当选。",
        },
      },
      {
        at: 6_000,
        text: {
          en: "n2 restarts as a follower, and reads its term and vote from disk.",
          zh: "n2 以 Follower 的身份重启，从磁盘读回任期和选票。",
        },
      },
      {
        at: 6_021,
        text: {
          en: "A heartbeat from term 2 arrives, and n2 follows the new leader.",
          zh: "任期 2 的心跳到达，n2 跟随新的 Leader。",
        },
      },
    ],
  },
  {
    id: "partition",
    actions: figureActions.partition,
    title: { en: "Two leaders, and why that is safe", zh: "两个 Leader，为什么仍然安全" },
    steps: [
      {
        at: 2_500,
        text: {
          en: "The leader, n2, is cut off together with n1.",
          zh: "Leader n2 和 n1 一起被隔离。",
        },
      },
      {
        at: 3_675,
        text: {
          en: "The other three hear no heartbeats. n4 times out, and starts term 2.",
          zh: "另外三台收不到心跳。n4 超时，发起任期 2 的选举。",
        },
      },
      {
        at: 3_760,
        isOpening: true,
        text: {
          en: "They elect n4. n2 still leads in term 1, but it cannot reach a majority.",
          zh: "它们选出了 n4。n2 仍是任期 1 的 Leader，却联系不上多数派。",
        },
      },
      {
        at: 7_060,
        text: {
          en: "The partition heals. One message from term 2 makes n2 step down.",
          zh: "分区恢复。n2 一收到任期 2 的消息就退位。",
        },
      },
    ],
  },
  {
    id: "rejoin",
    actions: figureActions.rejoin,
    title: { en: "A server comes back", zh: "恢复连接的服务器" },
    steps: [
      {
        at: 2_500,
        text: {
          en: "The follower n1 is cut off alone.",
          zh: "Follower n1 单独被隔离。",
        },
      },
      {
        at: 6_700,
        isOpening: true,
        text: {
          en: "It starts one election after another. It cannot win, but its term rises to 4.",
          zh: "它一遍遍地发起选举，虽然赢不了，任期却涨到了 4。",
        },
      },
      {
        at: 8_060,
        text: {
          en: "n1 reconnects, and its higher term makes the healthy leader step down.",
          zh: "n1 恢复连接。它的任期更大，正常工作的 Leader 只好退位。",
        },
      },
      {
        at: 8_600,
        text: {
          en: "The cluster needs a new election. Raft's PreVote extension prevents this disruption.",
          zh: "集群不得不重新选举。Raft 的 PreVote 扩展就是用来防止这种干扰的。",
        },
      },
    ],
  },
];
