import type { HPAScalingPolicy } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import type { RateRules } from "../starter/config";
import type { Builder, Context } from "./student";

const now = 600_000;
export const pods = (value: number, periodSeconds = 60): HPAScalingPolicy => ({
  type: "Pods",
  value,
  periodSeconds,
});
export const percent = (value: number, periodSeconds = 60): HPAScalingPolicy => ({
  type: "Percent",
  value,
  periodSeconds,
});
export const select = (
  selectPolicy: RateRules["selectPolicy"],
  ...policies: HPAScalingPolicy[]
): RateRules => ({ selectPolicy, policies });

function expectLimit(
  t: Context,
  direction: "up" | "down",
  rules: RateRules,
  expected: number,
  change = 0,
) {
  const events = change === 0 ? [] : [{ change, time: now - 30_000 }];
  const policies = rules.policies
    .map(({ type, value, periodSeconds }) => `${value} ${type}/${periodSeconds} s`)
    .join(", ");
  t.expect(t.student.limits.rateLimit(direction, 10, frozen(rules), frozen(events), now), {
    en: `rateLimit returned the wrong scale-${direction} limit for 10 replicas. The policies are ${policies}, selectPolicy is ${rules.selectPolicy}, and the count changed by ${change} pods 30 s ago`,
    zh: `rateLimit 返回的限速值不对。当前有 10 个副本，方向为 ${direction}，策略为 ${policies}，selectPolicy 为 ${rules.selectPolicy}，30 s 前副本数的变化量为 ${change}`,
  }).toBe(expected);
}

export function limitTests(lab: Builder): void {
  lab.test(
    "limits.default",
    {
      en: "Without spec.behavior, one round can at most double the replicas or raise them to 4",
      zh: "没有 spec.behavior 时，一轮最多翻倍或扩到 4 个",
    },
    (t) => {
      for (const [current, desired, replicas, reason] of [
        [3, 6, 6, "DesiredWithinRange"],
        [3, 50, 6, "ScaleUpLimit"],
        [1, 50, 4, "ScaleUpLimit"],
        [5, 50, 10, "TooManyReplicas"],
        [1, 4, 4, "DesiredWithinRange"],
        [1, 5, 4, "ScaleUpLimit"],
        [0, 5, 4, "ScaleUpLimit"],
        [8, 10, 10, "DesiredWithinRange"],
        [8, 11, 10, "TooManyReplicas"],
        [9, 1, 1, "DesiredWithinRange"],
        [9, 0, 1, "TooFewReplicas"],
      ] as const) {
        t.expect(t.student.limits.limitWithoutBehavior({ current, desired, min: 1, max: 10 }), {
          en: `limitWithoutBehavior returned the wrong result for scaling from ${current} to ${desired} replicas, with min 1 and max 10`,
          zh: `要从 ${current} 个副本调到 ${desired} 个，下限 1，上限 10，limitWithoutBehavior 的结果不对`,
        }).toEqual({ replicas, reason });
      }
      t.expect(t.student.limits.limitWithoutBehavior({ current: 8, desired: 2, min: 3, max: 10 }), {
        en: "Scaling from 8 to 2 replicas with min 3 and max 10 should stop at the minimum",
        zh: "要从 8 个副本调到 2 个，下限 3，上限 10，应只缩到下限",
      }).toEqual({ replicas: 3, reason: "TooFewReplicas" });
    },
  );

  lab.test(
    "limits.period",
    {
      en: "changeInPeriod adds up the changes within the period",
      zh: "changeInPeriod 累加周期内的变化",
    },
    (t) => {
      const events = frozen([
        { change: 7, time: now - 60_000 },
        { change: 5, time: now - 45_000 },
        { change: -2, time: now - 15_000 },
      ]);
      t.expect(t.student.limits.changeInPeriod(events, 60, now), {
        en: "The replica count changed by +7 (60 s ago), +5 (45 s ago) and -2 (15 s ago). A change exactly one period old no longer counts. Net change over 60 s",
        zh: "副本数在 60 s 前 +7，45 s 前 +5，15 s 前 -2。恰好满一个周期的变化不再计入。最近 60 s 的净变化",
      }).toBe(3);
      for (const [period, expected] of [
        [15, 0],
        [16, -2],
        [61, 10],
      ] as const) {
        t.expect(t.student.limits.changeInPeriod(events, period, now), {
          en: `The replica count changed by +7 (60 s ago), +5 (45 s ago) and -2 (15 s ago). Net change over ${period} s`,
          zh: `副本数在 60 s 前 +7，45 s 前 +5，15 s 前 -2。最近 ${period} s 的净变化`,
        }).toBe(expected);
      }
    },
  );

  lab.test(
    "limits.policy",
    {
      en: "A policy limits a change to a number of pods or a percentage",
      zh: "策略按 Pod 个数或百分比限速",
    },
    (t) => {
      expectLimit(t, "up", select("Max", pods(3)), 13);
      expectLimit(t, "down", select("Max", pods(3)), 7);
      expectLimit(t, "up", select("Max", percent(1)), 11);
      expectLimit(t, "down", select("Max", percent(1)), 9);
      expectLimit(t, "up", select("Max", percent(25)), 13);
      expectLimit(t, "down", select("Max", percent(25)), 7);
      expectLimit(t, "up", select("Max", percent(1500)), 160);
      expectLimit(t, "down", select("Max", percent(100)), 0);
    },
  );

  lab.test(
    "limits.select",
    {
      en: "Max and Min compare changes, not replica counts",
      zh: "Max 和 Min 比较的是变化量，不是副本数",
    },
    (t) => {
      for (const [policy, up, down] of [
        ["Max", 15, 5],
        ["Min", 12, 8],
        ["Disabled", 10, 10],
      ] as const) {
        expectLimit(t, "up", select(policy, pods(2), percent(50)), up);
        expectLimit(t, "down", select(policy, pods(2), percent(50)), down);
      }
      const several = [pods(3), pods(5), pods(1), pods(2)];
      expectLimit(t, "up", select("Max", ...several), 15);
      expectLimit(t, "down", select("Min", ...several), 9);
      expectLimit(t, "up", select("Disabled", pods(2)), 10, -4);
      expectLimit(t, "down", select("Disabled", pods(2)), 10, 4);
    },
  );

  lab.test(
    "limits.history",
    {
      en: "Each policy counts from the start of its own period",
      zh: "每条策略从自己的周期起点算起",
    },
    (t) => {
      expectLimit(t, "up", select("Max", percent(100)), 12, 4);
      expectLimit(t, "down", select("Max", pods(3)), 9, -2);
      expectLimit(t, "up", select("Max", pods(5), pods(3, 15)), 13, 4);
      expectLimit(t, "down", select("Max", percent(50)), 8, -6);
      expectLimit(t, "down", select("Max", percent(100)), 0, -100);
      expectLimit(t, "up", select("Max", percent(25)), 10, 2);
      expectLimit(t, "up", select("Min", pods(3, 15), pods(5)), 11, 4);
      expectLimit(t, "up", select("Max", pods(3), pods(2, 30)), 12, 2);
    },
  );

  lab.test(
    "limits.used-up",
    {
      en: "A policy whose allowance is used up stops scaling, but never reverses it",
      zh: "策略的额度用完后只会停止伸缩，不会反向调整",
    },
    (t) => {
      expectLimit(t, "up", select("Max", pods(2)), 10, 6);
      expectLimit(t, "down", select("Max", pods(2)), 10, -6);
    },
  );

  lab.test(
    "limits.reason",
    { en: "The reason names the stricter limit", zh: "reason 取决于哪个限制更严格" },
    (t) => {
      const rules = frozen({ up: select("Max", pods(4)), down: select("Max", pods(2)) });
      for (const [current, desired, replicas, reason] of [
        [10, 10, 10, "DesiredWithinRange"],
        [10, 14, 14, "DesiredWithinRange"],
        [10, 8, 8, "DesiredWithinRange"],
        [10, 30, 14, "ScaleUpLimit"],
        [10, 15, 14, "ScaleUpLimit"],
        [18, 20, 20, "DesiredWithinRange"],
        [18, 21, 20, "TooManyReplicas"],
        [4, 3, 3, "DesiredWithinRange"],
        [4, 2, 3, "TooFewReplicas"],
        [10, 7, 8, "ScaleDownLimit"],
        [20, 21, 20, "TooManyReplicas"],
        [3, 2, 3, "TooFewReplicas"],
        [16, 30, 20, "TooManyReplicas"],
        [10, 1, 8, "ScaleDownLimit"],
        [5, 1, 3, "TooFewReplicas"],
      ] as const) {
        t.expect(
          t.student.limits.limitWithBehavior({ current, desired, min: 3, max: 20 }, rules, [], now),
          {
            en: `limitWithBehavior returned the wrong result for scaling from ${current} to ${desired} replicas. Min is 3, max is 20, and the policies allow adding 4 pods or removing 2`,
            zh: `要从 ${current} 个副本调到 ${desired} 个，limitWithBehavior 的结果不对。下限 3，上限 20，策略允许加 4 个或减 2 个`,
          },
        ).toEqual({ replicas, reason });
      }
    },
  );

  lab.test(
    "limits.other-direction",
    {
      en: "Changes in both directions determine the replica count at the start of a period",
      zh: "两个方向的变化都会影响周期起点的副本数",
    },
    (t) => {
      expectLimit(t, "up", select("Max", pods(4)), 18, -4);
      expectLimit(t, "down", select("Max", pods(2)), 4, 4);
      expectLimit(t, "up", select("Max", percent(50)), 24, -6);
      expectLimit(t, "down", select("Max", percent(50)), 4, 2);
    },
  );

  lab.test(
    "limits.with-history",
    {
      en: "limitWithBehavior counts past changes in both directions",
      zh: "limitWithBehavior 在两个方向上都要算上过去的变化",
    },
    (t) => {
      const rules = frozen({ up: select("Max", pods(4)), down: select("Max", pods(2)) });
      for (const [change, desired, replicas, reason] of [
        [3, 15, 11, "ScaleUpLimit"],
        [4, 15, 10, "ScaleUpLimit"],
        [-1, 5, 9, "ScaleDownLimit"],
        [-2, 5, 10, "ScaleDownLimit"],
      ] as const) {
        t.expect(
          t.student.limits.limitWithBehavior(
            { current: 10, desired, min: 3, max: 20 },
            rules,
            frozen([{ change, time: now - 30_000 }]),
            now,
          ),
          {
            en: `limitWithBehavior returned the wrong result for scaling from 10 to ${desired} replicas. The policies allow adding 4 pods or removing 2 per minute, and the count changed by ${change} pods 30 s ago`,
            zh: `要从 10 个副本调到 ${desired} 个，limitWithBehavior 的结果不对。策略允许每分钟加 4 个或减 2 个，30 s 前副本数的变化量为 ${change}`,
          },
        ).toEqual({ replicas, reason });
      }
    },
  );
}
