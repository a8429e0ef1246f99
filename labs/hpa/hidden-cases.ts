import { hiddenCase } from "@/labs/world/testing/hidden-case";
import { percent, pods, select } from "./behaviours/limits";
import { replicasOf } from "./behaviours/missing";
import { aged, group } from "./behaviours/pods";
import { expectSeries } from "./behaviours/stabilize";
import type { Builder } from "./behaviours/student";

/** The visible rules of each stage, with other names and numbers. */
export function hiddenCases(lab: Builder): void {
  hiddenCase(
    lab,
    "ratio",
    {
      en: "Ratios and replica counts are right for other loads",
      zh: "换用其他负载，比值和副本数依然正确",
    },
    (t, same) => {
      const { withinTolerance, utilization, replicasForRatio, replicasForTotal } = t.student.ratio;
      const tolerances = { up: 0.3, down: 0.15 };
      same(
        [0.83, 0.87, 1.27, 1.33].map((ratio) => withinTolerance(ratio, tolerances)),
        [false, true, true, false],
      );
      same(
        utilization(
          new Map(Object.entries({ x: 730, y: 155 })),
          new Map(Object.entries({ x: 500, y: 750, z: 250 })),
        ),
        70,
      );
      same(
        [1.27, 1.62].map((ratio) => replicasForRatio(17, ratio, 13, tolerances)),
        [17, 22],
      );
      same(
        [410, 900, 1_330].map((total) => replicasForTotal(17, total, 45, tolerances)),
        [10, 17, 30],
      );
    },
  );

  hiddenCase(
    lab,
    "pods",
    { en: "groupPods sorts other pods", zh: "groupPods 能为其他 Pod 分组" },
    (t, same) => {
      const fleet = [
        aged(2_000, true, 1_900, "steady"),
        aged(70, false, 65, "booting"),
        aged(1_500, false, 240, "overloaded"),
        aged(1_500, false, 1_490, "never-ready"),
        aged(700, true, 650, "silent"),
      ];
      same(group(t, fleet, { steady: 310, booting: 870, overloaded: 990, "never-ready": 15 }), {
        ready: { steady: 310, overloaded: 990 },
        unready: ["booting", "never-ready"],
        missing: ["silent"],
      });
    },
  );

  hiddenCase(
    lab,
    "missing",
    {
      en: "replicasForPods makes safe proposals for other pods",
      zh: "replicasForPods 能为其他 Pod 给出稳妥的建议值",
    },
    (t, same) => {
      same(
        [
          { current: 7, usage: [170, 185, 160, 190], missing: 2, unready: 1 },
          { current: 9, usage: [7, 12, 9, 5, 11, 8], missing: 1, unready: 2 },
          { current: 7, usage: [63, 67], missing: 5 },
        ].map((fleet) => replicasOf(t.student, fleet)),
        [15, 4, 7],
      );
    },
  );

  hiddenCase(
    lab,
    "stabilize",
    {
      en: "Other recommendations are stabilized over other windows",
      zh: "换用其他建议值和窗口，稳定化依然正确",
    },
    (t, same) => {
      const history = [
        { replicas: 31, time: 20_000 },
        { replicas: 17, time: 75_000 },
      ];
      same(
        [100_000, 130_000, 190_000].map((now) =>
          t.student.stabilization.highestRecommendation(12, history, 90_000, now),
        ),
        [31, 17, 12],
      );
      expectSeries(t, 2, 4, [14, 23, 19, 11, 12, 11, 11, 11], [14, 14, 19, 19, 19, 19, 12, 12]);
    },
  );

  hiddenCase(
    lab,
    "limits",
    {
      en: "The rate limits hold for other counts and policies",
      zh: "换用其他副本数和策略，速率限制依然成立",
    },
    (t, same) => {
      const { limitWithoutBehavior, changeInPeriod, rateLimit, limitWithBehavior } =
        t.student.limits;
      const now = 900_000;
      const events = [
        { change: 9, time: now - 100_000 },
        { change: -3, time: now - 20_000 },
      ];
      const rules = {
        up: select("Min", pods(11, 120), percent(50, 45)),
        down: select("Max", pods(7, 45), percent(25, 120)),
      };
      const wanting = (desired: number) => ({ current: 22, desired, min: 13, max: 70 });

      same(limitWithoutBehavior(wanting(61)), { replicas: 44, reason: "ScaleUpLimit" });
      same(
        [45, 120].map((seconds) => changeInPeriod(events, seconds, now)),
        [-3, 6],
      );

      same(
        [
          rateLimit("up", 22, rules.up, events, now),
          rateLimit("down", 22, rules.down, events, now),
        ],
        [27, 12],
      );
      same(
        [61, 5].map((desired) => limitWithBehavior(wanting(desired), rules, events, now)),
        [
          { replicas: 27, reason: "ScaleUpLimit" },
          { replicas: 13, reason: "TooFewReplicas" },
        ],
      );
    },
  );

  hiddenCase(
    lab,
    "decide",
    { en: "combineProposals combines other proposals", zh: "combineProposals 能合并其他建议值" },
    (t, same) => {
      same(
        [
          [14, 31, 19],
          [undefined, 14],
          [23, undefined],
        ].map((proposals) => t.student.autoscaler.combineProposals(17, proposals)),
        [31, undefined, 23],
      );
    },
  );
}
