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
    steps: [
      {
        at: 82,
        text: {
          en: "A user asks for a cluster of three. The operator creates the first member's disk and pod.",
          zh: "用户要一个三成员的集群。Operator 先创建第一个成员的磁盘和 Pod。",
        },
      },
      {
        at: 298,
        text: {
          en: "db-0 is up. The operator registers db-1 with etcd before it creates anything for it.",
          zh: "db-0 已经运行。Operator 先向 etcd 注册 db-1，再为它创建资源。",
        },
      },
      {
        at: 518,
        text: {
          en: "db-1 starts as a learner, which copies the data but cannot vote.",
          zh: "db-1 以 learner 的身份启动：它复制数据，但没有投票权。",
        },
      },
      {
        at: 1_838,
        isOpening: true,
        text: {
          en: "db-1 has caught up and was promoted. Only then does db-2 join, in the same way.",
          zh: "db-1 追上数据，获得了投票权。这之后 db-2 才以同样的方式加入。",
        },
      },
      {
        at: 3_160,
        text: {
          en: "All three members vote, and the cluster matches its spec.",
          zh: "三个成员都有了投票权，集群与 spec 一致。",
        },
      },
    ],
  },
  {
    id: "killed",
    actions: figureActions.killed,
    title: { en: "The operator is killed", zh: "Operator 被杀掉" },
    steps: [
      {
        at: 298,
        text: {
          en: "The operator registers db-1 with etcd.",
          zh: "Operator 向 etcd 注册了 db-1。",
        },
      },
      {
        at: 305,
        isOpening: true,
        text: {
          en: "It is killed before it can create the member's disk and pod.",
          zh: "它还没来得及创建磁盘和 Pod，就被杀掉了。",
        },
      },
      {
        at: 922,
        text: {
          en: "After restarting, it finds db-1 in etcd's member list, and creates what is missing.",
          zh: "重启之后，它在 etcd 的成员列表里看到 db-1，于是补上缺少的资源。",
        },
      },
      {
        at: 4_000,
        text: {
          en: "The cluster is completed as if nothing had happened.",
          zh: "集群照常建成，就像什么都没发生过。",
        },
      },
    ],
  },
  {
    id: "disk",
    actions: figureActions.disk,
    title: { en: "A disk is lost", zh: "磁盘丢失" },
    steps: [
      {
        at: 1_000,
        isOpening: true,
        text: {
          en: "The machine of db-1 is destroyed, along with its disk.",
          zh: "db-1 所在的机器连同磁盘一起损毁。",
        },
      },
      {
        at: 1_020,
        text: {
          en: "The operator first removes the member from etcd.",
          zh: "Operator 先把这个成员从 etcd 中移除。",
        },
      },
      {
        at: 1_256,
        text: {
          en: "Then it adds a new member with the same name, which starts as a learner.",
          zh: "然后加入一个同名的新成员，以 learner 的身份启动。",
        },
      },
      {
        at: 2_040,
        text: {
          en: "The learner is promoted. Two members were up throughout, so clients noticed nothing.",
          zh: "learner 获得投票权。其间始终有两个成员在线，客户端毫无察觉。",
        },
      },
    ],
  },
  {
    id: "upgrade",
    actions: figureActions.upgrade,
    title: { en: "An upgrade", zh: "升级" },
    steps: [
      {
        at: 1_016,
        text: {
          en: "The spec asks for version 3.6.1. The operator deletes the pod of one follower.",
          zh: "spec 里的版本改为 3.6.1。Operator 先删除一个 Follower 的 Pod。",
        },
      },
      {
        at: 1_428,
        text: {
          en: "It recreates the pod on the same disk, and waits until all members are healthy.",
          zh: "它用同一块磁盘重建这个 Pod，并等待所有成员恢复健康。",
        },
      },
      {
        at: 1_656,
        isOpening: true,
        text: {
          en: "Then it replaces the second follower.",
          zh: "接着替换第二个 Follower。",
        },
      },
      {
        at: 1_872,
        text: {
          en: "The leader goes last, so the leadership changes only once.",
          zh: "Leader 排在最后，这样只需要换一次 Leader。",
        },
      },
      {
        at: 2_284,
        text: {
          en: "All three members run the new version.",
          zh: "三个成员都已升级到新版本。",
        },
      },
    ],
  },
  {
    id: "delete",
    actions: figureActions.delete,
    title: { en: "Deletion", zh: "删除" },
    steps: [
      {
        at: 1_000,
        text: {
          en: "The cluster is deleted, but its finalizer holds up the deletion.",
          zh: "集群被删除，但 finalizer 拦住了它。",
        },
      },
      {
        at: 1_012,
        isOpening: true,
        text: {
          en: "The operator backs up the data.",
          zh: "Operator 备份数据。",
        },
      },
      {
        at: 1_050,
        text: {
          en: "It removes the finalizer, and the cluster disappears. The garbage collector deletes what the cluster owned.",
          zh: "它移除 finalizer，集群随即消失。垃圾回收器开始删除集群拥有的对象。",
        },
      },
      {
        at: 1_250,
        text: {
          en: "Only the backup is left.",
          zh: "最后只留下备份。",
        },
      },
    ],
  },
];
