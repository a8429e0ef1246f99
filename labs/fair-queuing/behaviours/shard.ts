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
      en: "A hand has handSize distinct queues, and is the same for the same hash",
      zh: "每个流分到 handSize 个不同的队列，哈希相同则结果相同",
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
            en: `dealHand(${hash}n, 8, 4) returned [${hand.join(", ")}]. It should return four distinct queues from 0 to 7, and the same ones every time`,
            zh: `dealHand(${hash}n, 8, 4) 返回了 [${hand.join(", ")}]。它应返回 0 到 7 之间四个不同的队列，且每次结果相同`,
          },
        ).toEqual({ "different queues": 4, "from 0 to 7": true, "the same again": true });
      }
      t.expect([...dealHand(3n, 3, 3)].sort(), {
        en: "dealHand(3n, 3, 3) should return all three queues",
        zh: "dealHand(3n, 3, 3) 应返回全部三个队列",
      }).toEqual([0, 1, 2]);
    },
  );

  lab.test(
    "shard.even",
    {
      en: "All queues are dealt equally often",
      zh: "每个队列被选中的机会均等",
    },
    (t) => {
      const { random } = t.sim();
      const counts = Array.from({ length: 5 }, () => 0);
      for (let i = 0; i < 500; i++) {
        for (const queue of t.student.shuffle_sharding.dealHand(randomHash(random), 5, 2))
          counts[queue] = (counts[queue] ?? 0) + 1;
      }
      const odd = counts.flatMap((count, queue) =>
        count < 140 || count > 260 ? [`queue ${queue}: ${count} times`] : [],
      );
      t.expect(odd, {
        en: "500 flows are each dealt 2 of 5 queues, so each queue should appear about 200 times. Queues whose count is far from 200",
        zh: "给 500 个流各分配 5 个队列中的 2 个，每个队列应出现约 200 次。偏差很大的队列",
      }).toEqual([]);
    },
  );

  lab.test(
    "shard.apart",
    {
      en: "Two flows rarely get the same hand",
      zh: "两个流很少分到完全相同的队列",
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
        en: "100 flows are each dealt 6 of 64 queues. There are 75 million possible hands, so almost all should differ. Dealing adjacent queues gives only 64 hands. Number of distinct hands",
        zh: "给 100 个流各分配 64 个队列中的 6 个。可能的组合有 7500 万种，所以几乎都应不同；如果总取相邻的队列，就只有 64 种。不同组合的个数",
      }).toBeGreaterThanOrEqual(99);
    },
  );

  lab.test(
    "shard.every-hand",
    { en: "Every possible hand is dealt equally often", zh: "每种队列组合出现的次数相同" },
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
        en: "There are 120 ways to deal 3 of 6 queues in order, giving 20 distinct hands. Over 120 consecutive hashes, each hand should appear 6 times. After each pick, divide the hash by the number of queues you picked from",
        zh: "从 6 个队列里按顺序选 3 个，有 120 种选法、20 种组合。连续 120 个哈希值下，每种组合应出现 6 次。每选出一个队列，就把哈希除以当时可选的队列数",
      }).toEqual(Array.from({ length: 20 }, () => 6));
    },
  );
}
