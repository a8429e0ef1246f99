import { defineLab } from "@/lib/contract/lab";

const election = "raft-election/solution";

export default defineLab({
  id: "raft-log",
  title: { en: "Replicate a Raft log", zh: "实现 Raft 日志复制" },
  summary: {
    en: "Build the second half of Raft: log replication and repair, a commit rule that survives crashes, a key-value store on top of the log, and snapshots.",
    zh: "Raft 的后一半：让多台机器用起来就像一台。你要实现能自动修复的日志、不怕崩溃的提交规则、以日志为基础的键值存储，以及快照。",
  },
  built: {
    en: "Your replicated log lets three or five machines act as one. Every write to a Kubernetes cluster goes through a log like this before anyone can read it.",
    zh: "你实现的复制日志能让三台或五台机器像一台那样工作。对 Kubernetes 集群的每一次写入，都要先经过这样一份日志，才能被读到。",
  },
  stages: { follower: 39, progress: 22, leader: 63, apply: 20, snapshot: 25, sending: 25 },
  points: 40,
  files: [
    { path: "log.ts", stage: "follower" },
    { path: "follower.ts", stage: "follower" },
    { path: "progress.ts", stage: "progress" },
    { path: "commit.ts", stage: "progress" },
    { path: "leader.ts", stage: "leader" },
    { path: "kv.ts", stage: "apply", lastStage: "snapshot" },
    { path: "apply.ts", stage: "apply" },
    { path: "snapshot.ts", stage: "snapshot", lastStage: "sending" },
    { path: "server.ts", readonly: true, from: "raft-log/solution" },
    { path: "entries.ts", readonly: true },
    { path: "flow.ts", readonly: true },
    { path: "raft.ts", readonly: true, from: election },
    { path: "handlers.ts", readonly: true, from: election },
    { path: "votes.ts", readonly: true, from: election },
    { path: "up_to_date.ts", readonly: true, from: election },
    { path: "hard_state.ts", readonly: true, from: election },
    { path: "election_timer.ts", readonly: true, from: election },
  ],
  buildsOn: ["raft-election"],
  startsAt: "log.appends",
  referenceFuel: 769,
  limits: { fuel: 9870 },
});
