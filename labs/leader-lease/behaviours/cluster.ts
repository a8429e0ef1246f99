import type { MayAddFault } from "@/lib/grader/harness/api";
import type { Schedule, Simulation } from "@/lib/sim";
import type { ApiClient } from "@/labs/world/apiserver/client";
import { pod } from "@/labs/world/manifests";
import type { Clock, ReplicaSet } from "@reconcile/api";
import { Election } from "../play";
import { defaultTimes } from "../starter/config";
import type { Work } from "../solution/elected_work";
import { Scene } from "./scene";
import { Solo, heldBy, unavailable } from "./solo";
import { tellLeaders } from "./story";
import type { Builder, Context } from "./student";

const hour = 3_600_000;

export function clusterTests(lab: Builder): void {
  lab.test(
    "cluster.times",
    {
      en: "Invalid settings are rejected",
      zh: "不合法的设置会被拒绝",
    },
    (t) => {
      for (const [settings, change, expected] of [
        ["leaseDuration 15 s, renewDeadline 10 s, retryPeriod 2 s", {}, "accepted"],
        ["leaseDuration 10 s, renewDeadline 10 s", { leaseDuration: 10_000 }, "refused"],
        ["renewDeadline 2.4 s, retryPeriod 2 s", { renewDeadline: 2_400 }, "refused"],
        ["renewDeadline 2.5 s, retryPeriod 2 s", { renewDeadline: 2_500 }, "accepted"],
        ["retryPeriod 0", { retryPeriod: 0 }, "refused"],
        ['identity ""', { lock: { ...configOf(t).lock, identity: "" } }, "refused"],
      ] as const) {
        let outcome = "accepted";
        try {
          new t.student.leader_elector.LeaderElector({ ...configOf(t), ...change });
        } catch {
          outcome = "refused";
        }
        t.expect(outcome, {
          en: `new LeaderElector() should reject invalid settings. A leader must stop before its lease expires, have time to retry, and have an identity. Result for ${settings}`,
          zh: `new LeaderElector() 应拒绝不合法的设置：Leader 必须在 Lease 到期前停下，必须有时间重试，还必须有名字。设置为 ${settings} 时的结果`,
        }).toBe(expected);
      }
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
          en: `validateTimes gave the wrong result for ${times}`,
          zh: `validateTimes 对 ${times} 的判断有误`,
        }).toBe(expected);
      }
    },
  );

  lab.test(
    "cluster.health",
    {
      en: "A stuck leader fails its health check",
      zh: "卡住的 Leader 通不过健康检查",
    },
    async (t) => {
      const scene = new Scene(t);
      const cm1 = scene.candidate("cm-1");
      const cm2 = scene.candidate("cm-2");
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
          en: "cm-1 acquired a 15 s lease and then hung, while cm-2 waited. check(20_000) should fail only for cm-1, and only after 35 s",
          zh: "cm-1 获取期限为 15 s 的 Lease 后卡住了，cm-2 在等待。check(20_000) 只应对 cm-1 报错，而且要在 35 s 之后",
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
          en: `leaseDuration is 12 s, and the last renewal was at 5000 ms, so check(500) should throw only after 17,500 ms. Result at ${ms} ms`,
          zh: `leaseDuration 是 12 s，最后一次续约在 5000 ms，所以 check(500) 应在 17,500 ms 之后才抛出错误。${ms} ms 时的结果`,
        }).toBe(ms === 17_500 ? "healthy" : "not healthy");
      }
    },
  );

  lab.test(
    "cluster.gap",
    {
      en: "Work pauses while there is no leader, and the next leader catches up",
      zh: "没有 Leader 时工作暂停，由下一个 Leader 补上",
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
        en: "The leader manages a ReplicaSet, which was scaled from 2 to 5 while there was no leader. The new pods should appear only once a new leader is elected",
        zh: "Leader 负责维持一个 ReplicaSet。没有 Leader 期间，这个 ReplicaSet 从 2 扩容到 5。新的 Pod 应等新 Leader 上任后才创建",
      }).toEqual(["cm-1 leads: 2 pods", "nobody leads: 2 pods", "cm-2 leads: 5 pods"]);
    },
  );

  lab.test(
    "cluster.work-ends",
    {
      en: "A stopped leader finishes its work before releasing the lease",
      zh: "Leader 停止时，先结束工作，再释放 Lease",
    },
    async (t) => {
      const scene = new Scene(t);
      let work = "not told to stop";
      const slow =
        (_: ApiClient, clock: Clock): Work =>
        async (stop) => {
          while (!stop.stopped) await stop.sleep(clock, 1_000);
          work = "shutting down";
          await clock.sleep(3_000);
          work = "ended";
        };
      const cm1 = scene.runs("cm-1", { work: slow, releaseOnCancel: true });
      await scene.untilLed();
      await scene.advance(5_000);
      cm1.component?.elector.stop();

      await scene.advance(2_500);
      t.expect(
        { work, holder: scene.lease.holderIdentity },
        {
          en: "elector.stop() should tell the work to stop. The work then takes 3 s to shut down, and cm-1 should hold the lease until then. State after 2.5 s",
          zh: "elector.stop() 应通知工作停止。工作需要 3 s 才能结束，在此之前 cm-1 应一直持有 Lease。2.5 s 之后的状态",
        },
      ).toEqual({ work: "shutting down", holder: "cm-1" });

      await scene.advance(1_000);
      t.expect(
        { work, holder: scene.lease.holderIdentity },
        {
          en: "The work ends 3 s after elector.stop(), and cm-1 should then release the lease. State after 3.5 s",
          zh: "工作在 elector.stop() 之后 3 s 结束，随后 cm-1 应释放 Lease。3.5 s 之后的状态",
        },
      ).toEqual({ work: "ended", holder: "" });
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
            en: `${en}. The work should run only while the candidate leads, and run() should resolve`,
            zh: `${zh}。工作只应在担任 Leader 期间运行，并且 run() 应当结束`,
          },
        ).toEqual({ work: [...expected], hasEnded: true });
      }
    },
  );

  lab.test(
    "cluster.schedules",
    {
      en: "Under random faults there is at most one leader, and eventually exactly one",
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
  return t.schedules({ ...electionFaults, count, maxRuns: 60 }, (schedule, sim, mayAddFault) =>
    play(t, schedule, sim, restless, mayAddFault),
  );
}

async function play(
  t: Context,
  { processes, faults, until }: Schedule,
  sim: Simulation,
  restless: boolean,
  mayAddFault: MayAddFault,
): Promise<void> {
  const election = new Election(sim, () => t.afresh());
  const names = processes.filter((name) => name !== "apiserver");
  for (const name of names) {
    const ahead = sim.random.int(-hour, hour);
    const drift = sim.random.int(-50, 50) / 1000;
    const clock = {
      ahead: mayAddFault(describeOffset(name, ahead)) ? ahead : 0,
      drift: mayAddFault() ? drift : 0,
    };
    election.add(name, { restarts: 1_000, releaseOnCancel: true, clock });
  }
  const stop = (name: string) => {
    const elector = election.life(name)?.elector;
    const shutdown = { en: `${name} is told to stop`, zh: `${name} 被要求停止` };
    if (elector && mayAddFault(shutdown)) elector.stop();
  };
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
    sim.narrate(tellLeaders);
    return t.fail(
      {
        en: "Two candidates are acting as leader at the same time. A leader must stop within retryPeriod + renewDeadline of its last renewal, and the others must wait the full leaseDuration",
        zh: "两个候选者同时在做 Leader 的工作。Leader 必须在最后一次续约后的 retryPeriod + renewDeadline 之内停下，其他候选者必须等满 leaseDuration",
      },
      { actual: two },
    );
  });
  t.expect(outcome.kind === "limit" ? "never settled" : `${election.leaders().length} leading`, {
    en: "There should be exactly one leader 40 s after the last fault",
    zh: "最后一个故障过去 40 s 之后，应当恰好有一个 Leader",
  }).toBe("1 leading");
}

function describeOffset(name: string, ahead: number) {
  const seconds = Math.abs(ahead) / 1000;
  return {
    en: `${name}’s clock is set ${seconds} s ${ahead > 0 ? "ahead" : "back"}`,
    zh: `${name} 的时钟被调${ahead > 0 ? "快" : "慢"}了 ${seconds} s`,
  };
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
