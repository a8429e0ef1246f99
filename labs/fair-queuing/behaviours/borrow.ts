import type { PriorityLevelConfiguration } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import type { Claim, LevelLimits } from "../solution/borrowing";
import { LevelScene } from "./level-scene";
import type { Builder } from "./student";

export function level(
  name: string,
  nominalConcurrencyShares: number,
  more: { lendablePercent?: number; borrowingLimitPercent?: number } = {},
): PriorityLevelConfiguration {
  return {
    metadata: { name },
    spec: { type: "Limited", limited: { nominalConcurrencyShares, ...more } },
  };
}

const rounded = (seats: readonly number[] | undefined) =>
  seats?.map((each) => Math.round(each * 100) / 100);

export function borrowTests(lab: Builder): void {
  lab.test(
    "borrow.nominal",
    {
      en: "The server's seats are divided by shares, rounding up",
      zh: "服务器的席位按份额划分，向上取整",
    },
    (t) => {
      const exempt: PriorityLevelConfiguration = {
        metadata: { name: "exempt" },
        spec: { type: "Exempt", exempt: {} },
      };
      const unsaid: PriorityLevelConfiguration = {
        metadata: { name: "unsaid" },
        spec: { type: "Limited", limited: {} },
      };
      const nominal = (...levels: PriorityLevelConfiguration[]) =>
        t.student.borrowing.limitsOf(frozen(levels), 100).map((limits) => limits.nominal);
      t.expect(
        {
          "shares 30 and 10": nominal(level("a", 30), level("b", 10)),
          "shares 1 and 2 and an exempt level": nominal(level("a", 1), level("b", 2), exempt),
          "shares 30 and unset": nominal(level("a", 30), unsaid),
        },
        {
          en: "limitsOf should divide 100 seats in proportion to the shares, rounding up. Shares default to 30, or to 0 for an exempt level. Nominal seats",
          zh: "limitsOf 应按份额划分 100 个席位，并向上取整。份额默认是 30，exempt 级别默认是 0。各级别的 nominal",
        },
      ).toEqual({
        "shares 30 and 10": [75, 25],
        "shares 1 and 2 and an exempt level": [34, 67, 0],
        "shares 30 and unset": [50, 50],
      });
    },
  );

  lab.test(
    "borrow.limits",
    {
      en: "lendablePercent limits lending, and borrowingLimitPercent limits borrowing",
      zh: "lendablePercent 决定最多借出多少席位，borrowingLimitPercent 决定最多借入多少",
    },
    (t) => {
      const levels = frozen([
        level("a", 1, { lendablePercent: 90 }),
        level("b", 1, { lendablePercent: 33, borrowingLimitPercent: 50 }),
      ]);
      t.expect(t.student.borrowing.limitsOf(levels, 100), {
        en: "Two levels have 50 of the server's 100 seats each. The first can lend 90% and has no borrowing limit. The second can lend 33% and borrow 50%. limitsOf returned the wrong limits",
        zh: "服务器共 100 个席位，两个级别各有 50 个。第一个最多借出 90%，借入不限；第二个最多借出 33%、借入 50%。limitsOf 的结果不对",
      }).toEqual([
        { nominal: 50, min: 5, max: 150 },
        { nominal: 50, min: 33, max: 75 },
      ]);
      const exempt: PriorityLevelConfiguration = {
        spec: { type: "Exempt", exempt: { nominalConcurrencyShares: 20, lendablePercent: 50 } },
      };
      const cases: [PriorityLevelConfiguration, others: number, expected: LevelLimits][] = [
        [level("a", 7), 93, { nominal: 7, min: 7, max: 107 }],
        [level("a", 1), 0, { nominal: 100, min: 100, max: 200 }],
        [level("a", 0), 10, { nominal: 0, min: 0, max: 100 }],
        [
          level("a", 10, { lendablePercent: 100, borrowingLimitPercent: 0 }),
          90,
          { nominal: 10, min: 0, max: 10 },
        ],
        [
          level("a", 10, { lendablePercent: 14, borrowingLimitPercent: 214 }),
          90,
          { nominal: 10, min: 9, max: 31 },
        ],
        [
          level("a", 50, { lendablePercent: 29, borrowingLimitPercent: 29 }),
          50,
          { nominal: 50, min: 35, max: 65 },
        ],
        [
          level("a", 99, { lendablePercent: 99, borrowingLimitPercent: 99 }),
          1,
          { nominal: 99, min: 1, max: 197 },
        ],
        [exempt, 60, { nominal: 25, min: 12, max: 125 }],
      ];
      for (const [one, others, expected] of cases) {
        t.expect(t.student.borrowing.limitsOf(frozen([level("others", others), one]), 100)[1], {
          en: `limitsOf returned the wrong limits for ${JSON.stringify(one.spec)}, with 100 seats and ${others} other shares. Multiply before you divide, or floating-point errors can change the rounding`,
          zh: `共 100 个席位，其他级别的份额为 ${others}，limitsOf 对 ${JSON.stringify(one.spec)} 的结果不对。请先乘后除，否则浮点误差会影响取整`,
        }).toEqual(expected);
      }
    },
  );

  lab.test(
    "borrow.claim",
    {
      en: "A level reclaims the seats it needs, up to its nominal limit, before others borrow",
      zh: "级别先收回自己需要的席位（以自有席位为限），其余的才借给别人",
    },
    (t) => {
      const limits = { nominal: 50, min: 20, max: 150 };
      const of = (peak: number, smoothed: number) =>
        t.student.borrowing.claimOf(limits, frozen({ peak, smoothed }));
      t.expect(
        {
          "no demand": of(0, 0),
          "peak 35": of(35, 10),
          "peak 200 and smoothed 120": of(200, 120),
          "peak 0 and smoothed 30": of(0, 30),
        },
        {
          en: "A level has 50 seats and can lend 30. Its claim's lower bound should be its peak demand, clamped between 20 and 50. The claim's target should follow the smoothed demand",
          zh: "一个级别有 50 个席位，可借出 30 个。申请的 lower 应随峰值需求在 20 到 50 之间变化，target 应取平滑后的需求",
        },
      ).toEqual({
        "no demand": { target: 20, lower: 20, upper: 150 },
        "peak 35": { target: 35, lower: 35, upper: 150 },
        "peak 200 and smoothed 120": { target: 120, lower: 50, upper: 150 },
        "peak 0 and smoothed 30": { target: 30, lower: 20, upper: 150 },
      });
      t.expect(of(300, 200), {
        en: "With a smoothed demand of 200, the claim's target should be 200, even though that is above upper",
        zh: "平滑后的需求为 200 时，申请的 target 应是 200，即使它高于 upper",
      }).toEqual({ target: 200, lower: 50, upper: 150 });
    },
  );

  const claim = (target: number, lower = 0, upper = 1000): Claim => ({ target, lower, upper });

  lab.test(
    "borrow.proportion",
    {
      en: "Seats are divided in proportion to the targets",
      zh: "席位按 target 成比例分配",
    },
    (t) => {
      const allocate = (total: number, ...claims: Claim[]) =>
        rounded(t.student.borrowing.allocate(total, frozen(claims)));
      t.expect(
        {
          "90 seats for targets 10 and 20": allocate(90, claim(10), claim(20)),
          "10 seats for targets 10 and 30": allocate(10, claim(10), claim(30)),
          "8 seats for targets 0 and 0": allocate(8, claim(0), claim(0)),
        },
        {
          en: "allocate should divide the seats in proportion to the targets, and equally if they are all 0",
          zh: "allocate 应按 target 成比例分配席位；target 都是 0 时则平分",
        },
      ).toEqual({
        "90 seats for targets 10 and 20": [30, 60],
        "10 seats for targets 10 and 30": [2.5, 7.5],
        "8 seats for targets 0 and 0": [4, 4],
      });
    },
  );

  lab.test(
    "borrow.bounds",
    {
      en: "Every level stays within its bounds, and the others share the remainder",
      zh: "每个级别的席位都在上下限之内，剩余的由其他级别分配",
    },
    (t) => {
      const allocate = (total: number, ...claims: Claim[]) =>
        rounded(t.student.borrowing.allocate(total, frozen(claims)));
      t.expect(
        {
          "upper bound": allocate(100, claim(10, 0, 20), claim(10), claim(30)),
          "lower bound": allocate(40, claim(20, 20), claim(20), claim(60)),
          both: allocate(60, claim(10, 0, 12), claim(20, 18), claim(40, 10, 35)),
          "only the upper bounds": allocate(30, claim(1, 0, 10), claim(5, 0, 20)),
        },
        {
          en: "allocate should keep each claim within its bounds and divide the rest in proportion. Each claim below is written as [target, lower, upper], with unset bounds left out. Case 1 divides 100 seats among [10, 0, 20], [10] and [30]. Case 2 divides 40 among [20, 20], [20] and [60]. Case 3 divides 60 among [10, 0, 12], [20, 18] and [40, 10, 35]. Case 4 divides 30 between [1, 0, 10] and [5, 0, 20]",
          zh: "allocate 应让每份申请都在上下限之内，其余席位按比例分配。申请记作 [target, lower, upper]（未设置的上下限省略），四种情况是：100 个席位分给 [10, 0, 20]、[10]、[30]；40 个分给 [20, 20]、[20]、[60]；60 个分给 [10, 0, 12]、[20, 18]、[40, 10, 35]；30 个分给 [1, 0, 10]、[5, 0, 20]",
        },
      ).toEqual({
        "upper bound": [20, 20, 60],
        "lower bound": [20, 5, 15],
        both: [8.4, 18, 33.6],
        "only the upper bounds": [10, 20],
      });
    },
  );

  lab.test(
    "borrow.impossible",
    {
      en: "allocate returns undefined if no allocation within the bounds adds up to the total",
      zh: "上下限之内凑不出总数时，allocate 返回 undefined",
    },
    (t) => {
      const { allocate } = t.student.borrowing;
      t.expect(
        {
          "lower bounds of 8": allocate(10, [claim(8, 8), claim(8, 8)]),
          "upper bounds of 3": allocate(10, [claim(2, 0, 3), claim(2, 0, 3)]),
        },
        {
          en: "10 seats cannot be divided between two levels that each need at least 8, or that each take at most 3. allocate should return undefined",
          zh: "两个级别各至少要 8 个或各最多要 3 个时，10 个席位无法分配，allocate 应返回 undefined",
        },
      ).toEqual({ "lower bounds of 8": undefined, "upper bounds of 3": undefined });
    },
  );

  lab.test(
    "borrow.edges",
    {
      en: "allocate handles exact bounds and extreme targets",
      zh: "恰好落在边界上，或者 target 极小、极大时，allocate 也要正确",
    },
    (t) => {
      const cases: [total: number, Claim[], expected: number[] | undefined][] = [
        [16, [claim(8, 8), claim(20, 8)], [8, 8]],
        [15, [claim(8, 8), claim(20, 8)], undefined],
        [7, [claim(2, 0, 3), claim(2, 0, 3)], undefined],
        [10, [claim(4, 4, 4), claim(6, 6, 6)], [4, 6]],
        [0, [claim(4), claim(6)], [0, 0]],
        [40, [claim(0.0005), claim(0.003)], [10, 30]],
        [600, [claim(50, 10, 60), claim(0)], [60, 540]],
        [
          100,
          [claim(900, 0, 90), claim(5, 5, 8), claim(1, 0, 50), claim(30, 0, 40)],
          [90, 5, 0.16, 4.84],
        ],
        [29, [claim(7, 0, 29)], [29]],
      ];
      for (const [total, claims, expected] of cases) {
        const call = `allocate(${total}, ${JSON.stringify(claims)})`;
        const seats = t.student.borrowing.allocate(total, claims);
        const close = seats?.map((each, i) =>
          Math.abs(each - (expected?.[i] ?? NaN)) < 0.007 ? expected?.[i] : each,
        );
        t.expect(close, { en: call, zh: call }).toEqual(expected);
      }
    },
  );

  lab.test(
    "borrow.back",
    {
      en: "A busy level borrows idle seats, and returns them when their owner needs them",
      zh: "繁忙的级别借用空闲席位，出借方需要时再归还",
    },
    async (t) => {
      const scene = new LevelScene(t, { seats: 20 });
      scene.keep("low", 25);
      await scene.advance(10_900);
      const alone = scene.executing();
      scene.keep("high", 25);
      await scene.advance(10_900);
      t.expect(
        { "high is idle": alone, "high is busy": scene.executing() },
        {
          en: 'The levels "high" and "low" have 10 seats each, and "high" can lend 8. The level "low" is always busy, so it should borrow those seats until "high" becomes busy too. Running requests after each redistribution',
          zh: "级别 high 和 low 各有 10 个席位，high 可借出 8 个。low 一直很忙，应借用这些席位，直到 high 也忙起来。每次重新分配后正在执行的请求数",
        },
      ).toEqual({ "high is idle": { high: 0, low: 18 }, "high is busy": { high: 10, low: 10 } });
    },
  );
}
