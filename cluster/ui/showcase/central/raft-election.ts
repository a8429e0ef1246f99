import type { Showcase } from "../showcase";

/** A member with an outdated log stands for election when the leader fails. */
const staleCandidate = [
  "fault cut etcd-3",
  "sleep 15",
  "kubectl create configmap receipt",
  "etcdctl endpoint status",
  "fault stop etcd-leader",
  "fault heal etcd-3",
  "sleep 10",
  "etcdctl endpoint status",
  "kubectl get configmap receipt",
];

export const raftElection: Showcase = {
  role: {
    en: "The cluster's three etcd members elect their leader with your code. While they have no leader, nothing can be written to the cluster.",
    zh: "集群里的三个 etcd 成员用你的代码选主。没有 Leader 的时候，集群无法写入任何东西。",
  },
  demonstrations: [
    {
      file: "hard_state.ts",
      commands: [
        "fault stop etcd-leader",
        "sleep 8",
        "etcdctl endpoint status",
        "fault kill etcd",
        "sleep 10",
        "etcdctl endpoint status",
      ],
      outcome: {
        en: "The leader is stopped, and the other two members elect a new one. Then both crash. Your store gives them back their term and their vote, so the next leader has a later term.",
        zh: "Leader 被停掉，另外两个成员选出了新的 Leader，随后双双崩溃。你的存储恢复了它们的任期和投票，所以下一任 Leader 的任期更大。",
      },
    },
    {
      file: "up_to_date.ts",
      commands: staleCandidate,
      outcome: {
        en: "`etcd-3` misses a write while it is cut off, and comes back with the highest term. Your code finds its log out of date, so `etcd-2` doesn't vote for it. `etcd-2` has the write and becomes the leader, and the ConfigMap survives.",
        zh: "`etcd-3` 在断网期间错过了一次写入，回来时任期却最高。你的代码判定它的日志落后，所以 `etcd-2` 不给它投票。拥有这次写入的 `etcd-2` 当选，ConfigMap 保住了。",
      },
    },
    {
      file: "election_timer.ts",
      commands: ["fault stop etcd-leader", "sleep 8", "etcdctl endpoint status"],
      outcome: {
        en: "The leader is stopped, so its heartbeats end. Your timers have drawn different timeouts. The member whose timer runs out first starts an election, and there is a new leader.",
        zh: "Leader 被停掉，心跳也就断了。你的计时器抽到的超时各不相同，先到期的成员发起选举，集群有了新的 Leader。",
      },
    },
    {
      file: "votes.ts",
      commands: staleCandidate,
      outcome: {
        en: "`etcd-3` misses a write, so its requests for votes are refused, and your tally never lets it win. `etcd-2` gets two votes out of three, and leads with the ConfigMap intact.",
        zh: "`etcd-3` 错过了一次写入，拉票时被拒绝，你的计票代码始终没有判它当选。`etcd-2` 拿到三票中的两票，当上了 Leader，ConfigMap 也还在。",
      },
    },
    {
      file: "handlers.ts",
      commands: [
        "etcdctl endpoint status",
        "fault stop etcd-leader",
        "sleep 30",
        "etcdctl endpoint status",
      ],
      outcome: {
        en: "The leader is stopped. In the second table, another member leads in a later term.",
        zh: "Leader 被停掉了。在第二张表里，另一个成员在新的任期里当上了 Leader。",
      },
    },
    {
      file: "raft.ts",
      commands: ["fault cut etcd-1", "sleep 8", "fault heal", "sleep 3", "etcdctl endpoint status"],
      outcome: {
        en: "The leader `etcd-1` is cut off, and the other two members elect a new one. When `etcd-1` hears of the later term, your code makes it step down, so only one leader is left.",
        zh: "Leader `etcd-1` 被隔离，另外两个成员选出了新的 Leader。`etcd-1` 得知更大的任期之后，你的代码让它退位，集群里只剩一个 Leader。",
      },
    },
  ],
};
