import type { Entry } from "@reconcile/api";
import { figureEight, moments } from "../figure-eight";
import { Cluster } from "./cluster";
import type { Builder } from "./student";

const names = ["n1", "n2", "n3", "n4", "n5"];

export function figureEightTests(lab: Builder): void {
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
