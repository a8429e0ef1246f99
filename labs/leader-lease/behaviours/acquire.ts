import { newServiceUnavailable } from "@reconcile/api";
import { booleanType, checkReturnType } from "@/labs/world/testing/return-type";
import { expectEach } from "@/labs/world/testing/expect-each";
import { Scene } from "./scene";
import type { Builder } from "./student";

const hour = 3_600_000;

export function acquireTests(lab: Builder): void {
  lab.test(
    "acquire.first",
    {
      en: "A candidate creates the lease if there is none",
      zh: "没有 Lease，候选者就为自己创建一个",
    },
    async (t) => {
      const scene = new Scene(t);
      const cm1 = scene.candidate("cm-1");
      const outcome = await cm1.tries();
      const { acquireTime, renewTime, ...rest } = scene.lease;
      t.expect(
        {
          result: outcome,
          lease: rest,
          times: acquireTime !== undefined && acquireTime === renewTime,
        },
        {
          en: "There was no lease, so cm-1 should create one, with equal acquireTime and renewTime",
          zh: "Lease 不存在，cm-1 应当创建它，且 acquireTime 与 renewTime 相同",
        },
      ).toEqual({
        result: "acquired",
        lease: { holderIdentity: "cm-1", leaseDurationSeconds: 15, leaseTransitions: 0 },
        times: true,
      });
    },
  );

  lab.test(
    "acquire.held",
    {
      en: "A candidate does not take a lease that another has just renewed",
      zh: "不抢占别人刚续约的 Lease",
    },
    async (t) => {
      const scene = new Scene(t);
      await scene.writes({ holderIdentity: "cm-2", leaseDurationSeconds: 15 });
      const cm1 = scene.candidate("cm-1");
      expectEach(
        t,
        [await cm1.tries(), cm1.elector.getLeader(), scene.requests()],
        {
          en: "cm-2 holds the lease, so cm-1 should only read it and note the leader",
          zh: "Lease 属于 cm-2，cm-1 只应读取它并记下 Leader",
        },
        [
          { en: "The result of the attempt", zh: "尝试的结果" },
          "getLeader()",
          { en: "Requests sent", zh: "发出的请求" },
        ],
      ).toEqual(["not acquired", "cm-2", ["get"]]);
    },
  );

  lab.test(
    "acquire.free",
    {
      en: "A lease with no holder is acquired immediately",
      zh: "没有持有者的 Lease 可以立即获取",
    },
    async (t) => {
      const scene = new Scene(t);
      await scene.writes({ holderIdentity: "", leaseDurationSeconds: 1, leaseTransitions: 4 });
      const cm1 = scene.candidate("cm-1");
      const outcome = await cm1.tries();
      const { holderIdentity, leaseTransitions } = scene.lease;
      t.expect(
        { result: outcome, lease: { holderIdentity, leaseTransitions } },
        {
          en: "The previous leader released the lease. cm-1 should acquire it and increment leaseTransitions",
          zh: "上一个 Leader 已释放 Lease。cm-1 应获取它，并把 leaseTransitions 加一",
        },
      ).toEqual({ result: "acquired", lease: { holderIdentity: "cm-1", leaseTransitions: 5 } });
    },
  );

  lab.test(
    "acquire.expired",
    {
      en: "An expired lease is taken over",
      zh: "没人续约的 Lease，到期后被接管",
    },
    async (t) => {
      const scene = new Scene(t);
      await scene.writes({ holderIdentity: "cm-2", leaseDurationSeconds: 15, leaseTransitions: 1 });
      const cm1 = scene.candidate("cm-1");
      const outcomes = [`at first: ${await cm1.tries()}`];
      await scene.advance(14_500);
      outcomes.push(`after 14.5 s: ${await cm1.tries()}`);
      await scene.advance(1_000);
      outcomes.push(`after 15.5 s: ${await cm1.tries()}`);
      const { holderIdentity, leaseTransitions } = scene.lease;
      t.expect([...outcomes, `${holderIdentity}, ${leaseTransitions} transitions`], {
        en: "cm-2 crashed while holding a 15 s lease. cm-1 should acquire it only after seeing no change for 15 s. Results of three attempts, followed by the stored lease",
        zh: "cm-2 持有期限为 15 s 的 Lease 时崩溃了。cm-1 应在 15 s 没看到变化之后才获取它。三次尝试的结果和最终的 Lease",
      }).toEqual([
        "at first: not acquired",
        "after 14.5 s: not acquired",
        "after 15.5 s: acquired",
        "cm-1, 2 transitions",
      ]);
    },
  );

  lab.test(
    "acquire.watching",
    {
      en: "Each renewal restarts the wait",
      zh: "每次续约都让等待重新开始",
    },
    async (t) => {
      const scene = new Scene(t);
      const cm1 = scene.candidate("cm-1");
      const outcomes: string[] = [];
      for (let i = 0; i < 5; i++) {
        await scene.writes({ holderIdentity: "cm-2", leaseDurationSeconds: 15 });
        outcomes.push(await cm1.tries());
        await scene.advance(10_000);
      }
      t.expect(outcomes, {
        en: "cm-2 renewed its lease every 10 s, so cm-1 should never acquire it. Update observedTime whenever the lease changes. Results of cm-1's attempts",
        zh: "cm-2 每 10 s 续约一次，cm-1 不应获取到 Lease。每次看到 Lease 变化，都要更新 observedTime。cm-1 各次尝试的结果",
      }).toEqual(Array.from({ length: 5 }, () => "not acquired"));
    },
  );

  lab.test(
    "acquire.clocks",
    {
      en: "Election works when clocks differ by an hour",
      zh: "时钟相差一小时也不影响选主",
    },
    async (t) => {
      for (const [ahead, words] of [
        [hour, { en: "an hour ahead", zh: "快一小时" }],
        [-hour, { en: "an hour behind", zh: "慢一小时" }],
      ] as const) {
        const scene = new Scene(t);
        await scene.writes({ holderIdentity: "cm-2", leaseDurationSeconds: 15 });
        const cm1 = scene.candidate("cm-1", { clock: { ahead } });
        const first = await cm1.tries();
        await scene.advance(16_000);
        t.expect(
          { "at first": first, "after 16 s": await cm1.tries() },
          {
            en: `cm-1's clock is ${words.en}, and cm-2 has just renewed the lease. cm-1 should acquire it only after waiting by its own clock. Do not compare renewTime with the local time`,
            zh: `cm-1 的时钟${words.zh}，cm-2 刚刚续约。cm-1 应按自己的时钟等满期限再获取，不要拿 renewTime 与本地时间比较`,
          },
        ).toEqual({ "at first": "not acquired", "after 16 s": "acquired" });
      }
    },
  );

  lab.test(
    "acquire.duration",
    {
      en: "Expiry uses the duration in the lease, not the candidate's own setting",
      zh: "Lease 的有效期以 Lease 里写的为准",
    },
    async (t) => {
      const scene = new Scene(t);
      await scene.writes({ holderIdentity: "cm-2", leaseDurationSeconds: 60 });
      const cm1 = scene.candidate("cm-1");
      await cm1.tries();
      await scene.advance(30_000);
      const after30 = await cm1.tries();
      await scene.advance(31_000);
      t.expect(
        { "after 30 s": after30, "after 61 s": await cm1.tries() },
        {
          en: "cm-2 stopped renewing its 60 s lease. cm-1 should wait the full 60 s, even though its own leaseDuration is 15 s",
          zh: "cm-2 不再为期限 60 s 的 Lease 续约。尽管 cm-1 自己的 leaseDuration 是 15 s，它也应等满 60 s",
        },
      ).toEqual({ "after 30 s": "not acquired", "after 61 s": "acquired" });
    },
  );

  lab.test(
    "acquire.renew",
    {
      en: "A renewal changes renewTime, and nothing else",
      zh: "续约只改变 renewTime",
    },
    async (t) => {
      const scene = new Scene(t);
      const cm1 = scene.candidate("cm-1");
      await cm1.tries();
      const before = scene.lease;
      await scene.advance(2_000);
      const outcome = await cm1.tries();
      const after = scene.lease;
      t.expect(
        {
          result: outcome,
          lease: {
            ...after,
            renewTime: after.renewTime === before.renewTime ? "the same" : "newer",
          },
        },
        {
          en: "cm-1 renewed its lease after 2 s. Only renewTime should change",
          zh: "cm-1 在 2 s 后续约，只有 renewTime 应当改变",
        },
      ).toEqual({ result: "acquired", lease: { ...before, renewTime: "newer" } });
    },
  );

  lab.test(
    "acquire.race",
    {
      en: "When two candidates race for an expired lease, only one wins",
      zh: "两个候选者同时争抢到期的 Lease，只有一个成功",
    },
    async (t) => {
      const scene = new Scene(t);
      await scene.writes({ holderIdentity: "cm-0", leaseDurationSeconds: 15 });
      const rivals = [scene.candidate("cm-1"), scene.candidate("cm-2")];
      const bothTry = () =>
        scene.sim.drive(() =>
          Promise.all(rivals.map(({ elector }) => elector.tryAcquireOrRenew())),
        );
      await bothTry();
      await scene.advance(16_000);
      const outcomes = await bothTry();
      for (const outcome of outcomes) checkReturnType(t, "tryAcquireOrRenew", booleanType, outcome);
      t.expect(outcomes.filter((has) => has).length, {
        en: "cm-1 and cm-2 both read an expired lease and tried to update it. Exactly one should succeed. Number of successes",
        zh: "cm-1 和 cm-2 都读到 Lease 已到期，并都尝试更新。应当恰好有一个成功。成功的个数",
      }).toBe(1);
    },
  );

  lab.test(
    "acquire.errors",
    {
      en: "An API server error makes the attempt return false",
      zh: "API Server 报错时，这次尝试返回 false",
    },
    async (t) => {
      const scene = new Scene(t);
      const cm1 = scene.candidate("cm-1");
      const { faults } = scene.election.world;
      faults.next({ verb: "get" }, newServiceUnavailable("etcd has no leader"));
      const outcomes = [await cm1.tries()];
      faults.next({ verb: "create" }, newServiceUnavailable("etcd has no leader"));
      outcomes.push(await cm1.tries(), await cm1.tries());
      t.expect(outcomes, {
        en: "The first get and the first create failed with 503. tryAcquireOrRenew should not throw, and should succeed only when its write does. Results of three attempts",
        zh: "第一次 get 和第一次 create 都返回了 503。tryAcquireOrRenew 不应抛出错误，写入成功才算获取成功。三次尝试的结果",
      }).toEqual(["not acquired", "not acquired", "acquired"]);
    },
  );

  lab.test(
    "acquire.one-request",
    {
      en: "The holder renews with one request",
      zh: "持有者续约只需一个请求",
    },
    async (t) => {
      const scene = new Scene(t);
      const cm1 = scene.candidate("cm-1");
      await cm1.tries();
      for (let i = 0; i < 2; i++) {
        await scene.advance(2_000);
        await cm1.tries();
      }
      t.expect(scene.requests(), {
        en: "cm-1 acquired the lease and renewed it twice. A renewal should need only an update, with no get. Requests sent",
        zh: "cm-1 获取 Lease 后续约了两次。续约应只发一个 update，不需要 get。发出的请求",
      }).toEqual(["get", "create", "update", "update"]);
    },
  );

  lab.test(
    "acquire.outrun",
    {
      en: "If a direct update fails, the holder rereads the lease to see whether it still holds it",
      zh: "续约失败就重新读取：Lease 可能还是自己的，也可能已经丢了",
    },
    async (t) => {
      const scene = new Scene(t);
      const cm1 = scene.candidate("cm-1");
      await cm1.tries();
      scene.election.world.faults.next({ verb: "update" }, "outrun");
      const from = scene.requests().length;
      const outcomes: unknown[] = [await cm1.tries(), ...scene.requests(from)];
      await scene.writes({ holderIdentity: "cm-2", leaseDurationSeconds: 15 });
      outcomes.push(await cm1.tries(), `leader: ${cm1.elector.getLeader()}`);
      t.expect(outcomes, {
        en: "A user labeled the Lease, so cm-1's renewal hit a conflict; it should reread and renew. Then cm-2 took the lease, so the next attempt should fail. Result and requests of the first attempt, followed by the result of the second",
        zh: "有人给 Lease 加了标签，cm-1 续约时遇到冲突，应重新读取后再续约。随后 cm-2 拿走了 Lease，下一次尝试应当失败。第一次的结果、它发出的请求和第二次的结果",
      }).toEqual(["acquired", "update", "get", "update", "not acquired", "leader: cm-2"]);
    },
  );
}
