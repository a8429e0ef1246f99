import { followerSequences } from "./follower";
import { leaderSequences } from "./leader";
import { commitSequences, progressSequences } from "./progress";
import { storeSequences } from "./store";
import type { Builder } from "../student";

/** The seeded sequences, by stage. They come last in it, after the tests of single rules. */
export const sequenceTests = {
  follower(lab: Builder): void {
    lab.test(
      "follower.sequences",
      {
        en: "A follower follows the rules under changing leaders and crashes",
        zh: "Leader 不断更换、服务器不时崩溃，Follower 仍遵守各条规则",
      },
      (t) => followerSequences(t, { count: 5, length: 14 }, "follower"),
    );
  },
  progress(lab: Builder): void {
    lab.test(
      "progress.sequences",
      {
        en: "Progress follows the rules for random responses in every state",
        zh: "在每种状态下，Progress 对随机的响应都遵守各条规则",
      },
      (t) => progressSequences(t, { count: 12, length: 15 }),
    );
  },
  majority(lab: Builder): void {
    lab.test(
      "commit.sequences",
      {
        en: "The commit index follows the rules in clusters of every size",
        zh: "在各种规模的集群里，提交索引都遵守各条规则",
      },
      (t) => commitSequences(t, { count: 7, length: 5 }),
    );
  },
  leader(lab: Builder): void {
    lab.test(
      "leader.sequences",
      {
        en: "A leader follows the rules for random commands and responses",
        zh: "面对随机的命令和响应，Leader 仍遵守各条规则",
      },
      (t) => leaderSequences(t, { count: 6, length: 22 }, false),
    );
  },
  apply(lab: Builder): void {
    lab.test(
      "kv.sequences",
      {
        en: "The store follows the rules for random operations with unusual names",
        zh: "随机操作加上少见的名称，键值存储仍遵守各条规则",
      },
      (t) => storeSequences(t, { count: 10, length: 16 }, false),
    );
    lab.test(
      "apply.sequences",
      {
        en: "A follower applies each committed entry under changing leaders and crashes",
        zh: "Leader 不断更换、服务器不时崩溃，Follower 仍应用每个已提交的条目",
      },
      (t) => followerSequences(t, { count: 2, length: 9, skip: 20 }, "apply"),
    );
  },
  snapshot(lab: Builder): void {
    lab.test(
      "snapshot.store-sequences",
      {
        en: "The store's snapshots follow the rules between random operations",
        zh: "夹在随机操作之间，键值存储的快照仍遵守各条规则",
      },
      (t) => storeSequences(t, { count: 10, length: 20, skip: 20 }, true),
    );
    lab.test(
      "snapshot.sequences",
      {
        en: "Snapshots are taken by the rules under changing leaders and crashes",
        zh: "Leader 不断更换、服务器不时崩溃，快照仍按规则生成",
      },
      (t) => followerSequences(t, { count: 6, length: 10, skip: 40 }, "snapshot"),
    );
  },
  sending(lab: Builder): void {
    lab.test(
      "snapshot.install-sequences",
      {
        en: "A follower installs snapshots by the rules, and sends them on as the leader",
        zh: "Follower 按规则安装快照，成为 Leader 后再把它发给别人",
      },
      (t) => followerSequences(t, { count: 8, length: 7, skip: 60 }, "sending"),
    );
    lab.test(
      "snapshot.leader-sequences",
      {
        en: "A leader with a compacted log follows the rules for random responses",
        zh: "日志压缩之后，Leader 对随机的响应仍遵守各条规则",
      },
      (t) => leaderSequences(t, { count: 6, length: 17, skip: 20 }, true),
    );
  },
};
