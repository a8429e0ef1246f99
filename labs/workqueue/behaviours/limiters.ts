import type { TypedRateLimiter } from "@reconcile/api";
import type { Simulation } from "@/lib/sim";
import { rounded } from "./metrics";
import type { Builder } from "./student";

/** Asks a limiter `count` times about one item, and shows the answers in the trace. */
function ask(
  sim: Simulation,
  limiter: TypedRateLimiter<string>,
  item: string,
  count: number,
): number[] {
  return Array.from({ length: count }, () => {
    const delay = rounded(limiter.when(item));
    sim.note(`when("${item}") = ${delay} ms`);
    return delay;
  });
}

export function limiterTests(lab: Builder): void {
  lab.test(
    "rate.exponential",
    {
      en: "Exponential per item: the delay doubles with each failure",
      zh: "按元素指数退避：每失败一次，延迟翻倍",
    },
    (t) => {
      const sim = t.sim();
      const limiter = new t.student.rate_limiters.ItemExponentialFailureRateLimiter<string>(
        5,
        1_000_000,
      );
      t.expect(ask(sim, limiter, "api", 6), {
        en: "baseDelay is 5 ms. The first six results of when(api), in ms",
        zh: "baseDelay 为 5 ms：when(api) 的前六次返回值（ms）",
      }).toEqual([5, 10, 20, 40, 80, 160]);
      t.expect(limiter.numRequeues("api"), {
        en: "numRequeues(api) after six failures",
        zh: "六次失败之后的 numRequeues(api)",
      }).toBe(6);
    },
  );

  lab.test(
    "rate.exponential-cap",
    {
      en: "The delay never exceeds the maximum, not even after a thousand failures",
      zh: "延迟始终不超过上限，失败一千次也一样",
    },
    (t) => {
      const sim = t.sim();
      const limiter = new t.student.rate_limiters.ItemExponentialFailureRateLimiter<string>(
        5,
        1_000_000,
      );
      const what = (n: number) => ({
        en: `From 5 ms, doubling up to 1000 s. The delay after failure no. ${n}, in ms`,
        zh: `从 5 ms 翻倍到 1000 s：第 ${n} 次失败的返回值（ms）`,
      });
      const answers = Array.from({ length: 1200 }, () => limiter.when("api"));
      for (const n of [18, 19, 32, 33, 64, 65, 1025, 1200]) {
        const answer = answers[n - 1] ?? 0;
        sim.note(`failure ${n}: when("api") = ${answer} ms`);
        t.expect(answer, what(n)).toBe(n === 18 ? 655_360 : 1_000_000);
      }
      t.expect(limiter.numRequeues("api"), {
        en: "numRequeues(api) after 1200 failures. The count goes on when the delay has reached its maximum",
        zh: "失败 1200 次之后的 numRequeues(api)。延迟到达上限之后，仍要继续计数",
      }).toBe(1200);
      const capped = new t.student.rate_limiters.ItemExponentialFailureRateLimiter<string>(50, 20);
      t.expect(ask(sim, capped, "api", 2), {
        en: "baseDelay is 50 ms, but maxDelay only 20 ms. Two results of when(api)",
        zh: "baseDelay 为 50 ms，maxDelay 只有 20 ms：两次 when(api) 的返回值",
      }).toEqual([20, 20]);
    },
  );

  lab.test(
    "rate.per-item",
    {
      en: "Failures are counted per item, and forget() resets the count",
      zh: "每个元素的失败分开计数，forget() 从头开始",
    },
    (t) => {
      const sim = t.sim();
      const limiter = new t.student.rate_limiters.ItemExponentialFailureRateLimiter<string>(
        5,
        1_000_000,
      );
      t.expect(limiter.numRequeues("api"), {
        en: "numRequeues(api) before any failure",
        zh: "尚无失败时的 numRequeues(api)",
      }).toBe(0);
      ask(sim, limiter, "api", 4);
      t.expect(ask(sim, limiter, "db", 2), {
        en: "After four failures of api: the first two results of when(db)",
        zh: "api 失败了四次；when(db) 的前两次返回值",
      }).toEqual([5, 10]);
      limiter.forget("api");
      t.expect(
        { api: limiter.numRequeues("api"), db: limiter.numRequeues("db") },
        {
          en: "numRequeues after forget(api)",
          zh: "forget(api) 之后的 numRequeues",
        },
      ).toEqual({ api: 0, db: 2 });
      t.expect(ask(sim, limiter, "api", 2), {
        en: "when(api), twice, after forget(api)",
        zh: "forget(api) 之后，两次 when(api)",
      }).toEqual([5, 10]);
      const another = new t.student.rate_limiters.ItemExponentialFailureRateLimiter<string>(
        5,
        1_000_000,
      );
      t.expect(another.numRequeues("api"), {
        en: "numRequeues(api) of another limiter, which must keep its own counts",
        zh: "另一个限速器的 numRequeues(api)：各自计数",
      }).toBe(0);
    },
  );

  lab.test(
    "rate.fast-slow",
    {
      en: "Fast/slow: the first few retries come soon, all later ones slowly",
      zh: "先快后慢：前几次等得短，之后都等得久",
    },
    (t) => {
      const sim = t.sim();
      const limiter = new t.student.rate_limiters.ItemFastSlowRateLimiter<string>(5, 10_000, 3);
      t.expect(ask(sim, limiter, "api", 5), {
        en: "5 ms for the first three failures, then 10 s. Five results of when(api)",
        zh: "前三次 5 ms，之后 10 s：五次 when(api) 的返回值",
      }).toEqual([5, 5, 5, 10_000, 10_000]);
      t.expect(ask(sim, limiter, "db", 1), {
        en: "when(db), for the first failure of db",
        zh: "db 第一次失败：when(db)",
      }).toEqual([5]);
      t.expect(limiter.numRequeues("api"), {
        en: "numRequeues(api) after five failures",
        zh: "五次失败之后的 numRequeues(api)",
      }).toBe(5);
      limiter.forget("api");
      t.expect(limiter.numRequeues("db"), {
        en: "numRequeues(db) after one failure of db, and forget(api)",
        zh: "db 失败过一次；forget(api) 之后的 numRequeues(db)",
      }).toBe(1);
      t.expect([limiter.numRequeues("api"), ...ask(sim, limiter, "api", 1)], {
        en: "After forget(api): numRequeues(api), then when(api)",
        zh: "forget(api) 之后：numRequeues(api)，然后 when(api)",
      }).toEqual([0, 5]);
      const slow = new t.student.rate_limiters.ItemFastSlowRateLimiter<string>(5, 10_000, 0);
      t.expect(ask(sim, slow, "api", 1), {
        en: "when(api) for the first failure, if maxFastAttempts is 0",
        zh: "maxFastAttempts 为 0 时，第一次失败的 when(api)",
      }).toEqual([10_000]);
    },
  );

  lab.test(
    "rate.bucket-burst",
    {
      en: "Token bucket: no delay during the burst, then one call after another",
      zh: "令牌桶：突发部分立即放行，之后逐个放行",
    },
    (t) => {
      const sim = t.sim();
      const bucket = new t.student.rate_limiters.BucketRateLimiter<string>(sim.clock, 10, 3);
      const answers = ["api", "db", "dns", "log", "ui", "api"].flatMap((item) =>
        ask(sim, bucket, item, 1),
      );
      t.expect(answers, {
        en: "10 tokens a second and a burst of 3, shared by all items. Six calls at the same moment",
        zh: "每秒 10 个，突发 3 个，所有元素共用：同一时刻的六次调用",
      }).toEqual([0, 0, 0, 100, 200, 300]);
    },
  );

  lab.test(
    "rate.bucket-refill",
    {
      en: "Token bucket: new tokens arrive evenly, up to the burst",
      zh: "令牌桶：令牌均匀补充，最多到突发上限",
    },
    async (t) => {
      const sim = t.sim();
      const bucket = new t.student.rate_limiters.BucketRateLimiter<string>(sim.clock, 10, 3);
      ask(sim, bucket, "api", 5);
      await sim.advance(250);
      t.expect(ask(sim, bucket, "api", 2), {
        en: "Five calls have emptied the bucket (10 a second, burst 3) and reserved two more tokens. Two more calls, 250 ms later",
        zh: "五次调用取空了桶（每秒 10 个，突发 3 个）并预支了两个令牌；250 ms 之后再调用两次",
      }).toEqual([50, 150]);
      await sim.advance(60_000);
      t.expect(ask(sim, bucket, "api", 4), {
        en: "After an idle minute the bucket is full again, but has no more than 3 tokens. Four calls",
        zh: "闲置一分钟之后桶又满了，但不会超过突发上限 3：四次调用",
      }).toEqual([0, 0, 0, 100]);
      const slow = new t.student.rate_limiters.BucketRateLimiter<string>(sim.clock, 0.5, 1);
      ask(sim, slow, "api", 1);
      await sim.advance(500);
      t.expect(ask(sim, slow, "api", 2), {
        en: "0.5 tokens a second, burst 1. Two calls, 500 ms after the only token was taken",
        zh: "每秒 0.5 个，突发 1 个。唯一的令牌被取走 500 ms 之后，再调用两次",
      }).toEqual([1500, 3500]);
    },
  );

  lab.test(
    "rate.max-of",
    {
      en: "Max of: the longest delay counts, and every limiter counts the failure",
      zh: "取最大值：返回最大的那个，而且每个限速器都计数",
    },
    (t) => {
      const sim = t.sim();
      const { ItemExponentialFailureRateLimiter, ItemFastSlowRateLimiter, MaxOfRateLimiter } =
        t.student.rate_limiters;
      const fastSlow = new ItemFastSlowRateLimiter<string>(15, 3000, 3);
      const exponential = new ItemExponentialFailureRateLimiter<string>(5, 1000);
      const both = new MaxOfRateLimiter<string>(fastSlow, exponential);
      t.expect(ask(sim, both, "api", 5), {
        en: "A limiter with 15, 15, 15, 3000 … ms and one with 5, 10, 20, 40 … ms. Five results of when(api)",
        zh: "15、15、15、3000……与 5、10、20、40……合在一起：五次 when(api) 的返回值",
      }).toEqual([15, 15, 20, 3000, 3000]);
      t.expect(
        [fastSlow.numRequeues("api"), exponential.numRequeues("api"), both.numRequeues("api")],
        {
          en: "numRequeues(api) of the two limiters, and of MaxOfRateLimiter, which returns the larger of the two",
          zh: "两个限速器各自的 numRequeues(api)，以及 MaxOfRateLimiter 的（取两者中较大的）",
        },
      ).toEqual([5, 5, 5]);
      both.forget("api");
      t.expect(
        [fastSlow.numRequeues("api"), exponential.numRequeues("api"), both.numRequeues("api")],
        {
          en: "The same after forget(api)",
          zh: "forget(api) 之后，同上",
        },
      ).toEqual([0, 0, 0]);
      ask(sim, exponential, "db", 2);
      t.expect(new MaxOfRateLimiter<string>(fastSlow, exponential, fastSlow).numRequeues("db"), {
        en: "numRequeues(db) of a MaxOfRateLimiter whose limiters have counted 0, 2 and 0 failures of db",
        zh: "三个限速器分别记录了 db 的 0、2、0 次失败：MaxOfRateLimiter 的 numRequeues(db)",
      }).toBe(2);
      const none = new MaxOfRateLimiter<string>();
      t.expect([...ask(sim, none, "api", 1), none.numRequeues("api")], {
        en: "when(api) and numRequeues(api) of a MaxOfRateLimiter without limiters",
        zh: "一个限速器也没有的 MaxOfRateLimiter：when(api) 与 numRequeues(api)",
      }).toEqual([0, 0]);
    },
  );

  lab.test(
    "rate.default",
    {
      en: "The default: the larger of 5 ms to 1000 s per item and 10 tokens a second for all items",
      zh: "默认限速器：每个元素 5 ms 到 1000 s，所有元素每秒 10 个，取较大的",
    },
    (t) => {
      const sim = t.sim();
      const limiter = t.student.rate_limiters.defaultControllerRateLimiter<string>(sim.clock);
      const first = Array.from({ length: 100 }, (_, i) => ask(sim, limiter, `item-${i}`, 1)[0]);
      t.expect([...new Set(first)], {
        en: "A hundred items fail for the first time at the same moment, which is the burst. The different delays",
        zh: "一百个元素在同一时刻首次失败（突发额度之内）：出现过的返回值",
      }).toEqual([5]);
      t.expect(ask(sim, limiter, "one-more", 4), {
        en: "After the burst, four failures of one item. Its own delays would be 5, 10, 20 and 40 ms, but the bucket's are 100, 200, 300 and 400 ms",
        zh: "突发额度已用完。这个元素自身的延迟是 5、10、20、40 ms，令牌桶的延迟是 100、200、300、400 ms。四次失败的返回值",
      }).toEqual([100, 200, 300, 400]);
      t.expect(ask(sim, limiter, "hopeless", 25).at(-1), {
        en: "The 25th failure of one item, whose own delay of 1000 s is longer than the bucket's",
        zh: "某个元素第 25 次失败：它自身的延迟是 1000 s，大于令牌桶的延迟。返回值",
      }).toBe(1_000_000);
    },
  );
}
