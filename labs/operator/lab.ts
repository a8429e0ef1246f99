import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "operator",
  title: { en: "Build an operator", zh: "实现一个 Operator" },
  summary: {
    en: "An operator that runs etcd: it starts and ends members in the right order, replaces lost disks, upgrades without an outage, and saves the data before the cluster is deleted. It may be killed at any moment.",
    zh: "一个管理 etcd 的 Operator：按正确的顺序增减成员，更换丢失的磁盘，不停服升级，删除集群之前先备份数据。它自己随时可能被杀掉。",
  },
  built: {
    en: "You have built an operator that can be killed between any two steps and loses no data. etcd-operator, and the operators of other databases, rest on the same ideas: look, take one step, look again.",
    zh: "你实现了一个在任意两步之间被杀掉都不会丢数据的 Operator。etcd-operator 和其他数据库的 Operator 都建立在同样的思路上：观察，走一步，再观察。",
  },
  stages: {
    owned: 8,
    first: 12,
    grow: 20,
    shrink: 12,
    status: 15,
    lost: 15,
    upgrade: 12,
    delete: 15,
    faults: 15,
  },
  points: 20,
  files: [
    { path: "operator.ts" },
    { path: "owned.ts", stage: "owned" },
    { path: "members.ts", stage: "first" },
    { path: "status.ts", stage: "status" },
    { path: "cluster.ts", readonly: true },
    { path: "manifests.ts", readonly: true },
  ],
  buildsOn: [],
  startsAt: "owned.service",
  referenceFuel: 1032,
  limits: { fuel: 22730 },
});
