import { scene, type Item } from "@/lib/contract/scene";
import { ManualClock } from "@/lib/sim/manual-clock";
import { defaultControllerRateLimiter } from "../solution/rate_limiters";
import { duration } from "./shared/duration";

/** The size of the default limiter's bucket. */
const burst = 100;

export default scene({
  layout: ["failed bucket", "waits waits"],
  places: {
    failed: { kind: "set", label: { en: "Failed keys", zh: "失败的 key" } },
    bucket: { kind: "store", label: { en: "Token bucket", zh: "令牌桶" } },
    waits: {
      kind: "chart",
      label: { en: "The wait for the first retry", zh: "第一次重试前的等待时间" },
    },
  },
  links: ["bucket > failed"],
  controls: {
    keys: { label: { en: "Keys that fail", zh: "失败的 key 数" }, options: [1000, 300, 50] },
  },
  run({ show }, { keys }) {
    const limiter = defaultControllerRateLimiter<number>(new ManualClock());
    const delays = Array.from({ length: keys }, (_, key) => limiter.when(key));
    const waits: Item[] = [];

    /** The picture after so many keys have asked for their delay. */
    const upTo = (count: number) => {
      const value = delays[count - 1];
      if (value !== undefined)
        waits.push({ label: `key ${count}`.padEnd(10) + duration(value), value });
      const left = burst - count;
      const note =
        left >= 0
          ? { en: `${left} left`, zh: `剩 ${left} 个` }
          : { en: `${-left} reserved ahead`, zh: `已预支 ${-left} 个` };
      return {
        failed: { note: { en: `${count} of ${keys} scheduled`, zh: `已安排 ${count}/${keys}` } },
        bucket: { note, meter: Math.max(0, left) / burst, tone: left < 0 ? "warn" : undefined },
        waits: [...waits],
      } as const;
    };

    const waitOf = (key: number) => duration(delays[key - 1] ?? 0);
    const tokens = (count: number) => ({
      send: [{ from: "bucket", to: "failed", label: `×${count}` }],
    });

    show(
      {
        en: `${keys} keys fail at the same moment, each for the first time.`,
        zh: `${keys} 个 key 同时失败，而且都是第一次失败。`,
      },
      upTo(0),
    );

    show(
      {
        en: `The first one takes a token, and waits only for its own backoff of ${waitOf(1)}.`,
        zh: `第一个 key 取走一个令牌，只需等它自己的退避时间 ${waitOf(1)}。`,
      },
      upTo(1),
      tokens(1),
    );

    const served = Math.min(keys, burst);
    show(
      served === keys
        ? {
            en: `The bucket has a token for all ${keys}, so it delays none of them.`,
            zh: `桶里的令牌够 ${keys} 个 key 用，谁也不用多等。`,
          }
        : {
            en: `So does every key up to number ${served}. Now the bucket is empty.`,
            zh: `直到第 ${served} 个 key 都是如此。这时桶空了。`,
          },
      upTo(served),
      tokens(served - 1),
    );

    if (keys > burst) {
      show(
        {
          en: `The next key reserves a token that will arrive in ${waitOf(burst + 1)}.`,
          zh: `下一个 key 预订了一个令牌，它 ${waitOf(burst + 1)} 后才会生成。`,
        },
        upTo(burst + 1),
      );
      const half = (keys + burst) / 2;
      show(
        {
          en: "Tokens arrive ten times a second, so each key waits longer than the one before.",
          zh: "令牌每秒只生成十个，所以越靠后的 key 等得越久。",
        },
        upTo(half),
      );
      show(
        {
          en: `The last of ${keys} failed keys waits ${waitOf(keys)}, and the server sees only ten retries a second.`,
          zh: `${keys} 个失败的 key 里，最后一个要等 ${waitOf(keys)}，而服务端每秒只会收到十次重试。`,
        },
        upTo(keys),
      );
    }
    return { lastWait: delays.at(-1) };
  },
});
