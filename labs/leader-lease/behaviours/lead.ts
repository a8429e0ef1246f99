import { newServiceUnavailable } from "@reconcile/api";
import { Scene } from "./scene";
import { Solo } from "./solo";
import type { Builder } from "./student";

const seconds = (ms: number): number => Math.round(ms / 100) / 10;

export function leadTests(lab: Builder): void {
  lab.test(
    "lead.starts",
    {
      en: "A candidate starts its work once it acquires the lease",
      zh: "拿到 Lease，候选者就开始工作",
    },
    async (t) => {
      const scene = new Scene(t);
      scene.runs("cm-1");
      await scene.advance(1_000);
      t.expect(
        scene.election.deeds.map(({ name, what }) => `${name} ${what}`),
        {
          en: "run() should try to acquire the lease immediately, then call onStartedLeading. Events in the first second",
          zh: "run() 应立即尝试获取 Lease，成功后调用 onStartedLeading。第一秒内的事件",
        },
      ).toEqual(["cm-1 starts"]);
    },
  );

  lab.test(
    "lead.renews",
    {
      en: "The leader renews its lease every 2 s, and stays the leader",
      zh: "Leader 每 2 s 续约一次，一直担任 Leader",
    },
    async (t) => {
      const scene = new Scene(t);
      scene.runs("cm-1");
      await scene.untilLed();
      const from = scene.requests().length;
      await scene.advance(60_500);
      const renewals = scene.requests(from).length;
      t.expect(
        {
          leaders: scene.election.leaders(),
          requests: renewals >= 28 && renewals <= 31 ? "about 30" : renewals,
        },
        {
          en: "cm-1 ran for a minute. It should still be the leader, having renewed once every retryPeriod (2 s)",
          zh: "cm-1 运行了一分钟。它应当仍是 Leader，并且每隔 retryPeriod（2 s）续约一次",
        },
      ).toEqual({ leaders: ["cm-1"], requests: "about 30" });

      const solo = new Solo(t);
      await solo.runUntil(1_000);
      const acquiring = solo.requests.length;
      await solo.until(5_000);
      if (solo.requests.length > acquiring) return;
      t.fail({
        en: "cm-1 became the leader, but did not renew its lease while onStartedLeading was still running. That work never ends by itself, so run() must not wait for it",
        zh: "cm-1 成为了 Leader，但在 onStartedLeading 运行期间没有续约。这项工作不会自行结束，所以 run() 不能等待它",
      });
    },
  );

  lab.test(
    "lead.waits",
    {
      en: "A waiting candidate retries at random intervals of 2 to 4.4 s",
      zh: "等待中的候选者以 2～4.4 s 的随机间隔重试",
    },
    async (t) => {
      const scene = new Scene(t);
      await scene.writes({ holderIdentity: "cm-0", leaseDurationSeconds: 600 });
      scene.runs("cm-1");
      const gaps: number[] = [];
      await scene.until(() => scene.requests().length > 0);
      for (let i = 0; i < 12; i++) {
        const from = scene.requests().length;
        gaps.push(seconds(await scene.until(() => scene.requests().length > from, 10_000)));
      }
      const odd = gaps.filter((gap) => gap < 1.9 || gap > 4.5);
      t.expect(
        { outOfRange: odd, intervals: new Set(gaps).size > 3 ? "random" : "always the same" },
        {
          en: "While cm-0 leads, cm-1 should wait a random 2 to 4.4 s between attempts: retryPeriod plus jitter",
          zh: "cm-0 担任 Leader 期间，cm-1 每两次尝试之间应随机等待 2～4.4 s，即 retryPeriod 加上抖动",
        },
      ).toEqual({ outOfRange: [], intervals: "random" });
    },
  );

  lab.test(
    "lead.take-over",
    {
      en: "When the leader crashes, another takes over within 24 s",
      zh: "Leader 崩溃后，24 s 内有别的候选者接替",
    },
    (t) =>
      t.seeds(3, async (seed) => {
        const scene = new Scene(t, seed);
        const cm1 = scene.runs("cm-1");
        await scene.untilLed();
        scene.runs("cm-2");
        await scene.advance(9_000);
        await scene.untilRenewed();
        cm1.crash();
        const gap = await scene.until(() => scene.election.leaders().length > 0);
        t.expect(
          {
            leaders: scene.election.leaders(),
            timing: gap < 14_900 ? "too early" : gap > 24_000 ? "too late" : "in time",
          },
          {
            en: `cm-1 renewed its lease and crashed. cm-2 should take over after the 15 s lease expires, and within two more retry intervals of 4.4 s. State after ${seconds(gap)} s`,
            zh: `cm-1 续约后崩溃。cm-2 应在 15 s 的期限过后接管，且最多再等两个 4.4 s 的重试间隔。${seconds(gap)} s 后的状态`,
          },
        ).toEqual({ leaders: ["cm-2"], timing: "in time" });
      }),
  );

  lab.test(
    "lead.hiccup",
    {
      en: "A leader survives a few failed renewals",
      zh: "几次续约失败，Leader 不变",
    },
    async (t) => {
      const scene = new Scene(t);
      scene.runs("cm-1");
      await scene.untilLed();
      scene.runs("cm-2");
      await scene.advance(5_000);
      const refusal = newServiceUnavailable("etcd has no leader");
      scene.election.world.faults.next({ verb: "update" }, refusal, refusal, refusal, refusal);
      await scene.advance(30_000);
      t.expect(
        scene.election.deeds.map(({ name, what }) => `${name} ${what}`),
        {
          en: "Four updates in a row failed with 503. cm-1 should stay the leader, retrying every retryPeriod until renewDeadline. Events over the next 30 s",
          zh: "连续四次更新都返回 503。cm-1 应继续担任 Leader，在 renewDeadline 之内每隔 retryPeriod 重试。此后 30 s 内的事件",
        },
      ).toEqual(["cm-1 starts"]);
    },
  );

  lab.test(
    "lead.gives-up",
    {
      en: "A leader that cannot renew steps down before others can take over",
      zh: "无法续约的 Leader，要赶在别人接管之前停下",
    },
    async (t) => {
      const scene = new Scene(t);
      scene.runs("cm-1");
      await scene.untilLed();
      await scene.advance(5_000);
      await scene.untilRenewed();
      const begun = scene.sim.now;
      const { faults } = scene.election.world;
      const refusal = newServiceUnavailable("etcd has no leader");
      faults.next({}, refusal, refusal);
      await scene.until(() => faults.left === 0);
      scene.sim.partition(["cm-1"], ["apiserver"]);
      await scene.until(() => scene.election.acting.size === 0);
      const after = scene.sim.now - begun;
      const when =
        after < 9_500 ? "too early" : after <= 12_500 ? "in time" : `after ${seconds(after)} s`;
      t.expect(when, {
        en: "After a renewal, two of cm-1's requests failed and then it lost its network. It should stop within renewDeadline (10 s) of its first failed attempt, before the 15 s lease expires",
        zh: "cm-1 续约之后，先有两个请求失败，接着断网。它应在第一次失败后的 renewDeadline（10 s）之内停止工作，赶在 15 s 的期限之前",
      }).toBe("in time");
    },
  );

  lab.test(
    "lead.ends",
    {
      en: "run resolves when the lease is lost or stop is called",
      zh: "失去 Lease 或调用 stop 后，run 结束",
    },
    async (t) => {
      const scene = new Scene(t);
      scene.runs("cm-1");
      await scene.untilLed();
      const cm2 = scene.runs("cm-2");
      await scene.advance(3_000);
      cm2.component?.elector.stop();
      await scene.advance(1_000);
      t.expect([...scene.election.ended], {
        en: "stop() was called on cm-2 while it waited for the lease, so its run() should resolve. Candidates whose run() has resolved 1 s later",
        zh: "cm-2 在等待 Lease 时被调用了 stop()，它的 run() 应当结束。1 s 之后 run() 已结束的候选者",
      }).toEqual(["cm-2"]);

      scene.sim.partition(["cm-1"], ["apiserver"]);
      await scene.advance(20_000);
      t.expect([...scene.election.ended], {
        en: "The leader cm-1 lost its network, so its run() should resolve too. Candidates whose run() has resolved 20 s later",
        zh: "Leader cm-1 断网了，它的 run() 也应当结束。20 s 之后 run() 已结束的候选者",
      }).toEqual(["cm-2", "cm-1"]);
    },
  );

  lab.test(
    "lead.told",
    {
      en: "onNewLeader tells every candidate who the leader is",
      zh: "每个候选者都会得知谁是 Leader",
    },
    async (t) => {
      const scene = new Scene(t);
      const heard: string[] = [];
      const cm1 = scene.runs("cm-1");
      await scene.untilLed();
      scene.runs("cm-2", { onNewLeader: (identity) => heard.push(identity) });
      await scene.advance(10_000);
      cm1.crash();
      await scene.until(() => scene.election.leaders().length > 0);
      await scene.advance(5_000);
      t.expect(heard, {
        en: "cm-1 led for 10 s and crashed. cm-2's onNewLeader should be called once per leader. Calls to onNewLeader",
        zh: "cm-1 担任 Leader 10 s 后崩溃。每出现一个新 Leader，cm-2 的 onNewLeader 应被调用一次。实际的调用",
      }).toEqual(["cm-1", "cm-2"]);
    },
  );
}
