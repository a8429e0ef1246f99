import type { PriorityLevelConfiguration } from "@reconcile/api";
import type { Claim, LevelLimits } from "../solution/borrowing";
import { LevelScene } from "./level-scene";
import type { Builder } from "./student";

function level(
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
      en: "The server's seats are divided by shares, and rounded up",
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
        t.student.borrowing.limitsOf(levels, 100).map((limits) => limits.nominal);
      t.expect(
        [
          nominal(level("a", 30), level("b", 10)),
          nominal(level("a", 1), level("b", 2), exempt),
          nominal(level("a", 30), unsaid),
        ],
        {
          en: "100 seats for levels with 30 and 10 shares; with 1, 2 and an exempt level, which has none unless it says so; with 30 and a level that says nothing, which means 30",
          zh: "把 100 个席位分给：份额为 30 和 10 的级别；份额为 1、2 的级别和一个 exempt 级别（没有写就是 0）；份额为 30 的级别和一个没有写的级别（按 30 算）",
        },
      ).toEqual([
        [75, 25],
        [34, 67, 0],
        [50, 50],
      ]);
    },
  );

  lab.test(
    "borrow.limits",
    {
      en: "lendablePercent says how many seats a level may lose, borrowingLimitPercent how many it may gain",
      zh: "lendablePercent 决定最多借出多少席位，borrowingLimitPercent 决定最多借入多少",
    },
    (t) => {
      const levels = [
        level("a", 1, { lendablePercent: 90 }),
        level("b", 1, { lendablePercent: 33, borrowingLimitPercent: 50 }),
      ];
      t.expect(t.student.borrowing.limitsOf(levels, 100), {
        en: "Two levels with 50 seats each. The first lends up to 90% and borrows without limit, which means up to all 100 seats of the server. The second lends up to 33% and borrows up to 50%",
        zh: "两个级别各有 50 个席位。第一个最多借出 90%，借入不设上限，也就是最多再借整个服务器的 100 个；第二个最多借出 33%，最多借入 50%",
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
      for (const [one, others, expected] of cases)
        t.expect(t.student.borrowing.limitsOf([level("others", others), one], 100)[1], {
          en: `The limits of ${JSON.stringify(one.spec)}, with 100 seats and ${others} other shares. Multiply before you divide, or floating-point errors change the rounding`,
          zh: `共 100 个席位，其他优先级有 ${others} 份额，${JSON.stringify(one.spec)} 的限额。请先乘后除，否则浮点误差会改变取整结果`,
        }).toEqual(expected);
    },
  );

  lab.test(
    "borrow.claim",
    {
      en: "A level gets back what it needs, up to its own seats, before anybody borrows",
      zh: "级别先收回自己需要的席位（以自有席位为限），其余的才借给别人",
    },
    (t) => {
      const limits = { nominal: 50, min: 20, max: 150 };
      const of = (peak: number, smoothed: number) =>
        t.student.borrowing.claimOf(limits, { peak, smoothed });
      t.expect([of(0, 0), of(35, 10), of(200, 120), of(0, 30)], {
        en: "Claims of a level with 50 seats that may lend 30 of them. It needed nothing; at most 35; at most 200, and 120 on average; nothing, but 30 on average some time ago",
        zh: "一个级别有 50 个席位，其中 30 个可以借出。它没有需求；最多要 35 个；最多要 200 个、平均 120 个；现在没有需求，但之前平均要 30 个。这四种情况下的席位申请",
      }).toEqual([
        { target: 20, lower: 20, upper: 150 },
        { target: 35, lower: 35, upper: 150 },
        { target: 120, lower: 50, upper: 150 },
        { target: 30, lower: 20, upper: 150 },
      ]);
      t.expect(of(300, 200), {
        en: "The claim of the same level if it needed 200 on average. The target may be above upper",
        zh: "同一个优先级平均需要 200 个席位时的申请。target 可以高于 upper",
      }).toEqual({ target: 200, lower: 50, upper: 150 });
    },
  );

  const claim = (target: number, lower = 0, upper = 1000): Claim => ({ target, lower, upper });

  lab.test(
    "borrow.proportion",
    {
      en: "Seats are divided in proportion to what the levels want",
      zh: "席位按各级别的需求成比例划分",
    },
    (t) => {
      const allocate = (total: number, ...claims: Claim[]) =>
        rounded(t.student.borrowing.allocate(total, claims));
      t.expect(
        [
          allocate(90, claim(10), claim(20)),
          allocate(10, claim(10), claim(30)),
          allocate(8, claim(0), claim(0)),
        ],
        {
          en: "90 seats for levels that want 10 and 20; 10 seats for 10 and 30; 8 seats for two that want nothing",
          zh: "90 个席位分给需求为 10 和 20 的级别；10 个席位分给 10 和 30；8 个席位分给两个没有需求的级别",
        },
      ).toEqual([
        [30, 60],
        [2.5, 7.5],
        [4, 4],
      ]);
    },
  );

  lab.test(
    "borrow.bounds",
    {
      en: "Nobody gets less than its lower or more than its upper bound; the others share the rest",
      zh: "谁都不低于下限、不高于上限，其余的由别人分",
    },
    (t) => {
      const allocate = (total: number, ...claims: Claim[]) =>
        rounded(t.student.borrowing.allocate(total, claims));
      t.expect(
        {
          "upper bound": allocate(100, claim(10, 0, 20), claim(10), claim(30)),
          "lower bound": allocate(40, claim(20, 20), claim(20), claim(60)),
          both: allocate(60, claim(10, 0, 12), claim(20, 18), claim(40, 10, 35)),
          "only the upper bounds": allocate(30, claim(1, 0, 10), claim(5, 0, 20)),
        },
        {
          en: "Seats for claims of [target, lower, upper]: 100 for [10, 0, 20], 10 and 30; 40 for [20, 20], 20 and 60; 60 for [10, 0, 12], [20, 18] and [40, 10, 35]; 30 for [1, 0, 10] and [5, 0, 20]",
          zh: "按申请 [目标, 下限, 上限] 分配：100 个分给 [10, 0, 20]、10、30；40 个分给 [20, 20]、20、60；60 个分给 [10, 0, 12]、[20, 18]、[40, 10, 35]；30 个分给 [1, 0, 10]、[5, 0, 20]",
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
      en: "If the bounds do not allow the total, the result is undefined",
      zh: "上下限容不下总数时，结果是 undefined",
    },
    (t) => {
      const { allocate } = t.student.borrowing;
      t.expect(
        [allocate(10, [claim(8, 8), claim(8, 8)]), allocate(10, [claim(2, 0, 3), claim(2, 0, 3)])],
        {
          en: "10 seats for two levels that need at least 8 each, and for two that take at most 3 each",
          zh: "10 个席位：两个级别各至少要 8 个；两个级别各最多要 3 个",
        },
      ).toEqual([undefined, undefined]);
    },
  );

  lab.test(
    "borrow.edges",
    {
      en: "allocate works at the bounds themselves, and for very small and very large targets",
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
      en: "A busy level borrows idle seats, and gives them back when their owner needs them",
      zh: "忙的级别借用空闲席位；主人需要时，再还回去",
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
          en: "high and low own 10 seats each. high may lend 8 of them. low always has 25 requests, and after 10 s high has as many, too. Requests that are being carried out, shortly after the seats were redistributed",
          zh: "high 和 low 各有 10 个席位，high 最多借出 8 个。low 一直有 25 个请求；10 秒后 high 也有这么多。每次重新划分席位后不久，正在执行的请求数",
        },
      ).toEqual({ "high is idle": { high: 0, low: 18 }, "high is busy": { high: 10, low: 10 } });
    },
  );
}
