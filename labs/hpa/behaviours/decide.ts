import type { HorizontalPodAutoscalerSpec } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { hpaSpec, serve, type Sample } from "../play";
import { pods } from "./limits";
import { chart } from "./scene";
import type { Builder, Context, Modules } from "./student";

export type Spec = Partial<HorizontalPodAutoscalerSpec>;
type Decision = ReturnType<InstanceType<Modules["autoscaler"]["Autoscaler"]>["decide"]>;

export const decideStage = { en: "Stage 6: the complete decision", zh: "阶段 6：完整的决策" };

/** Feeds one proposal a minute to a new autoscaler, and applies each decision. */
export function follow(
  modules: Modules,
  spec: Spec,
  initial: number,
  proposals: readonly number[],
): Sample[] {
  const autoscaler = new modules.autoscaler.Autoscaler();
  let current = initial;
  return proposals.map((needed, i) => {
    const now = i * 60_000;
    const { replicas } = autoscaler.decide(
      frozen({
        now,
        spec: hpaSpec(spec),
        current,
        proposals: [needed],
        scaledToZero: false,
      }),
    );
    if (replicas !== current) autoscaler.scaled(current, replicas, now);
    current = replicas;
    return { time: now, needed, replicas, overloaded: false };
  });
}

function expectSeries(
  t: Context,
  spec: Spec,
  initial: number,
  proposals: number[],
  expected: number[],
) {
  const behavior = JSON.stringify(spec.behavior);
  t.expect(chart(t, follow(t.student, spec, initial, proposals)), {
    en: `The workload starts with ${initial} replicas. The metric is read once a minute, and calls for ${proposals.join(", ")} replicas (behavior: ${behavior}). Replicas after each round`,
    zh: `初始有 ${initial} 个副本，每分钟决策一轮，指标依次需要 ${proposals.join("、")} 个（behavior：${behavior}）。各轮之后的副本数`,
  }).toEqual(expected);
}

const decideOnce = (
  t: Context,
  spec: Spec,
  current: number,
  proposal?: number,
  scaledToZero = false,
) =>
  new t.student.autoscaler.Autoscaler().decide(
    frozen({
      now: 0,
      spec: hpaSpec(spec),
      current,
      proposals: [proposal],
      scaledToZero,
    }),
  );

function expectCombined(
  t: Context,
  proposals: (number | undefined)[],
  expected: number | undefined,
) {
  const call = `combineProposals(5, [${proposals.map(String).join(", ")}])`;
  t.expect(t.student.autoscaler.combineProposals(5, frozen(proposals)), {
    en: call,
    zh: call,
  }).toBe(expected);
}

export function decideTests(lab: Builder): void {
  lab.test(
    "decide.largest",
    { en: "The metric that needs the most replicas wins", zh: "多项指标取需要副本最多的那个" },
    (t) => {
      expectCombined(t, [3, 8, 6], 8);
      expectCombined(t, [0, 2], 2);
      expectCombined(t, [0], 0);
      expectCombined(t, [9, 10], 10);
    },
  );

  lab.test(
    "decide.broken-metric",
    {
      en: "A broken metric blocks scaling down, but not scaling up",
      zh: "有指标读不到时，只许扩容，不许缩容",
    },
    (t) => {
      expectCombined(t, [undefined, 8], 8);
      expectCombined(t, [undefined, 5], 5);
      expectCombined(t, [undefined, 2], undefined);
      expectCombined(t, [undefined], undefined);
      expectCombined(t, [8, undefined, 2], 8);
      expectCombined(t, [4, undefined], undefined);
      expectCombined(t, [], undefined);
      t.expect(t.student.autoscaler.combineProposals(0, frozen([undefined])), {
        en: "combineProposals(0, [undefined]) should return undefined, because no metric could be read",
        zh: "所有指标都读不到，combineProposals(0, [undefined]) 应返回 undefined",
      }).toBe(undefined);
    },
  );

  lab.test(
    "decide.bounds",
    { en: "Min and max apply even without metrics", zh: "没有指标时，上下限照样生效" },
    (t) => {
      for (const [current, replicas, reason] of [
        [12, 10, "TooManyReplicas"],
        [1, 3, "TooFewReplicas"],
        [5, 5, "FailedComputeMetricsReplicas"],
        [10, 10, "FailedComputeMetricsReplicas"],
        [3, 3, "FailedComputeMetricsReplicas"],
      ] as const) {
        t.expect(decideOnce(t, { minReplicas: 3, maxReplicas: 10 }, current), {
          en: `The workload has ${current} replicas, min is 3 and max is 10. The metric can't be read, but min and max should still apply`,
          zh: `当前有 ${current} 个副本，下限 3，上限 10。即使指标读不到，上下限也应生效`,
        }).toEqual({ replicas, reason });
      }
      for (const [current, replicas, reason] of [
        [11, 10, "TooManyReplicas"],
        [2, 3, "TooFewReplicas"],
      ] as const) {
        t.expect(
          decideOnce(
            t,
            {
              minReplicas: 3,
              maxReplicas: 10,
              behavior: { scaleDown: { stabilizationWindowSeconds: 0 } },
            },
            current,
            5,
          ),
          {
            en: `The workload has ${current} replicas, min is 3 and max is 10. The metric calls for 5, but a count that is out of bounds should first move to the nearest bound`,
            zh: `当前有 ${current} 个副本，下限 3，上限 10。指标需要 5 个，但副本数越界时，应先调整到最近的边界`,
          },
        ).toEqual({ replicas, reason });
      }
    },
  );

  lab.test(
    "decide.zero",
    {
      en: "The HPA scales up from zero only if it scaled the workload to zero itself",
      zh: "只有工作负载是 HPA 自己缩到 0 的，HPA 才会重新扩容",
    },
    (t) => {
      for (const minReplicas of [0, 1]) {
        t.expect(decideOnce(t, { minReplicas }, 0, 3), {
          en: `A user scaled the workload to zero, and min is ${minReplicas}. The metric calls for 3 replicas, but the HPA should leave the workload at zero`,
          zh: `用户手动把副本数缩到了 0，下限为 ${minReplicas}。即使指标需要 3 个副本，HPA 也不应扩容`,
        }).toEqual({ replicas: 0, reason: "ScalingDisabled" });
      }
      t.expect(decideOnce(t, { minReplicas: 0 }, 0, 3, true), {
        en: "The HPA itself scaled to zero, and min is 0. The metric now calls for 3 replicas, so the HPA should scale back up",
        zh: "HPA 自己把副本数缩到了 0，下限为 0。现在指标需要 3 个副本，应重新扩容",
      }).toEqual({ replicas: 3, reason: "DesiredWithinRange" });
      t.expect(decideOnce(t, { minReplicas: 2 }, 0, 3, true), {
        en: "The HPA itself scaled to zero, and min was then raised to 2. The HPA should scale up to the new minimum",
        zh: "HPA 自己把副本数缩到了 0，之后下限改为 2，应扩容到新的下限",
      }).toEqual({ replicas: 2, reason: "TooFewReplicas" });
    },
  );

  lab.test(
    "decide.remembers",
    {
      en: "The history records recommendations, not final replica counts",
      zh: "历史里记的是推荐值，不是最终结果",
    },
    (t) => {
      expectSeries(t, {}, 2, [2, 7, 0, 0, 0, 0, 0], [2, 4, 7, 7, 7, 7, 1]);
    },
  );

  lab.test(
    "decide.restart",
    {
      en: "A restarted controller waits a full window before scaling down",
      zh: "控制器重启后，要等满一个窗口才缩容",
    },
    (t) => {
      expectSeries(t, {}, 10, [2, 2, 2, 2, 2, 2], [10, 10, 10, 10, 10, 2]);
      expectSeries(t, { minReplicas: 0 }, 1, [0, 0, 0, 0, 0, 0], [1, 1, 1, 1, 1, 0]);
    },
  );

  lab.test(
    "decide.behavior",
    {
      en: "spec.behavior sets the stabilization windows and rate limits",
      zh: "spec.behavior 决定稳定窗口和限速",
    },
    (t) => {
      expectSeries(
        t,
        { behavior: { scaleUp: { stabilizationWindowSeconds: 120 } } },
        2,
        [2, 9, 9, 9],
        [2, 2, 6, 9],
      );
      expectSeries(
        t,
        { behavior: { scaleDown: { stabilizationWindowSeconds: 0, policies: [pods(3, 120)] } } },
        10,
        [2, 2, 2, 2, 2],
        [7, 7, 4, 4, 2],
      );
    },
  );

  lab.test(
    "decide.failed-write",
    {
      en: "A change that was never applied doesn't count toward the rate limit",
      zh: "没有写入成功的调整不占限速额度",
    },
    (t) => {
      const autoscaler = new t.student.autoscaler.Autoscaler();
      const spec = hpaSpec({ behavior: { scaleUp: { policies: [pods(4)] } } });
      const replicas = [0, 15_000].map(
        (now) =>
          autoscaler.decide({ now, spec, current: 5, proposals: [20], scaledToZero: false })
            .replicas,
      );
      t.expect(replicas, {
        en: "The workload has 5 replicas and may add 4 pods a minute. The first round's write failed, so scaled() wasn't called. The second round should make the same decision. Replicas in each round",
        zh: "当前有 5 个副本，每分钟最多加 4 个。第一轮写入失败，没有调用 scaled()，所以第二轮应做出同样的决策。两轮的副本数",
      }).toEqual([9, 9]);
    },
  );

  lab.test(
    "decide.traffic",
    {
      en: "Under changing load, replicas rise, hold through a brief dip, and then fall",
      zh: "负载变化时，先扩容，短暂回落时保持不变，最后缩容",
    },
    (t) => {
      const cores = [1, 4, 4, 1, 4];
      const samples = serve(t.student, {
        load: (time) => cores[Math.floor(time / 60_000)] ?? 1,
        until: 600_000,
        target: 50,
      });
      const steps = chart(t, samples).filter((replicas, i, all) => replicas !== all[i - 1]);
      t.expect(steps, {
        en: "The load is 1, 4, 1, 4 and then 1 (in cores), and the target is half a core per pod. The brief dip should not cause a scale-down. Replica counts over time",
        zh: "负载依次为 1、4、1、4、1 核，每个 Pod 的目标是半核。中间短暂的回落不应引发缩容。副本数的变化过程",
      }).toEqual([2, 4, 8, 2]);
    },
  );

  lab.test(
    "decide.limits",
    {
      en: "A decision respects min and max, and reports the reason",
      zh: "决策遵守上下限，并给出原因",
    },
    (t) => {
      const atOnce = { scaleDown: { stabilizationWindowSeconds: 0 } };
      const cases: [Spec, current: number, proposal: number, Decision][] = [
        [{ maxReplicas: 7 }, 5, 20, { replicas: 7, reason: "TooManyReplicas" }],
        [{}, 1, 20, { replicas: 4, reason: "ScaleUpLimit" }],
        [{ behavior: {} }, 1, 20, { replicas: 5, reason: "ScaleUpLimit" }],
        [{ maxReplicas: 7, behavior: {} }, 5, 20, { replicas: 7, reason: "TooManyReplicas" }],
        [{ minReplicas: 3, behavior: atOnce }, 5, 1, { replicas: 3, reason: "TooFewReplicas" }],
        [{ minReplicas: 3, behavior: {} }, 5, 1, { replicas: 5, reason: "DesiredWithinRange" }],
      ];
      for (const [spec, current, proposal, expected] of cases) {
        t.expect(decideOnce(t, spec, current, proposal), {
          en: `In the first round, the workload has ${current} replicas and the metric calls for ${proposal}. The spec is ${JSON.stringify(spec)}. The decision`,
          zh: `第一轮有 ${current} 个副本，指标需要 ${proposal} 个，spec 为 ${JSON.stringify(spec)}。决策结果`,
        }).toEqual(expected);
      }
      const round = { now: 0, spec: hpaSpec(), current: 5, scaledToZero: false };
      for (const [proposals, expected] of [
        [[2, undefined], { replicas: 5, reason: "FailedComputeMetricsReplicas" }],
        [[2, undefined, 8], { replicas: 8, reason: "DesiredWithinRange" }],
      ] as const) {
        t.expect(
          new t.student.autoscaler.Autoscaler().decide({ ...round, proposals: [...proposals] }),
          {
            en: `In the first round, the workload has 5 replicas and the metrics propose ${proposals.map(String).join(", ")}. The decision`,
            zh: `第一轮有 5 个副本，各项指标分别需要 ${proposals.map(String).join("、")} 个。决策结果`,
          },
        ).toEqual(expected);
      }
    },
  );
}
