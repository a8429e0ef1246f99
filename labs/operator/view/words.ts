import type { Locale } from "@/lib/i18n/locales";

export interface ClusterWords {
  readonly size: (size: string) => string;
  readonly version: (version: string) => string;
  readonly deleted: string;
  readonly noCluster: string;
  readonly owns: string;
  readonly finalizer: string;
  readonly pod: string;
  readonly disk: string;
  readonly etcd: string;
  readonly none: string;
  readonly clients: string;
  readonly backups: (count: number) => string;
  /** What the states mean, by the word that stands in the trace. */
  readonly states: Readonly<Record<string, string>>;
}

/** What stands in the picture of a cluster, in the lesson's figure and beside a failed test's lanes. */
export const clusterWords: Readonly<Record<Locale, ClusterWords>> = {
  en: {
    size: (size) => `size ${size}`,
    version: (version) => `version ${version}`,
    deleted: "being deleted",
    noCluster: "There is no EtcdCluster.",
    owns: "Objects owned by the EtcdCluster",
    finalizer: "finalizer",
    pod: "Pod",
    disk: "Disk",
    etcd: "In etcd",
    none: "none",
    clients: "A client reads:",
    backups: (count) => `Backups: ${count}`,
    states: {
      ready: "ready",
      starting: "starting",
      failing: "fails to start",
      ending: "terminating",
      leader: "leader",
      follower: "follower",
      learner: "learner, no vote",
      expected: "waiting to join",
      down: "down",
      data: "has the data",
      empty: "empty",
      "of a removed member": "from a removed member",
      "another database": "another database",
      "the data": "the data",
      "no answer": "nothing (no quorum)",
      "an empty database": "an empty database",
    },
  },
  zh: {
    size: (size) => `size ${size}`,
    version: (version) => `版本 ${version}`,
    deleted: "正在删除",
    noCluster: "没有 EtcdCluster。",
    owns: "EtcdCluster 拥有的对象",
    finalizer: "finalizer",
    pod: "Pod",
    disk: "磁盘",
    etcd: "在 etcd 中",
    none: "无",
    clients: "客户端读到：",
    backups: (count) => `备份：${count} 份`,
    states: {
      ready: "就绪",
      starting: "启动中",
      failing: "启动失败",
      ending: "终止中",
      leader: "leader",
      follower: "follower",
      learner: "learner，无投票权",
      expected: "等待加入",
      down: "不在线",
      data: "有数据",
      empty: "空",
      "of a removed member": "属于已移除的成员",
      "another database": "另一个数据库",
      "the data": "数据",
      "no answer": "读不到：没有多数派",
      "an empty database": "空数据库",
    },
  },
};
