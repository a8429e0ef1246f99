import { newTooManyRequests } from "@reconcile/api";
import type { Builder, Context } from "./student";

/** The delays for failures at these times in seconds, if `random.next()` always returns `chance`. */
function delays(
  t: Context,
  chance: number,
  seconds: number[],
  error = new Error("connection refused"),
): number[] {
  const backoff = t.student.backoff.newBackoff({ next: () => chance });
  return seconds.map((second) => Math.round(backoff.delay(error, second * 1000)));
}

const inARow = [0, 2, 5, 10, 20, 40, 80, 130];

export function backoffTests(lab: Builder): void {
  lab.test(
    "backoff.doubles",
    { en: "The delay doubles from 0.8 s up to 30 s", zh: "等待时间从 0.8 s 起翻倍，到 30 s 为止" },
    (t) => {
      t.expect(delays(t, 0, inARow), {
        en: "Delays for eight failures in a row, when random.next() is 0",
        zh: "random.next() 为 0 时，连续八次失败的等待时间",
      }).toEqual([800, 1_600, 3_200, 6_400, 12_800, 25_600, 30_000, 30_000]);
    },
  );
  lab.test(
    "backoff.jitter",
    {
      en: "Jitter stretches every delay, even at the cap",
      zh: "每次等待都加抖动，到了上限也不例外",
    },
    (t) => {
      t.expect(delays(t, 0.5, inARow), {
        en: "Delays for eight failures in a row, when random.next() is 0.5",
        zh: "random.next() 为 0.5 时，连续八次失败的等待时间",
      }).toEqual([1_200, 2_400, 4_800, 9_600, 19_200, 38_400, 45_000, 45_000]);
    },
  );
  lab.test(
    "backoff.resets",
    { en: "Two minutes without a failure reset the delay", zh: "两分钟没有失败，就从头算起" },
    (t) => {
      t.expect(delays(t, 0, [0, 100, 200, 321, 322]), {
        en: "Delays for failures at 0, 100, 200, 321 and 322 s",
        zh: "在 0、100、200、321、322 s 失败时的等待时间",
      }).toEqual([800, 1_600, 3_200, 800, 1_600]);
    },
  );
  lab.test(
    "backoff.retry-after",
    { en: "Retry-After is a minimum, and gets jitter too", zh: "Retry-After 是下限，同样要加抖动" },
    (t) => {
      t.expect(delays(t, 0.5, [0, 4, 8], newTooManyRequests("try again later", 2)), {
        en: "Delays for three responses with Retry-After: 2, when random.next() is 0.5",
        zh: "random.next() 为 0.5 时，连续三次收到 Retry-After: 2 的等待时间",
      }).toEqual([3_000, 3_000, 4_800]);
    },
  );

  lab.test(
    "backoff.boundary",
    { en: "Exactly two minutes are not enough for a reset", zh: "恰好两分钟还不够重置" },
    (t) => {
      t.expect(delays(t, 0, [1_000, 1_120, 1_240.001]), {
        en: "Delays for a failure, one exactly 120 s later, and one 120.001 s after that",
        zh: "一次失败、恰好 120 s 后再失败、又过 120.001 s 再失败，三次的等待时间",
      }).toEqual([800, 1_600, 800]);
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
        en: "The distinct delays from the 7th to the 40th failure in a row",
        zh: "连续失败时，第 7 次到第 40 次出现过的等待时间",
      }).toEqual([30_000]);
    },
  );

  lab.test(
    "backoff.long-retry-after",
    {
      en: "Retry-After can exceed the cap, and applies only to its own failure",
      zh: "Retry-After 可以超过上限，且只对这一次失败有效",
    },
    (t) => {
      const backoff = t.student.backoff.newBackoff({ next: () => 0 });
      const [busy, refused] = [
        newTooManyRequests("try again later", 60),
        new Error("connection refused"),
      ];
      t.expect(
        [busy, refused, busy, refused].map((error, i) => backoff.delay(error, i * 100_000)),
        {
          en: "Delays for four failures 100 s apart. The first and the third have Retry-After: 60",
          zh: "四次失败各相隔 100 s，第一次和第三次带有 Retry-After: 60。各次的等待时间",
        },
      ).toEqual([60_000, 1_600, 60_000, 6_400]);
    },
  );

  lab.test(
    "backoff.independent",
    {
      en: "Each policy has its own state, and each delay its own jitter",
      zh: "每个策略有自己的状态，每次等待有自己的抖动",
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
      t.expect(seen, {
        en: "Delays for failures of the policies a, a, b and a, while random.next() is 0, 0.5, 0.25 and 0",
        zh: "策略 a、a、b、a 依次失败，random.next() 依次为 0、0.5、0.25、0 时的等待时间",
      }).toEqual([800, 2_400, 1_000, 3_200]);
    },
  );
}
