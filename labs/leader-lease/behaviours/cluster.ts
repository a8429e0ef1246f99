import type { Schedule, Simulation } from "@/lib/sim";
import type { ApiClient } from "@/labs/world/apiserver/client";
import { pod } from "@/labs/world/manifests";
import type { Clock, ReplicaSet } from "@reconcile/api";
import { Election } from "../play";
import { defaultTimes } from "../starter/config";
import type { Work } from "../solution/elected_work";
import { Scene } from "./scene";
import { Solo, heldBy, unavailable } from "./solo";
import type { Builder, Context } from "./student";

const hour = 3_600_000;

export function clusterTests(lab: Builder): void {
  lab.test(
    "cluster.times",
    {
      en: "Settings that cannot work are refused",
      zh: "行不通的设置会被拒绝",
    },
    (t) => {
      const made = (change: object) => {
        try {
          new t.student.leader_elector.LeaderElector({ ...configOf(t), ...change });
          return "accepted";
        } catch {
          return "refused";
        }
      };
      t.expect(
        {
          "15 s, 10 s, 2 s": made({}),
          "leaseDuration 10 s, renewDeadline 10 s": made({ leaseDuration: 10_000 }),
          "renewDeadline 2.4 s, retryPeriod 2 s": made({ renewDeadline: 2_400 }),
          "renewDeadline 2.5 s, retryPeriod 2 s": made({ renewDeadline: 2_500 }),
          "retryPeriod 0": made({ retryPeriod: 0 }),
          "no identity": made({ lock: { ...configOf(t).lock, identity: "" } }),
        },
        {
          en: "What new LeaderElector() does with these settings. A leader must have stopped before its lease runs out, must have time for a second try, and needs a name of its own",
          zh: "new LeaderElector() 对这些设置的反应。Leader 必须在 Lease 到期之前停下，必须有时间再试一次，还要有自己的名字",
        },
      ).toEqual({
        "15 s, 10 s, 2 s": "accepted",
        "leaseDuration 10 s, renewDeadline 10 s": "refused",
        "renewDeadline 2.4 s, retryPeriod 2 s": "refused",
        "renewDeadline 2.5 s, retryPeriod 2 s": "accepted",
        "retryPeriod 0": "refused",
        "no identity": "refused",
      });
      for (const [change, expected] of [
        [{ leaseDuration: 10_001 }, "accepted"],
        [{ leaseDuration: 9_000 }, "refused"],
        [{ renewDeadline: 2_200 }, "refused"],
        [{ retryPeriod: 1 }, "accepted"],
        [{ retryPeriod: -1 }, "refused"],
      ] as const) {
        let outcome = "accepted";
        try {
          t.student.election_times.validateTimes({ ...defaultTimes, ...change });
        } catch {
          outcome = "refused";
        }
        const times = JSON.stringify({ ...defaultTimes, ...change });
        t.expect(outcome, {
          en: `What validateTimes does with ${times}`,
          zh: `validateTimes 对 ${times} 的反应`,
        }).toBe(expected);
      }
    },
  );

  lab.test(
    "cluster.health",
    {
      en: "A leader that hangs reports that it is not healthy",
      zh: "卡住的 Leader 报告自己不健康",
    },
    async (t) => {
      const scene = new Scene(t);
      const [cm1, cm2] = [scene.candidate("cm-1"), scene.candidate("cm-2")];
      await cm1.tries();
      await cm2.tries();
      const health = (candidate: typeof cm1) => {
        try {
          candidate.elector.check(20_000);
          return "healthy";
        } catch {
          return "not healthy";
        }
      };
      await scene.advance(34_000);
      const after34 = health(cm1);
      await scene.advance(2_000);
      t.expect(
        { "cm-1 after 34 s": after34, "cm-1 after 36 s": health(cm1), "cm-2": health(cm2) },
        {
          en: "cm-1 has the lease and then hangs, cm-2 waits. check(20_000) allows 20 s beyond the 15 s of the lease. On this answer the kubelet restarts the process",
          zh: "cm-1 拿到 Lease 之后卡住了，cm-2 在等待。check(20_000) 在 Lease 的 15 s 之外再宽限 20 s。kubelet 会根据这个结果重启进程",
        },
      ).toEqual({
        "cm-1 after 34 s": "healthy",
        "cm-1 after 36 s": "not healthy",
        "cm-2": "healthy",
      });
      const solo = new Solo(t, undefined, { leaseDuration: 12_000 });
      await solo.tries();
      await solo.until(5_000);
      await solo.tries();
      for (const ms of [17_500, 17_501]) {
        await solo.until(ms);
        let outcome = "healthy";
        try {
          solo.elector.check(500);
        } catch {
          outcome = "not healthy";
        }
        t.expect(outcome, {
          en: `leaseDuration is 12 s, and the last renewal was at 5000 ms. check(500) at ${ms} ms`,
          zh: `leaseDuration 是 12 s，最后一次续约在 5000 ms。${ms} ms 时 check(500) 的结果`,
        }).toBe(ms === 17_500 ? "healthy" : "not healthy");
      }
    },
  );

  lab.test(
    "cluster.gap",
    {
      en: "Without a leader nothing is done, and the next one catches up",
      zh: "没有 Leader 时什么也不会发生，下一个 Leader 会补上",
    },
    async (t) => {
      const scene = new Scene(t);
      const { client } = scene.election.world;
      const cm1 = scene.runs("cm-1", { work: keepsReplicas });
      await scene.sim.drive(() => client.replicaSets().create(web(2)));
      await scene.untilLed();
      scene.runs("cm-2", { work: keepsReplicas });
      await scene.advance(10_000);
      const pods = () => scene.election.world.objects("pods").length;
      const counts = [`cm-1 leads: ${pods()} pods`];
      cm1.crash();
      await scene.sim.drive(async () => {
        const stored = await client.replicaSets().get("web");
        await client.replicaSets().update({ ...stored, spec: web(5).spec! });
      });
      await scene.advance(10_000);
      counts.push(`nobody leads: ${pods()} pods`);
      await scene.until(() => scene.election.leaders().length > 0);
      await scene.advance(5_000);
      counts.push(`${scene.election.leaders().join(" and ")} leads: ${pods()} pods`);
      t.expect(counts, {
        en: "The leader's work is to keep a ReplicaSet's pods. It is scaled from 2 to 5 while nobody leads: the API server takes the change, but no pod is created until there is a new leader",
        zh: "Leader 的工作是维持一个 ReplicaSet 的 Pod 数。没有 Leader 时，它从 2 扩到 5：API Server 接受了修改，但要等新 Leader 上任才会创建 Pod",
      }).toEqual(["cm-1 leads: 2 pods", "nobody leads: 2 pods", "cm-2 leads: 5 pods"]);
    },
  );

  lab.test(
    "cluster.work-ends",
    {
      en: "When the leader is stopped, its work ends first, then the lease is given back",
      zh: "Leader 被叫停时，先结束工作，再交还 Lease",
    },
    async (t) => {
      const scene = new Scene(t);
      const slow =
        (_: ApiClient, clock: Clock): Work =>
        async (stop) => {
          while (!stop.stopped) await stop.sleep(clock, 1_000);
          await clock.sleep(3_000);
        };
      const cm1 = scene.runs("cm-1", { work: slow, releaseOnCancel: true });
      await scene.untilLed();
      await scene.advance(5_000);
      cm1.component?.elector.stop();
      const seen: string[] = [];
      for (const ms of [2_500, 1_000]) {
        await scene.advance(ms);
        const work = scene.election.acting.size > 0 ? "is running" : "has ended";
        seen.push(`the work ${work}, holder "${scene.lease.holderIdentity}"`);
      }
      t.expect(seen, {
        en: "The work takes 3 s to wind down. The state 2.5 s and 3.5 s after elector.stop()",
        zh: "收到停止信号之后，工作还需要 3 s 才结束。elector.stop() 之后 2.5 s 和 3.5 s 的情况",
      }).toEqual(['the work is running, holder "cm-1"', 'the work has ended, holder ""']);
    },
  );

  lab.test(
    "cluster.work-follows",
    {
      en: "The work runs only while the candidate leads",
      zh: "只有担任 Leader 期间，工作才会运行",
    },
    async (t) => {
      for (const [holder, expected, en, zh] of [
        ["cm-2", [], "cm-1 is stopped before it ever leads", "cm-1 还没当上 Leader 就被叫停"],
        [
          "",
          ["started", "stopped"],
          "cm-1 leads, and then cannot renew its lease",
          "cm-1 当上 Leader，随后续约失败",
        ],
      ] as const) {
        const work: string[] = [];
        const solo = new Solo(t, heldBy(holder), {}, ({ callbacks: _, ...config }) =>
          t.student.elected_work.electorFor(config, async (stop) => {
            work.push(stop.stopped ? "started with a stopped Stop" : "started");
            await new Promise<void>((resolve) => void stop.onStop(resolve));
            work.push("stopped");
          }),
        );
        await solo.runUntil(1_000);
        if (holder === "") solo.intercept = unavailable;
        else solo.elector.stop();
        await solo.until(15_000);
        t.expect(
          { work, hasEnded: solo.events.length > 0 },
          {
            en: `${en}. What happened to the work of electorFor, and whether run() resolved`,
            zh: `${zh}。electorFor 的工作经历了什么，以及 run() 是否结束`,
          },
        ).toEqual({ work: [...expected], hasEnded: true });
      }
    },
  );

  lab.test(
    "cluster.schedules",
    {
      en: "Whatever fails, two never lead at once, and in the end one leads",
      zh: "无论出什么故障，绝不会同时有两个 Leader，最后总有一个",
    },
    (t) => schedules(t, 5),
  );
}

export const electionFaults = {
  processes: ["apiserver", "cm-1", "cm-2", "cm-3"],
  until: 110_000,
  faults: { horizon: 70_000, count: 5, kinds: ["crash", "partition", "network"] },
  network: { delay: { kind: "uniform", min: 1, max: 20 } },
} as const;

/** Random crashes, cuts and bad links, on machines whose clocks are hours apart and run up to 5 % too fast or too slow. */
export function schedules(t: Context, count: number, restless = false): Promise<void> {
  return t.schedules({ ...electionFaults, count, maxRuns: 60 }, (schedule, sim) =>
    play(t, schedule, sim, restless),
  );
}

async function play(
  t: Context,
  { processes, faults, until }: Schedule,
  sim: Simulation,
  restless: boolean,
): Promise<void> {
  const election = new Election(sim, () => t.afresh());
  const names = processes.filter((name) => name !== "apiserver");
  for (const name of names) {
    const clock = { ahead: sim.random.int(-hour, hour), drift: sim.random.int(-50, 50) / 1000 };
    election.add(name, { restarts: 1_000, releaseOnCancel: true, clock });
  }
  const stop = (name: string) => election.life(name)?.elector.stop();
  if (restless)
    for (let at = 15_000; at < 70_000; at += 9_000) sim.at(at, () => stop(sim.random.pick(names)));
  let two: string | undefined;
  sim.invariant("one leader", () => {
    const leaders = election.leaders();
    if (leaders.length > 1) two ??= leaders.sort().join(" and ");
    return two;
  });
  sim.inject(faults);
  const outcome = await sim.run({ until, maxEvents: 60_000 }).catch((error: unknown) => {
    if (two === undefined) throw error;
    return t.fail(
      {
        en: "Two candidates do the work of a leader at the same time. Between its last renewal and its end, a leader has at most retryPeriod and renewDeadline; the others wait for leaseDuration",
        zh: "两个候选者同时在做 Leader 的工作。从最后一次续约到停下，Leader 最多只有 retryPeriod 加 renewDeadline；其他候选者要等满 leaseDuration",
      },
      { actual: two },
    );
  });
  t.expect(outcome.kind === "limit" ? "no rest" : `${election.leaders().length} leads`, {
    en: "Who leads 40 s after the last fault",
    zh: "最后一个故障过去 40 s 之后的 Leader 数",
  }).toBe("1 leads");
}

/** Creates the pods that the ReplicaSet web lacks, and looks again every second. */
const keepsReplicas =
  (api: ApiClient, clock: Clock): Work =>
  async (stop) => {
    while (!stop.stopped) {
      const { spec } = await api.replicaSets().get("web");
      const { items } = await api.pods().list();
      for (let i = items.length; i < (spec?.replicas ?? 0); i++)
        await api.pods().create(pod(`web-${i}`));
      await stop.sleep(clock, 1_000);
    }
  };

const web = (replicas: number): ReplicaSet => ({
  metadata: { name: "web" },
  spec: {
    replicas,
    selector: { matchLabels: { app: "web" } },
    template: {
      metadata: { labels: { app: "web" } },
      spec: { containers: [{ name: "web", image: "web:1" }] },
    },
  },
});

function configOf(t: Context) {
  const { clock, random } = t.sim();
  return {
    ...defaultTimes,
    clock,
    random,
    lock: {
      identity: "cm-1",
      get: async () => ({}),
      create: async () => {},
      update: async () => {},
    },
    callbacks: { onStartedLeading() {}, onStoppedLeading() {} },
  };
}
