import type { Clock, TypedRateLimiter } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import { sequences, type Sequence, type SequencePlan } from "@/labs/world/testing/sequences";
import type { Context } from "../student";

const rules = {
  exponential: {
    en: "The delay is baseDelay × 2^failures, and never exceeds maxDelay.",
    zh: "延迟是 baseDelay × 2^失败次数，且不超过 maxDelay。",
  },
  fastSlow: {
    en: "The delay is fastDelay for an item's first maxFastAttempts failures, and then slowDelay.",
    zh: "一个元素的前 maxFastAttempts 次失败得到 fastDelay，之后得到 slowDelay。",
  },
  bucket: {
    en: "The bucket refills continuously up to burst, and each call takes a token. The delay is the time until that token arrives.",
    zh: "令牌桶连续补充，最多存 burst 个；每次调用取一个令牌，延迟就是等到这个令牌所需的时间。",
  },
  maxOf: {
    en: "MaxOfRateLimiter calls every limiter each time, and returns the largest delay.",
    zh: "MaxOfRateLimiter 每次都调用所有限速器，并返回最大的延迟。",
  },
  default: {
    en: "The default limiter returns the longer of a per-item backoff from 5 ms to 1000 s, and a bucket with qps 10 and burst 100.",
    zh: "默认限速器取两者中较长的延迟：每个元素从 5 ms 到 1000 s 的退避，以及 qps 为 10、burst 为 100 的令牌桶。",
  },
  counts: {
    en: "when counts a failure of the item, numRequeues returns the count, and forget resets it.",
    zh: "when 为元素记一次失败，numRequeues 返回次数，forget 把它清零。",
  },
};

/** One of the student's limiters, and the delays that it must return. */
interface Tested {
  readonly limiter: TypedRateLimiter<string>;
  readonly code: string;
  readonly rule: Text;
  readonly countsItems: boolean;
  /** Called once for each call of `when`, with the number of the item's earlier failures. */
  delay(failures: number): number;
}

/** The delays of a bucket, from the time at which it is full again. */
function bucketDelays(clock: Clock, qps: number, burst: number): () => number {
  let fullAt = 0;
  return () => {
    fullAt = Math.max(fullAt, clock.now()) + 1000 / qps;
    return Math.max(0, fullAt - clock.now() - (burst * 1000) / qps);
  };
}

const kinds = ["bucket", "exponential", "maxOf", "fastSlow", "default"] as const;

function create(t: Context, run: Sequence, clock: Clock, kind: (typeof kinds)[number]): Tested {
  const made = t.student.rate_limiters;
  const common = { rule: rules[kind], countsItems: true };
  if (kind === "exponential") {
    const [base, max] = run.cycle([0.3, 1e6], [7, 100], [1.5, 1_001]);
    const limiter = new made.ItemExponentialFailureRateLimiter<string>(base, max);
    const code = `new ItemExponentialFailureRateLimiter(${base}, ${max})`;
    return { ...common, limiter, code, delay: (failures) => Math.min(base * 2 ** failures, max) };
  }
  if (kind === "fastSlow") {
    const [fast, slow, attempts] = run.cycle([0, 9, 1], [10, 0, 2], [2.5, 100, 11]);
    const limiter = new made.ItemFastSlowRateLimiter<string>(fast, slow, attempts);
    const code = `new ItemFastSlowRateLimiter(${fast}, ${slow}, ${attempts})`;
    return { ...common, limiter, code, delay: (failures) => (failures < attempts ? fast : slow) };
  }
  if (kind === "bucket") {
    const qps = run.cycle(300, 0.3, 7, 1_500);
    const burst = run.pick(1, 2, 5);
    const limiter = new made.BucketRateLimiter<string>(clock, qps, burst);
    const code = `new BucketRateLimiter(clock, ${qps}, ${burst})`;
    return { ...common, limiter, code, countsItems: false, delay: bucketDelays(clock, qps, burst) };
  }
  if (kind === "default") {
    const limiter = made.defaultControllerRateLimiter<string>(clock);
    const bucket = bucketDelays(clock, 10, 100);
    const delay = (failures: number) => Math.max(bucket(), Math.min(5 * 2 ** failures, 1_000_000));
    return { ...common, limiter, code: "defaultControllerRateLimiter(clock)", delay };
  }
  const order = run.cycle(
    ["bucket", "fastSlow", "exponential"],
    ["exponential", "bucket"],
    ["fastSlow"],
  );
  const parts = order.map((part) => create(t, run, clock, part));
  return {
    ...common,
    limiter: new made.MaxOfRateLimiter(...parts.map(({ limiter }) => limiter)),
    code: `new MaxOfRateLimiter(${parts.map(({ code }) => code).join(", ")})`,
    countsItems: parts.some(({ countsItems }) => countsItems),
    delay: (failures) => Math.max(...parts.map((part) => part.delay(failures))),
  };
}

/** Checks random failures, successes and pauses, for one limiter with uneven settings. */
export async function limiterSequences(t: Context, plan: SequencePlan): Promise<void> {
  for (const [i, kind] of kinds.entries()) {
    await sequences(t, { ...plan, skip: (plan.skip ?? 0) + i * plan.count }, async (run) => {
      const sim = t.sim();
      await sim.advance(run.pick(0, 4_321));
      const { limiter, code, rule, countsItems, delay } = create(t, run, sim.clock, kind);
      run.note(code);
      // A bucket may round the delay that it returns to whole ms, as long as the error does not add up.
      const tolerance = kind === "exponential" || kind === "fastSlow" ? 0.001 : 1.001;
      const failures = new Map<string, number>();
      const items = run.pick(["db", ""], ["web", "web/1"], ["api", "db"]);

      const checkDelays = (item: string, count: number): void => {
        run.note(`${count > 1 ? `${count} × ` : ""}when("${item}")`);
        for (let call = 0; call < count; call++) {
          const before = failures.get(item) ?? 0;
          failures.set(item, before + 1);
          const actual = limiter.when(item);
          const expected = delay(before);
          if (!Number.isFinite(actual) || Math.abs(actual - expected) >= tolerance) {
            run.fail(
              rule,
              {
                en: `the result of call ${call + 1} in the last step`,
                zh: `最后一步第 ${call + 1} 次调用的结果`,
              },
              { expected, actual },
            );
          }
        }
      };

      while (run.next()) {
        const item = run.random.pick(items);
        switch (run.pick("when", "when", "when", "forget", "wait", "wait")) {
          case "when":
            checkDelays(item, run.pick(1, 2, 3, 6, kind === "bucket" ? 40 : 12));
            break;
          case "wait": {
            const ms = run.pick(0.5, 1, 143, 1_001, 60_000);
            run.note({ en: `${ms} ms pass`, zh: `经过 ${ms} ms` });
            await sim.advance(ms);
            checkDelays(item, 1);
            break;
          }
          case "forget":
            run.note(["forget", item]);
            limiter.forget(item);
            failures.delete(item);
        }
        for (const one of countsItems ? items : []) {
          run.check(
            rules.counts,
            ["numRequeues", one],
            limiter.numRequeues(one),
            failures.get(one) ?? 0,
          );
        }
      }
    });
  }
}
