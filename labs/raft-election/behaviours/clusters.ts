import type { Text } from "@/lib/contract/text";
import type { Simulation } from "@/lib/sim";
import type { RaftStatus } from "@reconcile/api";
import { agreed, play, schedulePlan, statusOf, type Ambush } from "../play";
import { spawnServer } from "../server";
import { electionTimeout, heartbeatInterval, neverAtRest } from "./scene";
import type { Builder, Context } from "./student";
import { studentServer } from "./student-server";

export function clusterTests(lab: Builder): void {
  lab.test(
    "cluster.elects",
    {
      en: "A cluster elects one leader, and every server follows it",
      zh: "集群选出一个 Leader，所有服务器都跟随它",
    },
    (t) =>
      t.seeds(3, async (seed) => {
        const cluster = new Cluster(t, seed);
        await cluster.expectAgreement({
          en: "After ten election timeouts, the five servers should have one leader that all the others follow",
          zh: "十个选举超时之后，五台服务器应有一个 Leader，其余都跟随它",
        });
      }),
  );

  lab.test(
    "cluster.minority",
    {
      en: "During a partition only the majority elects a leader, and the old leader follows it afterward",
      zh: "少数派选不出 Leader，多数派选得出；分区恢复后，旧 Leader 跟随新 Leader",
    },
    (t) =>
      t.seeds(3, async (seed) => {
        const cluster = new Cluster(t, seed);
        const old = await cluster.expectAgreement({
          en: "After ten election timeouts, the five servers should have one leader that all the others follow",
          zh: "十个选举超时之后，五台服务器应有一个 Leader，其余都跟随它",
        });
        const [friend = "", ...majority] = cluster.servers.filter((name) => name !== old);
        const heal = cluster.sim.partition([old, friend], majority);
        await cluster.until(() => agreed(cluster.sim, majority));
        t.expect(
          cluster
            .leaders()
            .filter((name) => name !== old)
            .map((name) => (majority.includes(name) ? "one of the majority" : name)),
          {
            en: `${old} (the leader) and ${friend} were partitioned from ${majority.join(", ")}. The majority should elect a new leader within ten election timeouts. New leaders`,
            zh: `${old}（Leader）和 ${friend} 无法与 ${majority.join("、")} 通信。多数派应在十个选举超时之内选出新的 Leader。新的 Leader`,
          },
        ).toEqual(["one of the majority"]);
        heal();
        await cluster.expectAgreement({
          en: "Ten election timeouts after the partition healed, all servers should follow one leader",
          zh: "分区恢复十个选举超时之后，所有服务器都应跟随同一个 Leader",
        });
      }),
  );

  lab.test(
    "cluster.schedules",
    {
      en: "Under random faults no term has two leaders, and a leader is elected once the faults end",
      zh: "无论出什么故障，一个任期绝不会有两个 Leader；故障全部恢复后，一定能选出 Leader",
    },
    (t) => schedules(t, { servers: 5, count: 12, faults: 20, ambush: { chance: 0.1, down: 20 } }),
  );
}

/** Random schedules of loss, delay, duplication, partition, crash, pause and clocks that go wrong; and crashes as votes leave. */
export function schedules(
  t: Context,
  {
    count,
    ambush,
    ...plan
  }: Parameters<typeof schedulePlan>[0] & { count: number; ambush?: Ambush },
): Promise<void> {
  return t.schedules({ count, ...schedulePlan(plan) }, async (schedule, sim, mayAddFault) => {
    const foul = await play(schedule, sim, studentServer(t), ambush, mayAddFault);
    if (!foul) return;

    if (foul.narrator) sim.narrate(foul.narrator);
    t.fail(foul.rule, { actual: foul.actual });
  });
}

/** Five servers of the student's, with messages that take 2 to 20 ms. */
class Cluster {
  readonly servers = ["n1", "n2", "n3", "n4", "n5"];
  readonly sim: Simulation;
  readonly #t: Context;

  constructor(t: Context, seed: number) {
    this.#t = t;
    this.sim = t.sim({ seed, network: { delay: { kind: "uniform", min: 2, max: 20 } } });
    const make = studentServer(t);
    for (const name of this.servers) {
      spawnServer(this.sim, name, make, {
        config: { servers: this.servers, electionTimeout, heartbeatInterval },
      });
    }
  }

  leaders(): string[] {
    return this.servers.filter((name) => statusOf(this.sim, name)?.role === "leader");
  }

  /** Runs until the goal is reached, or for ten election timeouts. */
  async until(reached: () => boolean): Promise<void> {
    const limit = this.sim.now + 10 * electionTimeout;
    while (this.sim.now < limit && !reached()) {
      const outcome = await this.sim.run({
        until: this.sim.now + electionTimeout / 2,
        maxEvents: 20_000,
      });
      if (outcome.kind === "limit") this.#t.fail(neverAtRest);
    }
  }

  /** Expects that within ten election timeouts there is a leader whom all follow; returns its name. */
  async expectAgreement(when: Text): Promise<string> {
    await this.until(() => agreed(this.sim, this.servers));
    const [leader = "the leader"] = this.leaders();
    this.#t
      .expect(
        this.servers.map((name) => what(statusOf(this.sim, name), name)),
        when,
      )
      .toEqual(
        this.servers.map((name) =>
          name === leader ? `${name} leads` : `${name} follows ${leader}`,
        ),
      );
    return leader;
  }
}

function what(status: RaftStatus | undefined, name: string): string {
  if (status?.role === "leader") return `${name} leads`;
  return status?.role === "follower"
    ? `${name} follows ${status.leaderId ?? "nobody"}`
    : `${name} is a candidate`;
}
