import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "leader-lease",
  title: { en: "Elect one of three controller managers", zh: "三个控制器管理器，只有一个在工作" },
  summary: {
    en: "Build client-go's leader election on a Lease object: a component runs several replicas, one is active, and another takes over when it fails. You also write the rules for how many etcd members can fail.",
    zh: "实现 client-go 基于 Lease 对象的选主：组件运行多个副本，只有一个工作，它出故障后由另一个接替。你还要算出 etcd 最多能容忍几个成员故障。",
  },
  built: {
    en: "You have built the leader election that kube-controller-manager, kube-scheduler and most operators use, and you know how long a failover takes.",
    zh: "你实现了 kube-controller-manager、kube-scheduler 和大多数 Operator 使用的选主，也知道了 Leader 出故障之后，集群会有多久没有 Leader。",
  },
  stages: { quorum: 10, lock: 12, acquire: 22, lead: 34, release: 28, cluster: 34, versions: 22 },
  points: 30,
  files: [
    { path: "etcd_members.ts", stage: "quorum" },
    { path: "lease_lock.ts", stage: "lock" },
    { path: "leader_elector.ts", stage: "acquire", lastStage: "cluster" },
    { path: "election_times.ts", stage: "cluster" },
    { path: "elected_work.ts", stage: "cluster" },
    { path: "lease_candidates.ts", stage: "versions" },
    { path: "config.ts", readonly: true },
    { path: "stop.ts", readonly: true, from: "informer/starter" },
    { path: "timeout.ts", readonly: true, from: "leader-lease/solution" },
    { path: "micro_time.ts", readonly: true, from: "leader-lease/solution" },
    { path: "timestamp.ts", readonly: true, from: "world/apiserver" },
    { path: "versions.ts", readonly: true },
  ],
  notNeededBy: {
    "etcd_members.ts": ["lock", "acquire", "lead", "release", "cluster", "versions"],
    "elected_work.ts": ["versions"],
  },
  buildsOn: [],
  public: ["behaviours/"],
  startsAt: "quorum.majority",
  referenceFuel: 347,
  limits: { fuel: 7970 },
});
