import type { Builder } from "./student";

const free = Object.freeze({ fee: 0, included: 100 });
const team = Object.freeze({ fee: 3_000, included: 600, unitPrice: 8 });
const business = Object.freeze({ fee: 9_000, included: 3_000, unitPrice: 5 });

export function planTests(lab: Builder): void {
  lab.test(
    "plans.overage",
    { en: "Only units beyond the allowance cost extra", zh: "只有超出额度的用量才另外收费" },
    (t) => {
      for (const [units, overage] of [
        [650, 400],
        [601, 8],
        [600, 0],
        [10, 0],
      ] as const)
        t.expect(t.student.plans.invoice([{ plan: team, days: 30 }], units), {
          en: `${units} units on a plan with a fee of 3000, 600 included, and 8 per extra unit`,
          zh: `套餐费 3000，包含 600，超出单价 8，用量为 ${units} 时的账单`,
        }).toEqual({ fee: 3_000, included: 600, overage });
      t.expect(t.student.plans.invoice([{ plan: free, days: 30 }], 105).overage, {
        en: "The overage for 5 extra units on a plan without a unit price",
        zh: "没有单价的套餐超出 5 个单位，超额费用",
      }).toBe(0);
    },
  );

  lab.test(
    "plans.upgrade",
    {
      en: "A plan change prorates the fee and the allowance",
      zh: "中途换套餐，费用和额度都按天折算",
    },
    (t) => {
      t.expect(
        t.student.plans.invoice(
          [
            { plan: team, days: 20 },
            { plan: business, days: 10 },
          ],
          1_500,
        ),
        {
          en: "1500 units. As fee/included/unit price, 20 days on 3000/600/8, then 10 days on 9000/3000/5",
          zh: "用量 1500。前 20 天的套餐费/额度/单价是 3000/600/8，后 10 天是 9000/3000/5",
        },
      ).toEqual({ fee: 5_000, included: 1_400, overage: 500 });
      for (const [plans, overage, en, zh] of [
        [[business, team], 1_600, "3000/5, then 600/8", "3000/5，然后是 600/8"],
        [[team, free], 0, "600/8, then 100 without a unit price", "600/8，然后是 100（没有单价）"],
        [
          [free, team],
          13_200,
          "100 without a unit price, then 600/8",
          "100（没有单价），然后是 600/8",
        ],
        [[team, { ...team, unitPrice: 0 }], 0, "600/8, then 600/0", "600/8，然后是 600/0"],
        [[team, business, team], 4_800, "600/8, then 3000/5, then 600/8", "600/8、3000/5、600/8"],
      ] as const) {
        const phases = plans.map((plan) => ({ plan, days: 30 / plans.length }));
        t.expect(t.student.plans.invoice(phases, 2_000).overage, {
          en: `The overage for 2000 units, with equal time on each plan. As included/unit price: ${en}. Only the last plan's price counts`,
          zh: `用量 2000，各套餐的天数相同，额度/单价依次是 ${zh}。超额费用只按最后一个套餐的单价计算`,
        }).toBe(overage);
        t.expect(
          phases.map(({ plan }) => plan),
          {
            en: "The plans in the caller's list after invoice(), which must not change it",
            zh: "invoice() 之后，调用方列表里的套餐。这个列表不能被修改",
          },
        ).toEqual([...plans]);
      }
    },
  );

  lab.test(
    "plans.rounding",
    { en: "Round once, in the customer's favor", zh: "只取整一次，零头让给客户" },
    (t) => {
      t.expect(
        t.student.plans.invoice(
          [
            { plan: team, days: 1 },
            { plan: free, days: 29 },
            { plan: team, days: 1 },
          ],
          0,
        ),
        {
          en: "A 31-day month. As fee/included, the first and last days are on 3000/600 and the rest on 0/100",
          zh: "这个月有 31 天。首尾两天的套餐费/额度是 3000/600，其余是 0/100",
        },
      ).toEqual({ fee: 193, included: 133, overage: 0 });
      const samePlan = [27, 2, 2].map((days) => ({ plan: team, days }));
      t.expect(t.student.plans.invoice(samePlan, 0), {
        en: "27, 2 and 2 days, all on 3000/600 (dividing each phase separately adds floating-point error)",
        zh: "27 天、2 天、2 天三段都是 3000/600 时的账单（每段分别做除法会引入浮点误差）",
      }).toEqual({ fee: 3_000, included: 600, overage: 0 });
      const uneven = [
        { plan: free, days: 29 },
        { plan: team, days: 2 },
      ];
      t.expect(t.student.plans.invoice(uneven, 134).overage, {
        en: "The overage for 134 units at 8 each, when the allowance of 132.26 was rounded up to 133",
        zh: "额度 132.26 向上取整为 133，用量 134，单价 8，超额费用",
      }).toBe(8);
      for (const days of [28, 29, 30, 31, 49]) {
        const plan = { fee: 999, included: 250 };
        t.expect(t.student.plans.invoice([{ plan, days }], 0), {
          en: `All ${days} days of a period on 999/250 (divide last, or floating-point error changes the result)`,
          zh: `整期 ${days} 天都是 999/250 时的账单（除法要放在最后，否则浮点误差会改变结果）`,
        }).toEqual({ ...plan, overage: 0 });
      }
    },
  );

  lab.test(
    "plans.limit",
    {
      en: "A hard limit stops writes but never locks data away",
      zh: "硬性上限只拦写入，不扣留数据",
    },
    (t) => {
      const operations = ["write", "read", "export", "delete"] as const;
      const { allows } = t.student.plans;
      for (const [used, expected] of [
        [99, [...operations]],
        [100, operations.slice(1)],
        [101, operations.slice(1)],
      ] as const)
        t.expect(
          operations.filter((operation) => allows(free, used, operation)),
          {
            en: `What is allowed at ${used} units under a hard limit of 100`,
            zh: `硬性上限 100，已用 ${used} 时允许的操作`,
          },
        ).toEqual([...expected]);
      for (const unitPrice of [8, 0])
        t.expect(allows({ ...team, unitPrice }, 700, "write"), {
          en: `A write beyond the allowance, on a plan with a unit price of ${unitPrice}`,
          zh: `套餐的超出单价为 ${unitPrice}，超出额度后能否写入`,
        }).toBe(true);
      t.expect(allows({ fee: 500, included: 0 }, 0, "write"), {
        en: "The first write on a plan with a fee of 500, no units included and no unit price",
        zh: "套餐费 500，额度为 0，没有单价，能否进行第一次写入",
      }).toBe(false);
    },
  );
}
