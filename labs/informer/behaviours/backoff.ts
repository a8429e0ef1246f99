import type { Random } from "@reconcile/api";
import { fixedRandom } from "@/labs/world/testing/fakes";
import { checkReturnType, numberType } from "@/labs/world/testing/return-type";
import { expectEach, numberCases } from "@/labs/world/testing/expect-each";
import { requireThis } from "@/labs/world/testing/given";
import type { Builder, Context } from "./student";

function backoff(t: Context, random: Random, jitter = 1) {
  const sim = t.sim();
  const tested = new t.student.backoff.Backoff(
    Object.freeze({
      clock: requireThis(t, sim.clock),
      random: requireThis(t, random),
      duration: 800,
      factor: 2,
      cap: 30_000,
      jitter,
      resetInterval: 120_000,
    }),
  );
  const steps = (count: number) =>
    Array.from({ length: count }, () =>
      Math.round(checkReturnType(t, "step", numberType, tested.step())),
    );
  return { sim, steps };
}

export function backoffTests(lab: Builder): void {
  lab.test(
    "backoff.grows",
    {
      en: "Each delay is twice as long as the last, up to the cap",
      zh: "每次等待都比上一次翻倍，直到上限",
    },
    (t) => {
      const { steps } = backoff(t, fixedRandom(0.5), 0);
      t.expect(steps(8), {
        en: "With duration 800, factor 2 and no jitter, step() should double the delay up to the cap of 30,000",
        zh: "duration 为 800、factor 为 2、没有抖动时，step() 应每次翻倍，直到上限 30000",
      }).toEqual([800, 1_600, 3_200, 6_400, 12_800, 25_600, 30_000, 30_000]);
    },
  );

  lab.test(
    "backoff.jitter",
    {
      en: "Jitter extends a delay without affecting the next one",
      zh: "抖动只拉长这一次等待，不影响之后的",
    },
    (t) => {
      t.expect(backoff(t, fixedRandom(0.5)).steps(3), {
        en: "With jitter 1 and random.next() returning 0.5, each delay should be extended by 50%",
        zh: "jitter 为 1 且 random.next() 返回 0.5 时，每次延迟都应延长 50%",
      }).toEqual([1_200, 2_400, 4_800]);
      t.expect(backoff(t, fixedRandom(0.5)).steps(8).slice(-2), {
        en: "The cap of 30,000 applies before jitter, so the seventh and eighth delays should be 45,000",
        zh: "上限 30000 针对的是加抖动之前的值，所以第七、八次的延迟应是 45000",
      }).toEqual([45_000, 45_000]);
      t.expect(backoff(t, fixedRandom(0)).steps(2), {
        en: "When random.next() returns 0, the delays should not be extended",
        zh: "random.next() 返回 0 时，延迟不应延长",
      }).toEqual([800, 1_600]);
      const { steps } = backoff(t, t.sim().random);
      const drawn = steps(4).map((delay, i) => delay / (800 * 2 ** i));
      t.expect(new Set(drawn.map((part) => part.toFixed(3))).size > 1, {
        en: "Each step should draw a new random number, so delays should be extended by different amounts",
        zh: "每次 step() 都应重新取随机数，各次延长的比例应不同",
      }).toBe(true);
    },
  );

  lab.test(
    "backoff.reset",
    {
      en: "The delay resets after resetInterval",
      zh: "经过 resetInterval 后，延迟从头开始",
    },
    async (t) => {
      const { sim, steps } = backoff(t, fixedRandom(0), 0);
      steps(5);
      await sim.advance(119_000);
      t.expect(steps(1), {
        en: "Only 119 s of the 120 s resetInterval have passed, so the sixth delay should continue to grow",
        zh: "resetInterval 是 120 秒，现在只过了 119 秒，所以第六次的延迟应继续增长",
      }).toEqual([25_600]);
      await sim.advance(121_000);
      t.expect(steps(2), {
        en: "After another 121 s, the delays should start over",
        zh: "再过 121 秒之后，延迟应从头开始",
      }).toEqual([800, 1_600]);
      await sim.advance(1_000);
      const late = new t.student.backoff.Backoff({
        clock: sim.clock,
        random: fixedRandom(0.5),
        duration: 100,
        factor: 3,
        cap: 1_000,
        jitter: 0.2,
        resetInterval: 5_000,
      });
      const delays: number[] = [];
      for (const pause of [0, 1_000, 1_000, 1_000, 5_001, 1_000, 5_001]) {
        await sim.advance(pause);
        delays.push(Math.round(checkReturnType(t, "step", numberType, late.step())));
      }
      expectEach(
        t,
        delays,
        {
          en: "The backoff has duration 100, factor 3, cap 1000 and resetInterval 5000, and jitter adds 10%. The fifth and seventh steps follow pauses of 5001 ms, so they should start over",
          zh: "duration 为 100、factor 为 3、cap 为 1000、resetInterval 为 5000，抖动固定延长 10%。第五次和第七次 step() 之前都间隔了 5001 ms，所以应从头开始",
        },
        numberCases(7, { en: "The delay of step #", zh: "第 # 次 step() 的结果" }),
      ).toEqual([110, 330, 990, 1_100, 110, 330, 110]);
    },
  );
}
