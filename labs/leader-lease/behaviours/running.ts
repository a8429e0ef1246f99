import { Solo, hang, heldBy, highest, lowest, unavailable } from "./solo";
import type { Builder } from "./student";

/** A release that was not asked for is a mistake of stage 5, whose tests explain it. */
function withoutRelease(solo: Solo): Solo {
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
      for (const random of [lowest, highest]) {
        const solo = new Solo(t, heldBy("cm-2"), { random });
        await solo.runUntil(5_000);
        pauses.push(Math.round((solo.requests[1]?.at ?? Infinity) / 100) * 100);
      }
      t.expect(
        pauses.sort((a, b) => a - b),
        {
          en: "The pause after a failed try, in ms, with the lowest and the highest random number. retryPeriod is 2000, and jitterFactor 1.2",
          zh: "随机数分别取最小值和最大值时，尝试失败之后的等待时间（ms）。retryPeriod 是 2000，jitterFactor 是 1.2",
        },
      ).toEqual([2_000, 4_400]);
      const solo = new Solo(t, undefined, { random: highest });
      await solo.runUntil(1_000);
      const from = solo.requests.length;
      solo.intercept = () =>
        solo.sim.now > 3_000 && solo.sim.now < 7_000 ? unavailable() : undefined;
      await solo.until(11_000);
      t.expect([...new Set(solo.requests.slice(from).map(({ at }) => at))], {
        en: "cm-1 leads from 0 ms on, and its requests fail between 3000 and 7000 ms. When it tried to renew, in ms",
        zh: "cm-1 从 0 ms 起担任 Leader，3000 到 7000 ms 之间的请求都失败。它尝试续约的时刻（ms）",
      }).toEqual([2_000, 4_000, 6_000, 8_000, 10_000]);
    },
  );

  lab.test(
    "lead.deadline",
    {
      en: "renewDeadline starts over after each success, and ends even a request that hangs",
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
          en: `${story.en} The callbacks until just before 26 s`,
          zh: `${story.zh}到 26 s 之前的回调`,
        }).toEqual(["0 ms: onStartedLeading"]);
        await solo.until(28_001);
        t.expect(
          solo.events.slice(1).map((event) => event.split(": ")[1]),
          {
            en: `${story.en} What has happened by 28 s, which is renewDeadline after the first failed try`,
            zh: `${story.zh}到 28 s 时，距第一次失败的尝试已满 renewDeadline，这时发生的事`,
          },
        ).toEqual(["onStoppedLeading", "run() resolved"]);
        const from = solo.requests.length;
        await solo.until(40_000);
        t.expect(solo.verbs(from), {
          en: "Requests after run() has resolved",
          zh: "run() 结束之后的请求",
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
        ["cm-2", Infinity, "waits between two tries", "在两次尝试之间等待"],
        ["cm-2", 1_000, "waits for the response to a try", "在等待一次尝试的响应"],
        ["", Infinity, "leads", "担任 Leader"],
        [
          "",
          1_000,
          "leads, and waits for the response to a renewal",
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
            en: `stop() is called at 3000 ms, while cm-1 ${en}. The callbacks, and the requests after stop()`,
            zh: `3000 ms 时调用 stop()，这时 cm-1 ${zh}。各次回调，以及 stop() 之后的请求`,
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
      en: "onNewLeader reports every change, also while the candidate leads",
      zh: "每次 Leader 变化都会调用 onNewLeader，自己担任 Leader 时也不例外",
    },
    async (t) => {
      const solo = new Solo(t, heldBy("cm-2"));
      solo.failNext("get", unavailable);
      await solo.runUntil(1_000);
      t.expect(solo.leaders, {
        en: "Calls of onNewLeader after a first try that could not read the lease",
        zh: "第一次尝试没能读到 Lease，此后 onNewLeader 的调用",
      }).toEqual([]);
      for (const holder of ["cm-2", "cm-3", "cm-2", "cm-1", "cm-3"]) {
        solo.lease = heldBy(holder);
        await solo.until(solo.sim.now + 2_000);
        t.expect(solo.leaders.splice(0), {
          en: `The holder changes between cm-1's tries: cm-2, cm-3, cm-2, cm-1, cm-3. Calls of onNewLeader after the try at ${solo.sim.now - 1_000} ms, which found ${holder}`,
          zh: `cm-1 的每两次尝试之间，持有者依次变为 cm-2、cm-3、cm-2、cm-1、cm-3。${solo.sim.now - 1_000} ms 的尝试读到 ${holder}，此后 onNewLeader 的调用`,
        }).toEqual([holder]);
      }
    },
  );
}
