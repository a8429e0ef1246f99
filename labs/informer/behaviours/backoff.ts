import type { Random } from "@reconcile/api";
import type { Builder, Context } from "./student";

/** Random numbers that are all the same. */
const always = (value: number): Random => ({
  next: () => value,
  int: (min) => min,
  pick: (items) => items[0]!,
});

function backoff(t: Context, random: Random, jitter = 1) {
  const sim = t.sim();
  const tested = new t.student.backoff.Backoff({
    clock: sim.clock,
    random,
    duration: 800,
    factor: 2,
    cap: 30_000,
    jitter,
    resetInterval: 120_000,
  });
  const steps = (count: number) => Array.from({ length: count }, () => Math.round(tested.step()));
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
      const { steps } = backoff(t, always(0.5), 0);
      t.expect(steps(8), {
        en: "Eight steps with duration 800, factor 2, cap 30,000 and no jitter",
        zh: "duration 800、factor 2、cap 30,000、无抖动：连续八次 step()",
      }).toEqual([800, 1_600, 3_200, 6_400, 12_800, 25_600, 30_000, 30_000]);
    },
  );

  lab.test(
    "backoff.jitter",
    {
      en: "Jitter extends a delay, but does not affect the next one",
      zh: "抖动只拉长这一次等待，不影响之后的",
    },
    (t) => {
      t.expect(backoff(t, always(0.5)).steps(3), {
        en: "Three steps with jitter 1, where random.next() returns 0.5. Each delay is half as long again",
        zh: "jitter 为 1，random.next() 返回 0.5：三次 step()，每次等待都延长一半",
      }).toEqual([1_200, 2_400, 4_800]);
      t.expect(backoff(t, always(0.5)).steps(8).slice(-2), {
        en: "The seventh and the eighth step. The cap of 30,000 applies before the jitter is added",
        zh: "第七次和第八次：30,000 的上限针对的是延长之前的等待",
      }).toEqual([45_000, 45_000]);
      t.expect(backoff(t, always(0)).steps(2), {
        en: "Two steps where random.next() returns 0",
        zh: "random.next() 返回 0 时的两次 step()",
      }).toEqual([800, 1_600]);
      const { sim, steps } = backoff(t, t.sim().random);
      void sim;
      const drawn = steps(4).map((delay, i) => delay / (800 * 2 ** i));
      t.expect(new Set(drawn.map((part) => part.toFixed(3))).size > 1, {
        en: "With real random numbers, whether the delays are extended by different amounts",
        zh: "随机数是真的随机时，各次等待拉长的比例是否不同",
      }).toBe(true);
    },
  );

  lab.test(
    "backoff.reset",
    {
      en: "After a quiet time, the delays start over",
      zh: "一段时间没有出错之后，退避重新从头开始",
    },
    async (t) => {
      const { sim, steps } = backoff(t, always(0), 0);
      steps(5);
      await sim.advance(119_000);
      t.expect(steps(1), {
        en: "Five steps, then 119 s without any. That is less than the resetInterval of 120,000. The next step",
        zh: "五次 step() 之后过了 119 s，还没到 resetInterval（120,000）：下一次 step()",
      }).toEqual([25_600]);
      await sim.advance(121_000);
      t.expect(steps(2), {
        en: "The next step after another 121 s",
        zh: "再过 121 s 之后的 step()",
      }).toEqual([800, 1_600]);
      await sim.advance(1_000);
      const late = new t.student.backoff.Backoff({
        clock: sim.clock,
        random: always(0.5),
        duration: 100,
        factor: 3,
        cap: 1_000,
        jitter: 0.2,
        resetInterval: 5_000,
      });
      const delays: number[] = [];
      for (const pause of [0, 1_000, 1_000, 1_000, 5_001, 1_000, 5_001]) {
        await sim.advance(pause);
        delays.push(Math.round(late.step()));
      }
      t.expect(delays, {
        en: "duration 100, factor 3, cap 1000, jitter 0.2, resetInterval 5000, and random.next() returns 0.5. Steps after pauses of 0, 1000, 1000, 1000, 5001, 1000 and 5001 ms",
        zh: "duration 100、factor 3、cap 1000、jitter 0.2、resetInterval 5000，random.next() 返回 0.5。依次间隔 0、1000、1000、1000、5001、1000、5001 ms 调用 step()",
      }).toEqual([110, 330, 990, 1_100, 110, 330, 110]);
    },
  );
}
