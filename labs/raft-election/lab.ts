import { defineLab } from "@/lib/contract/lab";
import { experiment } from "./experiment";

export default defineLab({
  id: "raft-election",
  title: { en: "Elect a Raft leader", zh: "实现 Raft 选主" },
  summary: {
    en: "Build Raft's leader election: terms, votes that survive a crash, random timeouts, and a leader that steps down when it has been replaced.",
    zh: "Raft 的前一半：选出 Leader。你要实现任期、崩溃也不会丢的选票、随机的超时，以及 Leader 被取代后的退位。",
  },
  built: {
    en: "Your servers elect a leader, and never two in one term, whatever the network does. In the next lab, that leader replicates a log.",
    zh: "无论网络出什么故障，你的服务器都能选出 Leader，而且同一任期里绝不会有两个。Leader 当选之后做什么，是下一个实验的内容：复制日志。",
  },
  stages: {
    ballot: 19,
    persistence: 7,
    vote: 7,
    timeout: 22,
    campaign: 25,
    heartbeat: 21,
    follow: 13,
    lead: 6,
    cluster: 10,
  },
  splitFrom: {
    ballot: "vote",
    persistence: "vote",
    timeout: "campaign",
    heartbeat: "lead",
    follow: "lead",
  },
  formerOrder: ["vote", "campaign", "lead", "cluster"],
  experiment,
  points: 30,
  files: [
    { path: "raft.ts", stage: "ballot", lastStage: "lead" },
    { path: "handlers.ts", stage: "ballot", lastStage: "follow" },
    { path: "hard_state.ts", stage: "persistence" },
    { path: "up_to_date.ts", stage: "vote" },
    { path: "election_timer.ts", stage: "timeout" },
    { path: "votes.ts", stage: "campaign" },
    { path: "log.ts", readonly: true },
  ],
  notNeededBy: { "hard_state.ts": ["follow"] },
  buildsOn: [],
  public: ["behaviours/"],
  startsAt: "vote.granted",
  referenceFuel: 650,
  limits: { fuel: 7870 },
});
