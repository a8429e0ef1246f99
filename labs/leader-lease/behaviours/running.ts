import { highestRandom, lowestRandom } from "@/labs/world/testing/fakes";
import { Solo, hang, heldBy, unavailable } from "./solo";
import type { Builder } from "./student";

/** A release that was not asked for is a mistake of stage 5, whose tests explain it. */
export function withoutRelease(solo: Solo): Solo {
  solo.elector.release = async () => true;
  return solo;
}

/** Stage 4: the callbacks of `run`, and its exact times. */
export function runTests(lab: Builder): void {
  lab.test(
    "lead.pauses",
    {
      en: "Only a waiting candidate adds jitter to retryPeriod",
      zh: "只有等待中的候选者才在 retryPeriod 上加抖动",
    },
    async (t) => {
      const pauses: number[] = [];
      for (const random of [lowestRandom, highestRandom]) {
        const solo = new Solo(t, heldBy("cm-2"), { random });
        await solo.runUntil(5_000);
        pauses.push(Math.round((solo.requests[1]?.at ?? Infinity) / 100) * 100);
      }
      t.expect(
        pauses.sort((a, b) => a - b),
        {
          en: "retryPeriod is 2000 and jitterFactor is 1.2. The wait after a failed attempt should range from 2000 to 4400 ms. Waits for the lowest and highest random number",
          zh: "retryPeriod 是 2000，jitterFactor 是 1.2，尝试失败后应等待 2000～4400 ms。随机数取最小值和最大值时的等待时间",
        },
      ).toEqual([2_000, 4_400]);
      const solo = new Solo(t, undefined, { random: highestRandom });
      await solo.runUntil(1_000);
      const from = solo.requests.length;
      solo.intercept = () =>
        solo.sim.now > 3_000 && solo.sim.now < 7_000 ? unavailable() : undefined;
      await solo.until(11_000);
      t.expect([...new Set(solo.requests.slice(from).map(({ at }) => at))], {
        en: "cm-1 became leader at 0 ms, and its requests failed from 3000 to 7000 ms. It should try to renew every 2000 ms, without jitter. Attempt times",
        zh: "cm-1 在 0 ms 当选，3000～7000 ms 之间的请求都失败。它应每隔 2000 ms 尝试续约，不加抖动。各次尝试的时刻",
      }).toEqual([2_000, 4_000, 6_000, 8_000, 10_000]);
    },
  );

  lab.test(
    "lead.deadline",
    {
      en: "renewDeadline restarts after each success, and applies even if a request hangs",
      zh: "每次续约成功后 renewDeadline 重新计时，请求卡住也照样到期",
    },
    async (t) => {
      for (const [fault, en, zh] of [
        [unavailable, "fails", "都失败"],
        [hang, "hangs", "都卡住"],
      ] as const) {
        const solo = withoutRelease(new Solo(t));
        solo.intercept = () => {
          const { now } = solo.sim;
          if (now > 17_000) return fault();
          return now % 8_000 > 1_000 ? unavailable() : undefined;
        };
        await solo.runUntil(25_999);
        const story = {
          en: `cm-1's renewals succeed only at 8 s and at 16 s. After that, every request ${en}.`,
          zh: `cm-1 只在 8 s 和 16 s 时续约成功，此后的请求${zh}。`,
        };
        t.expect(solo.events, {
          en: `${story.en} cm-1 should still be leading just before 26 s. Callbacks so far`,
          zh: `${story.zh}在 26 s 之前，cm-1 应当仍是 Leader。已发生的回调`,
        }).toEqual(["0 ms: onStartedLeading"]);
        await solo.until(28_001);
        t.expect(
          solo.events.slice(1).map((event) => event.split(": ")[1]),
          {
            en: `${story.en} By 28 s, renewDeadline has passed since the first failed attempt, so cm-1 should have stepped down. Events`,
            zh: `${story.zh}到 28 s 时，距第一次失败已满 renewDeadline，cm-1 应已退位。发生的事件`,
          },
        ).toEqual(["onStoppedLeading", "run() resolved"]);
        const from = solo.requests.length;
        await solo.until(40_000);
        t.expect(solo.verbs(from), {
          en: "No requests should be sent after run() resolves",
          zh: "run() 结束之后不应再发请求",
        }).toEqual([]);
      }
    },
  );

  lab.test(
    "lead.stop",
    {
      en: "stop ends run at once, with one call of onStoppedLeading",
      zh: "stop 立即结束 run，并调用一次 onStoppedLeading",
    },
    async (t) => {
      for (const [holder, hangsFrom, en, zh] of [
        ["cm-2", Infinity, "was waiting between attempts", "在两次尝试之间等待"],
        ["cm-2", 1_000, "was waiting for a response to its attempt", "在等待一次尝试的响应"],
        ["", Infinity, "was the leader", "担任 Leader"],
        [
          "",
          1_000,
          "was the leader and waiting for a renewal response",
          "担任 Leader，正在等待续约的响应",
        ],
      ] as const) {
        const solo = withoutRelease(new Solo(t, heldBy(holder)));
        solo.intercept = () => (solo.sim.now > hangsFrom ? hang() : undefined);
        await solo.runUntil(3_000);
        const from = solo.requests.length;
        solo.elector.stop();
        await solo.until(20_000);
        t.expect(
          { events: solo.events, requests: solo.verbs(from) },
          {
            en: `stop() was called at 3000 ms, while cm-1 ${en}. run() should call onStoppedLeading once and resolve immediately, with no more requests`,
            zh: `3000 ms 时调用了 stop()，这时 cm-1 ${zh}。run() 应调用一次 onStoppedLeading 并立即结束，不再发请求`,
          },
        ).toEqual({
          events: [
            ...(holder === "" ? ["0 ms: onStartedLeading"] : []),
            "3000 ms: onStoppedLeading",
            "3000 ms: run() resolved",
          ],
          requests: [],
        });
      }
    },
  );

  lab.test(
    "lead.told-always",
    {
      en: "onNewLeader reports every change, even while the candidate leads",
      zh: "每次 Leader 变化都会调用 onNewLeader，自己担任 Leader 时也不例外",
    },
    async (t) => {
      const solo = new Solo(t, heldBy("cm-2"));
      solo.failNext("get", unavailable);
      await solo.runUntil(1_000);
      t.expect(solo.leaders, {
        en: "The first attempt could not read the lease, so onNewLeader should not be called",
        zh: "第一次尝试没能读到 Lease，不应调用 onNewLeader",
      }).toEqual([]);
      for (const holder of ["cm-2", "cm-3", "cm-2", "cm-1", "cm-3"]) {
        solo.lease = heldBy(holder);
        await solo.until(solo.sim.now + 2_000);
        t.expect(solo.leaders.splice(0), {
          en: `The holder changed before each of cm-1's attempts. The attempt at ${solo.sim.now - 1_000} ms found ${holder}, so onNewLeader should report it once. Calls to onNewLeader`,
          zh: `cm-1 每次尝试之前，持有者都变了。${solo.sim.now - 1_000} ms 的尝试读到 ${holder}，onNewLeader 应报告一次。实际的调用`,
        }).toEqual([holder]);
      }
    },
  );
}
