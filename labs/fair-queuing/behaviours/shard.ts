import type { Random } from "@reconcile/api";
import type { Builder } from "./student";

/** A random 64-bit hash. */
export function randomHash(random: Random): bigint {
  return (BigInt(random.int(0, 2 ** 32 - 1)) << 32n) | BigInt(random.int(0, 2 ** 32 - 1));
}

export function shardTests(lab: Builder): void {
  lab.test(
    "shard.hand",
    {
      en: "A hand has handSize different queues, and is always the same for a hash",
      zh: "一手牌是 handSize 个不同的队列；哈希相同，牌就相同",
    },
    (t) => {
      const { dealHand } = t.student.shuffle_sharding;
      for (const hash of [0n, 7n, 17_485_029_721_327_973_432n]) {
        const hand = dealHand(hash, 8, 4);
        t.expect(
          {
            "different queues": new Set(hand).size,
            "from 0 to 7": hand.every(
              (queue) => Number.isInteger(queue) && queue >= 0 && queue < 8,
            ),
            "the same again": String(dealHand(hash, 8, 4)) === String(hand),
          },
          {
            en: `dealHand(${hash}n, 8, 4), which is [${hand.join(", ")}]`,
            zh: `dealHand(${hash}n, 8, 4)，结果是 [${hand.join(", ")}]`,
          },
        ).toEqual({ "different queues": 4, "from 0 to 7": true, "the same again": true });
      }
      t.expect([...dealHand(3n, 3, 3)].sort(), {
        en: "dealHand(3n, 3, 3), sorted: all queues",
        zh: "dealHand(3n, 3, 3) 排序后：全部队列",
      }).toEqual([0, 1, 2]);
    },
  );

  lab.test(
    "shard.even",
    {
      en: "All queues are dealt equally often",
      zh: "每个队列被发到的机会均等",
    },
    (t) => {
      const { random } = t.sim();
      const counts = Array.from({ length: 5 }, () => 0);
      for (let i = 0; i < 500; i++)
        for (const queue of t.student.shuffle_sharding.dealHand(randomHash(random), 5, 2))
          counts[queue] = (counts[queue] ?? 0) + 1;
      const odd = counts.flatMap((count, queue) =>
        count < 140 || count > 260 ? [`queue ${queue}: ${count} times`] : [],
      );
      t.expect(odd, {
        en: "500 flows are dealt 2 of 5 queues, so each queue should come about 200 times. Queues that are far from it",
        zh: "给 500 个流各发 5 个队列中的 2 个，每个队列应出现约 200 次。偏差很大的队列",
      }).toEqual([]);
    },
  );

  lab.test(
    "shard.apart",
    {
      en: "Two flows hardly ever get the same hand",
      zh: "两个流几乎不会拿到同一手牌",
    },
    (t) => {
      const { random } = t.sim();
      const hands = Array.from({ length: 100 }, () =>
        t.student.shuffle_sharding
          .dealHand(randomHash(random), 64, 6)
          .toSorted((a, b) => a - b)
          .join(" "),
      );
      t.expect(new Set(hands).size, {
        en: "100 flows are dealt 6 of 64 queues. How many different hands there are: 75 million are possible. Neighbouring queues would be only 64",
        zh: "给 100 个流各发 64 个队列中的 6 个，不同的牌有几手。可能的组合有 7500 万种；如果总取相邻的队列，就只有 64 种",
      }).toBeGreaterThanOrEqual(99);
    },
  );

  lab.test(
    "shard.every-hand",
    { en: "Every possible hand is dealt equally often", zh: "每一种可能的手牌出现的次数都相同" },
    (t) => {
      const counts = new Map<string, number>();
      for (let i = 0n; i < 120n; i++) {
        const hand = t.student.shuffle_sharding
          .dealHand(2n ** 63n + i, 6, 3)
          .toSorted()
          .join(" ");
        counts.set(hand, (counts.get(hand) ?? 0) + 1);
      }
      t.expect([...counts.values()], {
        en: "There are 6 × 5 × 4 = 120 ways to deal 3 of 6 queues, and 20 different hands. How often each hand is dealt for 120 hashes in a row. Divide the hash by the number of queues that are left",
        zh: "从 6 个队列里发 3 个，有 6 × 5 × 4 = 120 种发法、20 种不同的手牌。连续 120 个哈希值下每种手牌出现的次数。每次都要用剩余队列的数量去除哈希值",
      }).toEqual(Array.from({ length: 20 }, () => 6));
    },
  );
}
