import type { Entry } from "@reconcile/api";
import { figureEight, moments } from "../figure-eight";
import { Cluster } from "./cluster";
import { Lone } from "./lone";
import type { Builder } from "./student";

const names = ["n1", "n2", "n3", "n4", "n5"];

export function figureEightTests(lab: Builder): void {
  lab.test(
    "commit.own-term",
    {
      en: "Entries from earlier terms are committed only together with an entry from the leader's own term",
      zh: "以前任期的条目不能按副本数提交，只能随 Leader 自己任期的条目一起提交",
    },
    (t) => {
      const lone = new Lone(t, { log: [1, 2], term: 3, others: ["n2", "n3", "n4", "n5"] });
      lone.lead();
      const commits = [];
      for (const [name, index] of [
        ["n2", 2],
        ["n3", 2],
        ["n2", 3],
        ["n3", 3],
      ] as const) {
        lone.acknowledge(name, index);
        commits.push(lone.server.commitIndex);
      }
      t.expect(commits, {
        en: "n1 leads a cluster of five in term 4, and its log has terms 1, 2, 4. n2 and n3 acknowledged entry 2, then both acknowledged entry 3. Entry 2 is from an earlier term, so nothing should commit until a majority has entry 3. commitIndex after each acknowledgment",
        zh: "n1 是任期 4 的 Leader，集群有五台服务器，日志任期为 1、2、4。n2、n3 先后确认条目 2，再先后确认条目 3。条目 2 属于旧任期，所以多数派拥有条目 3 之前不应提交。每次确认之后的 commitIndex",
      }).toEqual([0, 0, 0, 3]);
    },
  );

  lab.test(
    "commit.figure-8",
    {
      en: "Figure 8 of the Raft paper: a committed entry is never replaced",
      zh: "Raft 论文图 8：已提交的条目绝不会被覆盖",
    },
    (t) => {
      const sim = t.sim();
      const cluster = new Cluster(
        sim,
        t.afresh,
        names,
        { electionTimeout: 10_000, heartbeatInterval: 10_000, maxEntries: 1 },
        { before, machines: false },
      );
      figureEight(sim, (name) => cluster.servers[names.indexOf(name)]?.component);
      cluster.runUntil(moments.end);
      cluster.expectRules(t);
      t.expect(
        cluster.running.map((server) => [server.name, server.log.term(2)]),
        {
          en: "n5 became leader with votes from n3 and n4, so its entry 2 should replace the uncommitted one everywhere. Term of entry 2 on each running server",
          zh: "n5 得到 n3、n4 的选票成为 Leader，它的条目 2 应覆盖各处未提交的条目 2。各台运行中的服务器上条目 2 的任期",
        },
      ).toEqual([
        ["n2", 3],
        ["n3", 3],
        ["n4", 3],
        ["n5", 3],
      ]);
    },
  );
}

/** What is on each server's disk at the beginning. */
const before: { readonly term: number; readonly log: readonly Entry[] } = {
  term: 1,
  log: [{ index: 1, term: 1, command: null }],
};
