import type { ScenarioButton, Story } from "@/lib/ui/trace-viewer/scenario-figure";
import { figureActions } from "../figure";

/** What a reader can do to the cluster. */
export const buttons: readonly ScenarioButton[] = [
  { id: "pod", label: { en: "Kill the pod db-1", zh: "杀掉 Pod db-1" } },
  { id: "disk", label: { en: "Destroy db-1 and its disk", zh: "销毁 db-1 及其磁盘" } },
  { id: "more", label: { en: "Add a member", zh: "增加一个成员" } },
  { id: "fewer", label: { en: "Remove a member", zh: "减少一个成员" } },
  { id: "upgrade", label: { en: "Upgrade to 3.6.1", zh: "升级到 3.6.1" } },
  { id: "delete", label: { en: "Delete the cluster", zh: "删除集群" } },
];

/** Where a reader may begin. What the texts promise is tested in labs/operator/figure.test.ts. */
export const stories: readonly [Story, ...Story[]] = [
  {
    id: "start",
    actions: figureActions.start,
    title: { en: "Three members", zh: "三个成员" },
    text: {
      en: "A user creates an EtcdCluster with size 3, and the operator starts the members one by one. It registers each new member with etcd, then creates its disk and pod. Once the member has caught up, the operator promotes it to a voting member.",
      zh: "用户创建了 size 为 3 的 EtcdCluster。Operator 逐个启动成员：先向 etcd 注册，再创建磁盘和 Pod，等它追上数据，才给它投票权。",
    },
  },
  {
    id: "killed",
    actions: figureActions.killed,
    startAt: 290,
    title: { en: "The operator is killed", zh: "Operator 被杀掉" },
    text: {
      en: "The operator registers db-1 with etcd, and is killed before it can create the pod. After restarting, it finds db-1 in etcd's member list, sees that the disk and pod are missing, and creates them.",
      zh: "Operator 刚向 etcd 注册了 db-1，还没创建 Pod 就被杀掉了。重启之后，它在 etcd 的列表里看到 db-1，发现缺少磁盘和 Pod，于是把它们补上。",
    },
  },
  {
    id: "disk",
    actions: figureActions.disk,
    startAt: 990,
    title: { en: "A disk is lost", zh: "磁盘丢失" },
    text: {
      en: "db-1's machine is destroyed, along with its disk. The operator removes the member from etcd, and only then adds a new one with the same name. Two members stay up throughout, so clients are not affected.",
      zh: "db-1 所在的机器连同磁盘一起损毁。Operator 先把这个成员从 etcd 中移除，再加入一个同名的新成员。其间始终有两个成员在线，客户端毫无察觉。",
    },
  },
  {
    id: "upgrade",
    actions: figureActions.upgrade,
    startAt: 990,
    title: { en: "An upgrade", zh: "升级" },
    text: {
      en: "The version in the spec changes to 3.6.1. The operator deletes one pod at a time and recreates it on the same disk. It waits until all members are healthy before moving on, and upgrades the leader last.",
      zh: "spec 里的版本改为 3.6.1。Operator 一次删除一个 Pod，再用同一块磁盘重新创建。所有成员都健康了，才轮到下一个，Leader 排在最后。",
    },
  },
  {
    id: "delete",
    actions: figureActions.delete,
    startAt: 990,
    title: { en: "Deletion", zh: "删除" },
    text: {
      en: "The cluster is deleted, but its finalizer blocks the deletion until the data is backed up. Then the operator removes the finalizer, the cluster disappears, and the garbage collector deletes the objects it owned.",
      zh: "集群被删除，但 finalizer 会拦住它，直到数据备份完成。随后 Operator 移除 finalizer，集群消失，垃圾回收器删除它拥有的对象。",
    },
  },
];
