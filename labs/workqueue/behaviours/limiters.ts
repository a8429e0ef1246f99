import type { TypedRateLimiter } from "@reconcile/api";
import type { Simulation } from "@/lib/sim";
import { expectEach } from "@/labs/world/testing/expect-each";
import { requireThis } from "@/labs/world/testing/given";
import { rounded } from "./metrics";
import type { Builder, Context } from "./student";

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

function newBucket(t: Context, sim: Simulation, qps: number, burst: number) {
  return new t.student.rate_limiters.BucketRateLimiter<string>(
    requireThis(t, sim.clock),
    qps,
    burst,
  );
}

export function backoffTests(lab: Builder): void {
  lab.test(
    "rate.exponential",
    {
      en: "The exponential limiter doubles the delay with each failure",
      zh: "按元素指数退避：每失败一次，延迟翻倍",
    },
    (t) => {
      const sim = t.sim();
      const limiter = new t.student.rate_limiters.ItemExponentialFailureRateLimiter<string>(
        5,
        1_000_000,
      );
      t.expect(ask(sim, limiter, "api", 6), {
        en: "With a baseDelay of 5 ms, when(api) should start at 5 and double each time. First six delays",
        zh: "baseDelay 为 5 ms，when(api) 应从 5 开始，每次翻倍。前六次的延迟",
      }).toEqual([5, 10, 20, 40, 80, 160]);
      t.expect(limiter.numRequeues("api"), {
        en: "After six failures, numRequeues(api) should be 6",
        zh: "六次失败之后，numRequeues(api) 应是 6",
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
        en: `The delay should double from 5 ms, up to a maximum of 1000 s. Delay for failure ${n}, in ms`,
        zh: `延迟应从 5 ms 起翻倍，最长 1000 s。第 ${n} 次失败的延迟（ms）`,
      });
      const answers = Array.from({ length: 1200 }, () => limiter.when("api"));
      for (const n of [18, 19, 32, 33, 64, 65, 1025, 1200]) {
        const answer = answers[n - 1] ?? 0;
        sim.note(`failure ${n}: when("api") = ${answer} ms`);
        t.expect(answer, what(n)).toBe(n === 18 ? 655_360 : 1_000_000);
      }
      t.expect(limiter.numRequeues("api"), {
        en: "numRequeues(api) should keep counting after the delay reaches its maximum. Count after 1200 failures",
        zh: "延迟到达上限之后，numRequeues(api) 仍应继续计数。失败 1200 次之后的值",
      }).toBe(1200);
      const wide = new t.student.rate_limiters.ItemExponentialFailureRateLimiter<string>(1, 1e15);
      t.expect(Array.from({ length: 46 }, () => wide.when("api")).at(-1), {
        en: "baseDelay is 1 ms and maxDelay is 10^15 ms, so the delay should still be doubling at the 46th failure. That delay",
        zh: "baseDelay 为 1 ms，maxDelay 为 10^15 ms，第 46 次失败时延迟仍应在翻倍。这一次的延迟",
      }).toBe(2 ** 45);
      const capped = new t.student.rate_limiters.ItemExponentialFailureRateLimiter<string>(50, 20);
      t.expect(ask(sim, capped, "api", 2), {
        en: "baseDelay is 50 ms and maxDelay is 20 ms, so even the first delay should be capped. First two delays",
        zh: "baseDelay 为 50 ms，maxDelay 为 20 ms，第一次的延迟就应受上限约束。前两次的延迟",
      }).toEqual([20, 20]);
    },
  );

  lab.test(
    "rate.per-item",
    {
      en: "Failures are counted per item, and forget() resets the count",
      zh: "每个元素的失败分开计数，forget() 将计数清零",
    },
    (t) => {
      const sim = t.sim();
      const limiter = new t.student.rate_limiters.ItemExponentialFailureRateLimiter<string>(
        5,
        1_000_000,
      );
      t.expect(limiter.numRequeues("api"), {
        en: "Before any failure, numRequeues(api) should be 0",
        zh: "尚无失败时，numRequeues(api) 应是 0",
      }).toBe(0);
      ask(sim, limiter, "api", 4);
      t.expect(ask(sim, limiter, "db", 2), {
        en: 'Four failures of the item "api" should not affect "db". First two delays for "db"',
        zh: "api 的四次失败不应影响 db。db 前两次的延迟",
      }).toEqual([5, 10]);
      limiter.forget("api");
      t.expect(
        { api: limiter.numRequeues("api"), db: limiter.numRequeues("db") },
        {
          en: 'forget(api) should reset only the count for "api". numRequeues for each item',
          zh: "forget(api) 只应清零 api 的计数。各元素的 numRequeues",
        },
      ).toEqual({ api: 0, db: 2 });
      t.expect(ask(sim, limiter, "api", 2), {
        en: 'After forget(api), the delay for "api" should start over. Next two delays',
        zh: "forget(api) 之后，延迟应从头开始。接下来两次的延迟",
      }).toEqual([5, 10]);
      for (let i = 0; i < 1200; i++) limiter.when("api");
      limiter.forget("api");
      t.expect(limiter.when("api"), {
        en: "forget(api) should reset the count to zero, however high it was. The next delay, in ms",
        zh: "无论计数有多大，forget(api) 都应把它清零。下一次的延迟（ms）",
      }).toBe(5);
      const another = new t.student.rate_limiters.ItemExponentialFailureRateLimiter<string>(
        5,
        1_000_000,
      );
      t.expect(another.numRequeues("api"), {
        en: "Each limiter should keep its own counts. numRequeues(api) on a second limiter",
        zh: "每个限速器应各自计数。另一个限速器的 numRequeues(api)",
      }).toBe(0);
      t.expect(ask(sim, another, "constructor", 1), {
        en: 'Any string is an item, so the first failure of "constructor" should get the base delay',
        zh: '任何字符串都是元素，"constructor" 第一次失败应得到初始延迟',
      }).toEqual([5]);
    },
  );

  lab.test(
    "rate.fast-slow",
    {
      en: "The fast/slow limiter returns a short delay at first, then a long one",
      zh: "快慢限速器：前几次返回短延迟，之后返回长延迟",
    },
    (t) => {
      const sim = t.sim();
      const limiter = new t.student.rate_limiters.ItemFastSlowRateLimiter<string>(5, 10_000, 3);
      t.expect(ask(sim, limiter, "api", 5), {
        en: "when(api) should return 5 ms for the first three failures, then 10 s. First five delays",
        zh: "前三次失败，when(api) 应返回 5 ms，之后返回 10 s。前五次的延迟",
      }).toEqual([5, 5, 5, 10_000, 10_000]);
      t.expect(ask(sim, limiter, "db", 1), {
        en: 'The first failure of "db" should get the fast delay, regardless of how often "api" has failed',
        zh: "db 第一次失败应得到短延迟，与 api 的失败无关",
      }).toEqual([5]);
      t.expect(limiter.numRequeues("api"), {
        en: "After five failures, numRequeues(api) should be 5",
        zh: "五次失败之后，numRequeues(api) 应是 5",
      }).toBe(5);
      limiter.forget("api");
      t.expect(limiter.numRequeues("db"), {
        en: "forget(api) should not change numRequeues(db)",
        zh: "forget(api) 不应改变 numRequeues(db)",
      }).toBe(1);
      expectEach(
        t,
        [limiter.numRequeues("api"), ...ask(sim, limiter, "api", 1)],
        {
          en: "After forget(api), numRequeues(api) should be 0, and when(api) should return the fast delay",
          zh: "forget(api) 之后，numRequeues(api) 应是 0，when(api) 应返回短延迟",
        },
        ["numRequeues(api)", "when(api)"],
      ).toEqual([0, 5]);
      const slow = new t.student.rate_limiters.ItemFastSlowRateLimiter<string>(5, 10_000, 0);
      t.expect(ask(sim, slow, "api", 1), {
        en: "With maxFastAttempts 0, even the first failure should get the slow delay",
        zh: "maxFastAttempts 为 0 时，第一次失败就应得到长延迟",
      }).toEqual([10_000]);
    },
  );
}

export function bucketTests(lab: Builder): void {
  lab.test(
    "rate.bucket-burst",
    {
      en: "The token bucket allows a burst, then spaces out further calls",
      zh: "令牌桶：burst 以内的调用立即放行，之后按固定间隔放行",
    },
    (t) => {
      const sim = t.sim();
      const bucket = newBucket(t, sim, 10, 3);
      const answers = ["api", "db", "dns", "log", "ui", "api"].flatMap((item) =>
        ask(sim, bucket, item, 1),
      );
      t.expect(answers, {
        en: "The bucket has a burst of 3 and gains 10 tokens per second. Of six simultaneous calls, three should get no delay and the rest should be 100 ms apart. Delays",
        zh: "令牌桶的 burst 为 3，每秒补充 10 个。同一时刻的六次调用，前三次应立即放行，其余依次间隔 100 ms。各次的延迟",
      }).toEqual([0, 0, 0, 100, 200, 300]);

      // A bucket may round the delay that it returns to whole ms, as long as the error does not add up.
      const fast = newBucket(t, sim, 300, 1);
      const delays = Array.from({ length: 31 }, () => fast.when("api"));
      const last = delays[30]!;
      t.expect(Math.abs(last - 100) <= 1 ? 100 : last, {
        en: "The bucket has a burst of 1 and gains 300 tokens per second, one every 3.33… ms. The last of 31 simultaneous calls should wait for 30 tokens. Its delay",
        zh: "令牌桶的 burst 为 1，每秒补充 300 个，即每 3.33… ms 一个。同一时刻调用 31 次，最后一次应等待 30 个令牌的时间。它的延迟",
      }).toBe(100);
    },
  );

  lab.test(
    "rate.bucket-refill",
    {
      en: "The token bucket refills evenly, up to its burst size",
      zh: "令牌桶：令牌均匀补充，最多到突发上限",
    },
    async (t) => {
      const sim = t.sim();
      const bucket = newBucket(t, sim, 10, 3);
      ask(sim, bucket, "api", 5);
      await sim.advance(250);
      t.expect(ask(sim, bucket, "api", 2), {
        en: "Five calls emptied the bucket (burst 3, 10 tokens per second) and reserved two more tokens. After 250 ms, it should hold half a token. Next two delays",
        zh: "五次调用取空了桶（burst 为 3，每秒 10 个），并预支了两个令牌。250 ms 之后，桶里应有半个令牌。接下来两次的延迟",
      }).toEqual([50, 150]);
      await sim.advance(60_000);
      t.expect(ask(sim, bucket, "api", 4), {
        en: "After an idle minute, the bucket should hold only its burst of 3 tokens. Next four delays",
        zh: "闲置一分钟之后，桶里也只应有 3 个令牌。接下来四次的延迟",
      }).toEqual([0, 0, 0, 100]);
      const slow = newBucket(t, sim, 0.5, 1);
      ask(sim, slow, "api", 1);
      await sim.advance(500);
      t.expect(ask(sim, slow, "api", 2), {
        en: "The bucket gains one token every 2 s, and its only token was taken 500 ms ago. Fractions of a token should count. Next two delays",
        zh: "令牌桶每 2 s 补充一个，唯一的令牌在 500 ms 前被取走。不足一个的令牌也应计入。接下来两次的延迟",
      }).toEqual([1500, 3500]);
    },
  );
}

export function combinedLimiterTests(lab: Builder): void {
  lab.test(
    "rate.max-of",
    {
      en: "MaxOfRateLimiter returns the longest delay, and every limiter counts the failure",
      zh: "MaxOfRateLimiter 返回最长的延迟，且每个限速器都计数",
    },
    (t) => {
      const sim = t.sim();
      const { ItemExponentialFailureRateLimiter, ItemFastSlowRateLimiter, MaxOfRateLimiter } =
        t.student.rate_limiters;
      const fastSlow = new ItemFastSlowRateLimiter<string>(15, 3000, 3);
      const exponential = new ItemExponentialFailureRateLimiter<string>(5, 1000);
      const both = new MaxOfRateLimiter<string>(fastSlow, exponential);

      t.expect(ask(sim, both, "api", 5), {
        en: "One limiter returns the delays 15, 15, 15, 3000 and so on, and the other returns 5, 10, 20, 40 and so on. when(api) should return the larger each time. First five delays",
        zh: "一个限速器依次返回 15、15、15、3000……，另一个返回 5、10、20、40……when(api) 每次应取较大的。前五次的延迟",
      }).toEqual([15, 15, 20, 3000, 3000]);
      t.expect(
        {
          fastSlow: fastSlow.numRequeues("api"),
          exponential: exponential.numRequeues("api"),
          maxOf: both.numRequeues("api"),
        },
        {
          en: "Both limiters should have counted all five failures. numRequeues(api) for each limiter",
          zh: "两个限速器都应记下全部五次失败。各限速器的 numRequeues(api)",
        },
      ).toEqual({ fastSlow: 5, exponential: 5, maxOf: 5 });

      both.forget("api");
      t.expect(
        {
          fastSlow: fastSlow.numRequeues("api"),
          exponential: exponential.numRequeues("api"),
          maxOf: both.numRequeues("api"),
        },
        {
          en: "forget(api) should reset both limiters. numRequeues(api) for each limiter",
          zh: "forget(api) 应清零两个限速器。各限速器的 numRequeues(api)",
        },
      ).toEqual({ fastSlow: 0, exponential: 0, maxOf: 0 });

      ask(sim, exponential, "db", 2);
      t.expect(new MaxOfRateLimiter<string>(fastSlow, exponential, fastSlow).numRequeues("db"), {
        en: 'Three limiters have counted 0, 2 and 0 failures of "db". MaxOfRateLimiter\'s numRequeues(db) should be the largest',
        zh: "三个限速器分别记录了 db 的 0、2、0 次失败，MaxOfRateLimiter 的 numRequeues(db) 应取最大值",
      }).toBe(2);
      new MaxOfRateLimiter<string>(fastSlow, fastSlow, exponential).forget("db");
      t.expect(exponential.numRequeues("db"), {
        en: "forget(db) should reset all three limiters of a MaxOfRateLimiter. numRequeues(db) of the last one",
        zh: "forget(db) 应重置 MaxOfRateLimiter 的全部三个限速器。最后一个的 numRequeues(db)",
      }).toBe(0);

      const none = new MaxOfRateLimiter<string>();
      expectEach(
        t,
        [...ask(sim, none, "api", 1), none.numRequeues("api")],
        {
          en: "With no limiters, when(api) and numRequeues(api) should both return 0",
          zh: "一个限速器也没有时，when(api) 和 numRequeues(api) 都应返回 0",
        },
        ["when(api)", "numRequeues(api)"],
      ).toEqual([0, 0]);
    },
  );

  lab.test(
    "rate.default",
    {
      en: "The default limiter combines per-item backoff with a shared token bucket",
      zh: "默认限速器结合了按元素的退避和共用的令牌桶",
    },
    (t) => {
      const sim = t.sim();
      const limiter = t.student.rate_limiters.defaultControllerRateLimiter<string>(sim.clock);
      const first = Array.from({ length: 100 }, (_, i) => ask(sim, limiter, `item-${i}`, 1)[0]);
      t.expect([...new Set(first)], {
        en: "A hundred items failed once at the same moment. That fits in the burst, so each should get 5 ms. Distinct delays",
        zh: "一百个元素在同一时刻首次失败，没有超出突发额度，延迟都应是 5 ms。出现过的延迟",
      }).toEqual([5]);
      t.expect(ask(sim, limiter, "one-more", 4), {
        en: "The burst is used up, and one item failed four times. The bucket's delays are longer than the item's own backoff of 5 to 40 ms, so they should be used. Delays",
        zh: "突发额度已用完，一个元素又失败了四次。令牌桶的延迟比它自身的 5～40 ms 更长，应取前者。各次的延迟",
      }).toEqual([100, 200, 300, 400]);
      t.expect(ask(sim, limiter, "hopeless", 25).at(-1), {
        en: "On an item's 25th failure, its own backoff should have reached the maximum of 1000 s, which is longer than the bucket's delay. The default limiter's delay, in ms",
        zh: "元素第 25 次失败时，它自身的延迟应已达到上限 1000 s，比令牌桶的更长。默认限速器给出的延迟（ms）",
      }).toBe(1_000_000);
    },
  );
}
