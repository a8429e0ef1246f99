import { mistakes } from "@/cluster/live/mistakes";
import type { Showcase } from "../showcase";

/** A member misses a write, and has to catch up. */
const missedWrite = [
  "fault stop etcd-3",
  "kubectl create configmap receipt",
  "sleep 5",
  "fault heal",
  "sleep 3",
  "etcdctl endpoint status",
];

export const raftLog: Showcase = {
  role: {
    en: "Every write to the cluster becomes an entry in your log. etcd acknowledges it only after your code has stored it on two of the three members.",
    zh: "对集群的每次写入都会成为你的日志里的一个条目。你的代码在三个成员中的两个上存好它之后，etcd 才会确认这次写入。",
  },
  demonstrations: [
    {
      file: "follower.ts",
      commands: mistakes["raft-log"]!.demo,
      outcome: {
        en: "Right after the write, the leader is stopped and the other members crash and restart. The ConfigMap is still there.",
        zh: "写入刚完成，Leader 就被停掉，其余成员也崩溃重启。ConfigMap 依然还在。",
      },
    },
    {
      file: "commit.ts",
      commands: [
        "fault stop etcd-3",
        "kubectl create configmap receipt",
        "kubectl get configmap receipt",
      ],
      outcome: {
        en: "`etcd-3` is stopped. The leader's own copy of the write isn't enough, but your code commits it once `etcd-2` has it too. Only then does kubectl say that it was created.",
        zh: "`etcd-3` 被停掉了。只有 Leader 自己的副本还不够，等 `etcd-2` 也有了这次写入，你的代码才提交它。直到这时，kubectl 才显示创建成功。",
      },
    },
    {
      file: "progress.ts",
      commands: missedWrite,
      outcome: {
        en: "`etcd-3` misses some entries while it is stopped, and rejects the leader's next message. The leader moves its `nextIndex` back, and your code records its acknowledgments as it catches up.",
        zh: "`etcd-3` 停机期间错过了一些条目，于是拒绝了 Leader 的下一条消息。Leader 把它的 `nextIndex` 往回退；它追赶其他成员时发来的确认，由你的代码记录。",
      },
    },
    {
      file: "leader.ts",
      commands: missedWrite,
      outcome: {
        en: "Your code adds a write to the leader's log, but `etcd-3` is stopped. When it is back, the leader sends the lost entries again, and it catches up with the others.",
        zh: "你的代码把一次写入加进了 Leader 的日志，但 `etcd-3` 已经停机。它恢复之后，Leader 重发了丢失的条目，它随即追上了其他成员。",
      },
    },
    {
      file: "apply.ts",
      commands: [
        "fault stop etcd-3",
        "kubectl create configmap first",
        "kubectl create configmap second",
        "sleep 5",
        "fault heal",
        "sleep 3",
        "kubectl get configmaps",
      ],
      outcome: {
        en: "Two writes are committed while `etcd-3` is stopped. Your code executes them in the same order on every member, also on `etcd-3` when it is back.",
        zh: "`etcd-3` 停机期间提交了两次写入。你的代码在每个成员上都按同样的顺序执行它们，`etcd-3` 恢复之后也不例外。",
      },
    },
    {
      file: "snapshot.ts",
      commands: [
        "fault stop etcd-3",
        "kubectl create configmap receipt",
        "sleep 800",
        "fault heal",
        "sleep 3",
        "etcdctl endpoint status",
      ],
      outcome: {
        en: "While `etcd-3` is stopped, lease renewals fill the log. At 1,000 entries, your code takes a snapshot and drops the oldest ones. `etcd-3` needs those, so it catches up from the snapshot.",
        zh: "`etcd-3` 停机期间，续租的写入不断填进日志。满 1000 条时，你的代码做了快照，并丢弃最早的条目。`etcd-3` 恰好需要那些条目，所以它靠快照追了上来。",
      },
    },
  ],
};
