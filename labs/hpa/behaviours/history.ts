import { frozen } from "@/labs/world/testing/given";
import { hpaSpec } from "../play";
import type { Spec } from "./decide";
import { pods } from "./limits";
import type { Builder, Context } from "./student";

/** Plays rounds on a new autoscaler, reports each change to it, and checks the last decision. */
function expectRounds(
  t: Context,
  spec: Spec,
  rounds: readonly [seconds: number, current: number, proposal: number | undefined][],
  expected: number,
): void {
  const autoscaler = new t.student.autoscaler.Autoscaler();
  const decided = rounds.map(([seconds, current, proposal]) => {
    const now = seconds * 1000;
    const { replicas } = autoscaler.decide(
      frozen({
        now,
        spec: hpaSpec(spec),
        current,
        proposals: [proposal],
        scaledToZero: false,
      }),
    );
    if (replicas !== current) autoscaler.scaled(current, replicas, now);
    return replicas;
  });
  const en = rounds.map(
    ([seconds, current, proposal]) =>
      `at ${seconds} s, current is ${current} and the metric ${proposal === undefined ? "is broken" : `calls for ${proposal}`}`,
  );
  const zh = rounds.map(
    ([seconds, current, proposal]) =>
      `${seconds} s 时 current 为 ${current}，指标${proposal === undefined ? "读不到" : `需要 ${proposal} 个`}`,
  );
  t.expect(decided.at(-1), {
    en: `The spec is ${JSON.stringify(spec)}. The test ran these rounds: ${en.join("; ")}. Replicas in the last round`,
    zh: `spec 为 ${JSON.stringify(spec)}。${zh.join("；")}。最后一轮的副本数`,
  }).toBe(expected);
}

/** Stage 6: what an autoscaler remembers from round to round. */
export function historyTests(lab: Builder): void {
  lab.test(
    "decide.early-rounds",
    {
      en: "A round that ignores the metrics records no recommendation, unless it is the first round",
      zh: "不按指标伸缩的那一轮不记录推荐值，第一轮除外",
    },
    (t) => {
      const max10 = { maxReplicas: 10 };
      expectRounds(
        t,
        max10,
        [
          [0, 20, 2],
          [15, 10, 2],
          [305, 10, 2],
        ],
        2,
      );

      expectRounds(
        t,
        max10,
        [
          [0, 8, undefined],
          [15, 4, 2],
        ],
        8,
      );

      expectRounds(
        t,
        max10,
        [
          [0, 8, undefined],
          [15, 8, 2],
          [305, 8, 2],
        ],
        2,
      );

      expectRounds(
        t,
        max10,
        [
          [0, 0, 2],
          [15, 8, 2],
        ],
        2,
      );

      expectRounds(
        t,
        max10,
        [
          [0, 8, 8],
          [200, 8, undefined],
          [310, 8, 2],
        ],
        2,
      );

      expectRounds(
        t,
        max10,
        [
          [0, 8, 8],
          [200, 20, 9],
          [310, 10, 2],
        ],
        2,
      );

      expectRounds(
        t,
        max10,
        [
          [0, 8, 8],
          [4000, 8, undefined],
          [4015, 8, 2],
        ],
        2,
      );
    },
  );

  lab.test(
    "decide.long-history",
    {
      en: "Windows and periods can be much longer than five minutes",
      zh: "窗口和周期可以远远长于五分钟",
    },
    (t) => {
      const window = { behavior: { scaleDown: { stabilizationWindowSeconds: 3600 } } };
      expectRounds(
        t,
        window,
        [
          [7200, 8, 8],
          [10_790, 8, 2],
          [10_799, 8, 2],
        ],
        8,
      );
      expectRounds(
        t,
        window,
        [
          [7200, 8, 8],
          [10_790, 8, 2],
          [10_800, 8, 2],
        ],
        2,
      );

      const slow = { behavior: { scaleUp: { policies: [pods(5, 1800)] } } };
      expectRounds(
        t,
        slow,
        [
          [7200, 2, 4],
          [8900, 4, 6],
          [8999, 6, 20],
        ],
        7,
      );
      expectRounds(
        t,
        slow,
        [
          [7200, 2, 4],
          [8900, 4, 6],
          [9000, 6, 20],
        ],
        9,
      );

      const longUp = { behavior: { scaleUp: { stabilizationWindowSeconds: 600 } } };
      expectRounds(
        t,
        longUp,
        [
          [0, 2, 2],
          [500, 2, 4],
          [599, 2, 4],
        ],
        2,
      );
    },
  );

  lab.test(
    "decide.raw-history",
    {
      en: "A recommendation is recorded before stabilization and limits are applied",
      zh: "记录的推荐值不经过窗口和上下限的处理",
    },
    (t) => {
      expectRounds(
        t,
        { behavior: {} },
        [
          [0, 8, 8],
          [200, 8, 2],
          [310, 8, 2],
        ],
        2,
      );
      expectRounds(
        t,
        { behavior: { scaleUp: { stabilizationWindowSeconds: 60 } } },
        [
          [0, 2, 2],
          [30, 2, 4],
          [70, 2, 4],
        ],
        4,
      );
      const autoscaler = new t.student.autoscaler.Autoscaler();
      const round = { current: 5, scaledToZero: false };
      autoscaler.decide(
        frozen({ ...round, now: 0, spec: hpaSpec({ maxReplicas: 5 }), proposals: [9] }),
      );
      t.expect(
        autoscaler.decide({ ...round, now: 15_000, spec: hpaSpec(), proposals: [2] }).replicas,
        {
          en: "The metric called for 9 replicas while max was 5. After 15 s, max is 100 and the metric calls for 2. There is no spec.behavior, so the highest recent recommendation should win",
          zh: "上限为 5 时，指标需要 9 个副本。15 s 后上限改为 100，指标需要 2 个。没有 spec.behavior 时，应取近期最高的推荐值",
        },
      ).toBe(9);
    },
  );
}
