import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "operator",
  title: { en: "Build an operator", zh: "实现一个 Operator" },
  summary: {
    en: "Write an operator for etcd. It adds and removes members safely, recovers from lost disks, upgrades without an outage, and takes a backup before the cluster is deleted. It must keep working even if it is killed at any moment.",
    zh: "实现一个管理 etcd 的 Operator：安全地增减成员，从磁盘丢失中恢复，不停服升级，并在删除集群前备份数据。即使随时被杀掉，它也要能继续工作。",
  },
  built: {
    en: "You have built an operator that loses no data, even if it is killed between any two steps. etcd-operator and other database operators use the same loop: observe the state, take one step, and observe again.",
    zh: "你实现的 Operator 在任意两步之间被杀掉都不会丢数据。etcd-operator 和其他数据库的 Operator 用的也是这个思路：观察状态，执行一步，再观察。",
  },
  stages: {
    owned: 13,
    first: 15,
    grow: 28,
    shrink: 25,
    status: 30,
    lost: 40,
    upgrade: 27,
    delete: 31,
    faults: 16,
  },
  points: 20,
  // A student may put helpers into any of three files, so those only run together.
  files: [
    { path: "operator.ts", lastStage: "faults" },
    { path: "owned.ts", stage: "owned" },
    { path: "members.ts", stage: "first", lastStage: "faults" },
    { path: "status.ts", stage: "status", lastStage: "faults" },
    { path: "cluster.ts", readonly: true },
    { path: "manifests.ts", readonly: true },
  ],
  buildsOn: [],
  public: ["behaviours/"],
  startsAt: "owned.service",
  referenceFuel: 830,
  limits: { fuel: 22730 },
});
