import { defaultControllerRateLimiter } from "@/labs/workqueue/solution/rate_limiters";
import { generator, numbered, offerCombinations, shuffled } from "@/lib/contract/generator";
import { ManualClock } from "@/lib/sim/manual-clock";

const allKeys = ["web", "db", "api", "cache"];

/** In ms. */
const firstDelay = 5;

const endings = {
  fails: [{ en: "Fails", zh: "失败" }, "`addRateLimited`, `done`"],
  forgets: [{ en: "Succeeds", zh: "成功" }, "`forget`, `done`"],
  succeeds: [{ en: "Succeeds", zh: "成功" }, "`done`"],
};

interface Reconcile {
  readonly key: string;
  readonly ending: keyof typeof endings;
}

/** Returns the reference's delay in ms for one more failure of each key. */
function findDelays(keys: readonly string[], history: readonly Reconcile[]): number[] {
  const limiter = defaultControllerRateLimiter<string>(new ManualClock());
  for (const { key, ending } of history) {
    if (ending === "fails") limiter.when(key);
    if (ending === "forgets") limiter.forget(key);
  }
  return keys.map((key) => limiter.when(key));
}

export default generator({
  title: { en: "Backoff after failures and successes", zh: "几次失败和成功之后的退避时间" },
  section: "worker-loop",
  // The number of times that the two delays have doubled. Most random cases have short delays.
  variants: ["2", "3", "4", "5", "5", "6", "6"],
  draw(random, variant) {
    const keys = shuffled(random, allKeys).slice(0, 2);
    const history = Array.from({ length: 9 }, (): Reconcile => ({
      key: random.pick(keys),
      ending: random.pick(["fails", "fails", "fails", "forgets", "succeeds"] as const),
    }));
    // The prompt speaks of "both keys", so the table has to name both.
    if (new Set(history.map(({ key }) => key)).size < keys.length) return undefined;

    const right = findDelays(keys, history);
    const factor = right.reduce((product, delay) => product * (delay / firstDelay), 1);
    if (factor !== 2 ** Number(variant)) return undefined;

    const confusing = (from: Reconcile["ending"], to: Reconcile["ending"]) =>
      findDelays(
        keys,
        history.map((each) => (each.ending === from ? { ...each, ending: to } : each)),
      );
    const sharing = (ending: Reconcile["ending"]) =>
      findDelays(
        keys,
        history.flatMap((each) =>
          each.ending === ending ? keys.map((key) => ({ key, ending })) : each,
        ),
      );

    const choices = offerCombinations(
      random,
      (delays) => {
        const parts = keys.map((key, index) => `\`${key}\` ${delays[index]} ms`);
        return { en: parts.join(", "), zh: parts.join("，") };
      },
      [
        right,
        {
          en: "The 5 ms double once for each earlier failure of the same key since its last `forget`.",
          zh: "从这个 key 上一次 `forget` 算起，此前每失败一次，5 ms 就翻一倍。",
        },
      ],
      [
        [
          confusing("succeeds", "forgets"),
          {
            en: "That resets the count after every success. The rate limiter learns of a success only through `forget`.",
            zh: "这是认为只要成功，计数就清零。限速器只能通过 `forget` 得知成功。",
          },
        ],
        [
          confusing("forgets", "succeeds"),
          {
            en: "That counts every failure that the key ever had. `forget` resets its count.",
            zh: "这是把 key 的历次失败全算上了。`forget` 会把它的计数清零。",
          },
        ],
        [
          sharing("fails"),
          {
            en: "That counts the other key's failures too. Each key has its own backoff.",
            zh: "这是把另一个 key 的失败也算上了。每个 key 的退避是独立的。",
          },
        ],
        [
          sharing("forgets"),
          {
            en: "That lets `forget` reset both keys. It resets only the key that it is given.",
            zh: "这是让 `forget` 同时清零两个 key。它只清零传入的那个 key。",
          },
        ],
        [
          confusing("succeeds", "fails"),
          {
            en: "That counts a success without `forget` as a failure. Only `addRateLimited` raises the count.",
            zh: "这是把没调用 `forget` 的成功也算作失败。只有 `addRateLimited` 会增加计数。",
          },
        ],
      ],
    );
    if (!choices) return undefined;

    return {
      given: [
        {
          en: "A new work queue has the default exponential backoff, so a key's first retry comes after 5 ms. Its token bucket never runs empty.",
          zh: "一个新建的工作队列使用默认的指数退避，key 的第一次重试在 5 ms 之后。令牌桶里始终有令牌。",
        },
        numbered({
          caption: { en: "All reconciles so far", zh: "到目前为止的全部调和" },
          columns: [
            "Key",
            { en: "Result", zh: "结果" },
            { en: "The worker calls", zh: "worker 的调用" },
          ],
          rows: history.map(({ key, ending }) => [`\`${key}\``, ...endings[ending]]),
        }),
      ],
      prompt: {
        en: "Next, both keys fail, and the worker calls `addRateLimited` for each. Which delays do they get?",
        zh: "接下来两个 key 都失败了，worker 分别调用 `addRateLimited`。它们各要等多久？",
      },
      ...choices,
    };
  },
});
