import { newTooManyRequests } from "@reconcile/api";
import { fixedRandom } from "@/labs/world/testing/fakes";
import { expectEach, nameCases, numberCases } from "@/labs/world/testing/expect-each";
import type { Builder, Context } from "./student";

/** The delays for failures at these times in seconds, if `random.next()` always returns `chance`. */
export function delays(
  t: Context,
  chance: number,
  seconds: number[],
  error = new Error("connection refused"),
): number[] {
  const backoff = t.student.backoff.newBackoff(fixedRandom(chance));
  return seconds.map((second) => Math.round(backoff.delay(error, second * 1000)));
}

const inARow = [0, 2, 5, 10, 20, 40, 80, 130];

export function backoffTests(lab: Builder): void {
  lab.test(
    "backoff.doubles",
    { en: "The delay doubles from 0.8 s up to 30 s", zh: "等待时间从 0.8 s 起翻倍，到 30 s 为止" },
    (t) => {
      t.expect(delays(t, 0, inARow), {
        en: "With random.next() at 0, the delays for eight failures in a row should double from 800 ms up to 30 s",
        zh: "random.next() 为 0 时，连续八次失败的等待时间应从 800 ms 起翻倍，到 30 s 为止",
      }).toEqual([800, 1_600, 3_200, 6_400, 12_800, 25_600, 30_000, 30_000]);
    },
  );
  lab.test(
    "backoff.jitter",
    {
      en: "Jitter is added to every delay, even at the cap",
      zh: "每次等待都加抖动，到了上限也不例外",
    },
    (t) => {
      t.expect(delays(t, 0.5, inARow), {
        en: "With random.next() at 0.5, each delay should be 1.5 times its base, even at the cap",
        zh: "random.next() 为 0.5 时，每次等待都应是基数的 1.5 倍，到了上限也一样",
      }).toEqual([1_200, 2_400, 4_800, 9_600, 19_200, 38_400, 45_000, 45_000]);
    },
  );
  lab.test(
    "backoff.resets",
    {
      en: "The delay resets after more than two minutes without a failure",
      zh: "超过两分钟没有失败，等待时间就会重置",
    },
    (t) => {
      expectEach(
        t,
        delays(t, 0, [0, 100, 200, 321, 322]),
        {
          en: "Failures occurred at 0, 100, 200, 321 and 322 s. The gap of 121 s should reset the delay",
          zh: "在 0、100、200、321、322 s 各失败一次。中间 121 s 的间隔应让等待时间重置",
        },
        nameCases([0, 100, 200, 321, 322], {
          en: "The delay after the failure at # s",
          zh: "# s 那次失败后的等待时间",
        }),
      ).toEqual([800, 1_600, 3_200, 800, 1_600]);
    },
  );
  lab.test(
    "backoff.retry-after",
    { en: "Retry-After is a minimum, and gets jitter too", zh: "Retry-After 是下限，同样要加抖动" },
    (t) => {
      t.expect(delays(t, 0.5, [0, 4, 8], newTooManyRequests("try again later", 2)), {
        en: "Three responses had Retry-After: 2, and random.next() is 0.5. Each delay should be 1.5 times the longer of 2 s and the base",
        zh: "连续三次收到 Retry-After: 2，random.next() 为 0.5。每次等待应是 2 s 和基数中较长者的 1.5 倍",
      }).toEqual([3_000, 3_000, 4_800]);
    },
  );

  lab.test(
    "backoff.boundary",
    {
      en: "A gap of exactly two minutes doesn't reset the delay",
      zh: "间隔恰好两分钟时，等待时间不重置",
    },
    (t) => {
      expectEach(
        t,
        delays(t, 0, [1_000, 1_120, 1_240.001]),
        {
          en: "The second failure came exactly 120 s after the first, and the third 120.001 s after that. Only the third should reset the delay",
          zh: "第二次失败距第一次恰好 120 s，第三次又过了 120.001 s。只有第三次应重置等待时间",
        },
        numberCases(3, { en: "The delay after failure #", zh: "第 # 次失败后的等待时间" }),
      ).toEqual([800, 1_600, 800]);
    },
  );

  lab.test(
    "backoff.long-outage",
    {
      en: "The delay stays at the cap in a long outage",
      zh: "长时间故障时，等待时间一直保持在上限",
    },
    (t) => {
      const seconds = Array.from({ length: 40 }, (_, i) => i * 30);
      t.expect([...new Set(delays(t, 0, seconds).slice(6))], {
        en: "From the 7th to the 40th failure in a row, every delay should be 30 s. Distinct delays",
        zh: "连续失败时，第 7 次到第 40 次都应等待 30 s。出现过的等待时间",
      }).toEqual([30_000]);
    },
  );

  lab.test(
    "backoff.long-retry-after",
    {
      en: "Retry-After can exceed the cap, and affects only the delay for that failure",
      zh: "Retry-After 可以超过上限，且只对这一次失败有效",
    },
    (t) => {
      const backoff = t.student.backoff.newBackoff(fixedRandom(0));
      const busy = newTooManyRequests("try again later", 60);
      const refused = new Error("connection refused");
      expectEach(
        t,
        [busy, refused, busy, refused].map((error, i) => backoff.delay(error, i * 100_000)),
        {
          en: "Four failures came 100 s apart. The first and third had Retry-After: 60, which should not affect the other delays",
          zh: "四次失败各相隔 100 s。第一次和第三次带有 Retry-After: 60，不应影响另外两次的等待时间",
        },
        numberCases(4, { en: "The delay after failure #", zh: "第 # 次失败后的等待时间" }),
      ).toEqual([60_000, 1_600, 60_000, 6_400]);
    },
  );

  lab.test(
    "backoff.independent",
    {
      en: "Each backoff object has its own state, and each delay gets new jitter",
      zh: "每个退避对象有自己的状态，每次等待有自己的抖动",
    },
    (t) => {
      let chance = 0;
      const [a, b] = [0, 1].map(() => t.student.backoff.newBackoff({ next: () => chance }));
      const seen = (
        [
          [a, 0],
          [a, 0.5],
          [b, 0.25],
          [a, 0],
        ] as const
      ).map(([policy, next], second) => {
        chance = next;
        return policy?.delay(new Error("connection refused"), second * 1000);
      });
      expectEach(
        t,
        seen,
        {
          en: "The test created two backoffs, A and B, and reported failures to A, A, B and A. random.next() returned 0, 0.5, 0.25 and 0",
          zh: "测试创建了 A、B 两个退避对象，依次向 A、A、B、A 报告失败，random.next() 依次为 0、0.5、0.25、0",
        },
        numberCases(4, { en: "The delay after failure #", zh: "第 # 次失败后的等待时间" }),
      ).toEqual([800, 2_400, 1_000, 3_200]);
    },
  );
}
