import { booleanType, checkReturnType } from "@/labs/world/testing/return-type";
import { frozen } from "@/labs/world/testing/given";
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
      ] as const) {
        t.expect(t.student.plans.invoice([{ plan: team, days: 30 }], units), {
          en: `The plan costs 3000 cents, includes 600 units, and charges 8 cents per extra unit. The invoice for ${units} units is wrong`,
          zh: `套餐费为 3000 分，额度为 600，超额单价为 8 分。用量为 ${units} 时的账单有误`,
        }).toEqual({ fee: 3_000, included: 600, overage });
      }
      t.expect(t.student.plans.invoice([{ plan: free, days: 30 }], 105).overage, {
        en: "A plan without a unit price should have no overage, even with 5 extra units",
        zh: "没有单价的套餐即使超出 5 个单位，也不应有超额费用",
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
          en: "A customer used 1500 units. For 20 days the plan cost 3000 cents and included 600 units. For the last 10 days it cost 9000 cents and included 3000 units, with extra units at 5 cents. The fee and allowance should be prorated",
          zh: "用量 1500。前 20 天的套餐费是 3000，额度 600；后 10 天的套餐费是 9000，额度 3000，单价 5。费用和额度都应按天折算",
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
        const phases = frozen(plans.map((plan) => ({ plan, days: 30 / plans.length })));
        t.expect(t.student.plans.invoice(phases, 2_000).overage, {
          en: `A customer used 2000 units, with equal time on each of these plans (allowance/unit price): ${en}. The overage should use only the last plan's price`,
          zh: `用量 2000，各套餐的天数相同，额度/单价依次是 ${zh}。超额费用只应按最后一个套餐的单价计算`,
        }).toBe(overage);
      }
    },
  );

  lab.test(
    "plans.rounding",
    { en: "The invoice is rounded once, in the customer's favor", zh: "只取整一次，零头让给客户" },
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
          en: "In a 31-day month, the first and last days were on a plan that costs 3000 cents and includes 600 units. The rest were on a free plan that includes 100. The fee should be rounded down and the allowance up, once each",
          zh: "这个月有 31 天。首尾两天的套餐费是 3000，额度 600；其余时间免费，额度 100。应只在最后取整：费用向下取整，额度向上取整",
        },
      ).toEqual({ fee: 193, included: 133, overage: 0 });
      const samePlan = frozen([27, 2, 2].map((days) => ({ plan: team, days })));
      t.expect(t.student.plans.invoice(samePlan, 0), {
        en: "Phases of 27, 2 and 2 days on the same plan should give exactly that plan's fee and allowance. Dividing each phase separately adds floating-point error",
        zh: "27 天、2 天、2 天三段用的是同一个套餐，费用和额度应与该套餐完全一致。每段分别做除法会引入浮点误差",
      }).toEqual({ fee: 3_000, included: 600, overage: 0 });
      const uneven = [
        { plan: free, days: 29 },
        { plan: team, days: 2 },
      ];
      t.expect(t.student.plans.invoice(uneven, 134).overage, {
        en: "The allowance of 132.26 rounds up to 133, so 134 units should be charged as one extra unit, at 8 cents. Overage in the invoice",
        zh: "额度 132.26 向上取整为 133，用量 134 只超出一个单位，单价是 8。超额费用",
      }).toBe(8);
      for (const days of [28, 29, 30, 31, 49]) {
        const plan = { fee: 999, included: 250 };
        t.expect(t.student.plans.invoice([{ plan, days }], 0), {
          en: `All ${days} days were on one plan, so the invoice should show exactly its fee and allowance. Divide last, or floating-point error changes the result`,
          zh: `整期 ${days} 天都是同一个套餐，费用和额度应与它完全一致。除法要放在最后，否则浮点误差会改变结果`,
        }).toEqual({ ...plan, overage: 0 });
      }
    },
  );

  lab.test(
    "plans.limit",
    {
      en: "A hard limit blocks writes, but customers can still get their data",
      zh: "硬性上限只禁止写入，客户仍能取回数据",
    },
    (t) => {
      const operations = ["write", "read", "export", "delete"] as const;
      const { allows } = t.student.plans;
      for (const [used, expected] of [
        [99, [...operations]],
        [100, operations.slice(1)],
        [101, operations.slice(1)],
      ] as const) {
        t.expect(
          operations.filter((operation) =>
            checkReturnType(t, "allows", booleanType, allows(free, used, operation)),
          ),
          {
            en: `A hard limit of 100 should block only writes, and only once it is reached. Allowed operations at ${used} units`,
            zh: `硬性上限是 100，达到之后只应禁止写入。已用 ${used} 时允许的操作`,
          },
        ).toEqual([...expected]);
      }
      for (const unitPrice of [8, 0]) {
        t.expect(allows({ ...team, unitPrice }, 700, "write"), {
          en: `The plan has a unit price of ${unitPrice}, so a write beyond the allowance should be allowed`,
          zh: `套餐的超出单价为 ${unitPrice}，超出额度后仍应允许写入`,
        }).toBe(true);
      }
      t.expect(allows({ fee: 500, included: 0 }, 0, "write"), {
        en: "The plan includes no units and has no unit price, so even the first write should be refused",
        zh: "套餐的额度为 0，也没有单价，第一次写入就应被拒绝",
      }).toBe(false);
    },
  );
}
