import { Solo, heldBy, unavailable } from "./solo";
import type { Builder } from "./student";

/** Stage 3: the exact record that a try writes, and the exact moment at which it may. */
export function tryTests(lab: Builder): void {
  lab.test(
    "acquire.record",
    {
      en: "A new holder writes its own timestamps and lease duration",
      zh: "新的持有者写入自己的时间和有效期",
    },
    async (t) => {
      for (const [lease, leaseTransitions] of [
        [undefined, 0],
        [heldBy("", { leaseDurationSeconds: 60 }), 4],
        [{}, 1],
      ] as const) {
        const solo = new Solo(t, lease, { leaseDuration: 30_000 });
        await solo.until(1_500);
        await solo.tries();
        const now = t.student.micro_time.microTime(1_500);
        const found = JSON.stringify(lease) ?? "NotFound";
        t.expect(solo.lease, {
          en: `cm-1, whose leaseDuration is 30 s, read ${found} at 1500 ms. It should write its own timestamps and lease duration. Stored lease`,
          zh: `cm-1 的 leaseDuration 是 30 s，它在 1500 ms 时读到 ${found}，应写入自己的时间和有效期。存储的 Lease`,
        }).toEqual({
          holderIdentity: "cm-1",
          leaseDurationSeconds: 30,
          acquireTime: now,
          renewTime: now,
          leaseTransitions,
        });
        const { observedRecord, observedTime } = solo.elector;
        t.expect(
          { observedRecord, observedTime },
          {
            en: "After writing the lease at 1500 ms, cm-1 should update observedRecord and observedTime",
            zh: "cm-1 在 1500 ms 写入 Lease 后，应更新 observedRecord 和 observedTime",
          },
        ).toEqual({ observedRecord: solo.lease!, observedTime: 1_500 });
      }
    },
  );

  lab.test(
    "acquire.boundary",
    {
      en: "A lease expires exactly leaseDurationSeconds after the last observed change",
      zh: "从最后一次看到变化算起，恰好满有效期时 Lease 到期",
    },
    async (t) => {
      const solo = new Solo(t, heldBy("cm-2"));
      await solo.tries();
      await solo.until(10_000);
      solo.lease = heldBy("cm-10");
      await solo.tries();
      for (const ms of [24_999, 25_000]) {
        await solo.until(ms);
        t.expect(await solo.tries(), {
          en: `At 10,000 ms cm-1 saw only the holder change, from cm-2 to cm-10. Any change restarts the 15 s countdown, so the lease should expire at exactly 25,000 ms. Result at ${ms} ms`,
          zh: `10,000 ms 时 cm-1 看到持有者从 cm-2 变成 cm-10，其他字段没变。任何变化都会重新计时 15 s，所以 Lease 应恰好在 25,000 ms 到期。${ms} ms 时尝试的结果`,
        }).toBe(ms === 25_000);
      }
      t.expect(solo.lease?.acquireTime, {
        en: "cm-1 took over at 25,000 ms, so acquireTime should be that time",
        zh: "cm-1 在 25,000 ms 接管，acquireTime 应是这个时刻",
      }).toBe(t.student.micro_time.microTime(25_000));
    },
  );

  lab.test(
    "acquire.own",
    {
      en: "A lease with the candidate's own name is renewed, even after a restart or a long pause",
      zh: "Lease 上是自己的名字就续约，重启或长时间停顿之后也一样",
    },
    async (t) => {
      const solo = new Solo(t, heldBy("cm-1"));
      for (const [ms, verbs, story] of [
        [
          1_000,
          ["get", "update"],
          {
            en: "cm-1 has restarted, and the lease still has its name",
            zh: "cm-1 重启了，Lease 上仍是它的名字",
          },
        ],
        [
          15_000,
          ["update"],
          { en: "cm-1 renewed its lease 14 s ago", zh: "cm-1 在 14 s 之前续约过" },
        ],
        [
          29_000,
          ["update"],
          {
            en: "cm-1 renewed its lease 28 s ago, and again 14 s ago",
            zh: "cm-1 在 28 s 和 14 s 之前各续约过一次",
          },
        ],
        [
          45_000,
          ["get", "update"],
          {
            en: "cm-1's lease has expired, so cm-1 must read it first",
            zh: "cm-1 的 Lease 已经到期，所以要先读取",
          },
        ],
      ] as const) {
        await solo.until(ms);
        const from = solo.requests.length;
        t.expect(
          { result: await solo.tries(), requests: solo.verbs(from), lease: solo.lease },
          {
            en: `${story.en}. Its attempt at ${ms} ms should succeed and change only renewTime`,
            zh: `${story.zh}。它在 ${ms} ms 的尝试应当成功，且只改变 renewTime`,
          },
        ).toEqual({
          result: true,
          requests: [...verbs],
          lease: heldBy("cm-1", { renewTime: t.student.micro_time.microTime(ms) }),
        });
      }
    },
  );

  lab.test(
    "acquire.failed-requests",
    {
      en: "A failed request does not change the observed state",
      zh: "失败的请求不会改变候选者已知的信息",
    },
    async (t) => {
      for (const [verb, lease] of [
        ["get", undefined],
        ["create", undefined],
        ["get", heldBy("")],
        ["update", heldBy("")],
      ] as const) {
        const solo = new Solo(t, lease);
        solo.failNext(verb, unavailable);
        t.expect(
          { result: await solo.tries(), isLeader: solo.elector.isLeader(), lease: solo.lease },
          {
            en: `${lease ? "The lease had no holder" : "There was no lease"}, and ${verb} failed with 503. cm-1's attempt should return false and change nothing`,
            zh: `${lease ? "Lease 没有持有者" : "还没有 Lease"}，${verb} 返回了 503。cm-1 的尝试应返回 false，不做任何改动`,
          },
        ).toEqual({ result: false, isLeader: false, lease });
      }
      const solo = new Solo(t);
      await solo.tries();
      solo.failNext("update", unavailable);
      t.expect(await solo.tries(), {
        en: "cm-1 holds the lease, and its direct update failed with 503. It should fall back to reading the lease, and then succeed",
        zh: "cm-1 持有 Lease，直接更新时得到 503。它应改为先读取再更新，最终成功",
      }).toBe(true);
      const known = { ...solo.elector.observedRecord };
      await solo.until(2_000);
      solo.intercept = unavailable;
      t.expect(
        {
          result: await solo.tries(),
          record: solo.elector.observedRecord,
          time: solo.elector.observedTime,
        },
        {
          en: "cm-1 renewed at 0 ms, and every request failed at 2000 ms. The attempt should return false and leave observedRecord and observedTime unchanged",
          zh: "cm-1 在 0 ms 续约，2000 ms 时所有请求都失败。这次尝试应返回 false，observedRecord 和 observedTime 保持不变",
        },
      ).toEqual({ result: false, record: known, time: 0 });
    },
  );
}
