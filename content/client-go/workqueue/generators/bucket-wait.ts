import {
  BucketRateLimiter,
  ItemExponentialFailureRateLimiter,
  MaxOfRateLimiter,
} from "@/labs/workqueue/solution/rate_limiters";
import { generator, numberOutcome } from "@/lib/contract/generator";
import { ManualClock } from "@/lib/sim/manual-clock";

/** All times are in seconds. */
interface Outage {
  readonly rate: number;
  readonly size: number;
  readonly backoff: number;
  readonly waves: readonly { readonly at: number; readonly keys: number }[];
}

/** Returns the reference's delay for the last key. */
function findLastDelay({ rate, size, backoff, waves }: Outage): number {
  const clock = new ManualClock();
  const limiter = new MaxOfRateLimiter<symbol>(
    new ItemExponentialFailureRateLimiter(backoff * 1000, Infinity),
    new BucketRateLimiter(clock, rate, size),
  );
  let delay = 0;
  for (const { at, keys } of waves) {
    clock.advanceTo(at * 1000);
    for (let count = 0; count < keys; count++) delay = limiter.when(Symbol());
  }
  return delay / 1000;
}

export default generator({
  title: { en: "Waiting for the shared token bucket", zh: "等待共用的令牌桶" },
  section: "bucket",
  draw(random) {
    const rate = random.pick([2, 5, 10]);
    const size = rate * random.int(2, 5);
    const backoff = random.int(1, 3);
    // Outages differ in size, so that no delay is right much more often than the others.
    const load = random.int(0, 30);
    const first = { at: 0, keys: rate * random.int(2, 9) };
    const second = { at: random.int(2, 12), keys: rate * (load + random.int(4, 12)) };
    const last = { at: second.at + random.int(1, 4), keys: rate * random.int(2, 9) };
    const waves = [first, second, last];
    const outage = { rate, size, backoff, waves };

    const tokenWait = findLastDelay({ ...outage, backoff: 0 });
    if (tokenWait === 0) return undefined;

    const waitAfter = (other: Outage["waves"]) => findLastDelay({ ...outage, waves: other });
    const withoutCap = (first.keys + second.keys + last.keys - size) / rate - last.at;

    const outcome = numberOutcome(
      [
        findLastDelay(outage),
        {
          en: `With the last key, ${tokenWait * rate} future tokens are reserved, which take ${tokenWait} s to arrive. The key gets the longer of that wait and its backoff.`,
          zh: `算上最后一个 key，共预订了 ${tokenWait * rate} 个未来的令牌，要 ${tokenWait} 秒才能补齐。这段时间和它的退避时间，取较长的一个。`,
        },
      ],
      [
        [
          backoff,
          {
            en: "That is only the key's backoff. It also needs a token from the bucket that all keys share.",
            zh: "这只是 key 自己的退避时间。它还得从共用的令牌桶里拿到令牌。",
          },
        ],
        [
          tokenWait + backoff,
          {
            en: "That adds the delays of the two rate limiters. The queue uses the longer one.",
            zh: "这是把两个限速器的延迟相加了。队列只取较长的一个。",
          },
        ],
        [
          waitAfter(waves.map(({ keys }) => ({ at: 0, keys }))),
          {
            en: "That leaves out the tokens that arrive between the failures.",
            zh: "这漏算了几批失败之间补充的令牌。",
          },
        ],
        [
          waitAfter([last]),
          {
            en: "That gives the last keys a full bucket. Earlier keys have taken or reserved tokens.",
            zh: "这是认为最后一批 key 面对的是满桶。之前的 key 已经取走或预订了令牌。",
          },
        ],
        [
          Math.max(backoff, withoutCap),
          {
            en: "That lets tokens pile up without a limit. A full bucket gains no more.",
            zh: "这是让令牌无限累积。桶满之后，令牌就不再增加。",
          },
        ],
        [
          findLastDelay({ ...outage, size: 0 }),
          {
            en: "That makes every key wait for a new token. The tokens in the bucket are available at once.",
            zh: "这是让每个 key 都等新的令牌。桶里现有的令牌可以立即使用。",
          },
        ],
      ],
    );
    if (!outcome) return undefined;

    return {
      given: [
        {
          en: `A work queue combines its two rate limiters in the default way. Here, a key's backoff starts at ${backoff} s. The bucket holds up to ${size} tokens, gains ${rate} a second, and is full at 0 s.`,
          zh: `一个工作队列按默认方式组合两个限速器。这里每个 key 的退避从 ${backoff} 秒起步。令牌桶最多存 ${size} 个令牌，每秒补充 ${rate} 个，第 0 秒时是满的。`,
        },
        {
          caption: {
            en: "Different keys fail, each only once",
            zh: "不同的 key 相继失败，每个只失败一次",
          },
          columns: [
            { en: "Time", zh: "时刻" },
            { en: "Keys passed to `addRateLimited`", zh: "传给 `addRateLimited` 的 key 数" },
          ],
          rows: waves.map(({ at, keys }) => [`${at} s`, `${keys}`]),
        },
      ],
      prompt: {
        en: "How long after its failure is the very last key retried?",
        zh: "最后一个 key 失败后，要等多久才重试？",
      },
      unit: "s",
      ...outcome,
    };
  },
});
