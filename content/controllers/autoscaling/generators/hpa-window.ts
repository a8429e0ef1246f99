import { Autoscaler } from "@/labs/hpa/solution/autoscaler";
import { generator, shuffled } from "@/lib/contract/generator";
import type { Text } from "@/lib/contract/text";

const minute = 60_000;
const syncPeriod = 15_000;
const spec = { scaleTargetRef: { kind: "Deployment", name: "web" }, maxReplicas: 50 };

/** For a stretch of time, in minutes before now, the replicas that each metric calls for. */
interface Period {
  readonly from: number;
  readonly to: number;
  readonly proposals: readonly number[];
}

/** Runs the reference HPA through the periods, and returns its last replica count. */
function replicasAfter(periods: readonly Period[]): number {
  const autoscaler = new Autoscaler();
  // The run starts near the first proposals, so that the limit on scaling up does not decide.
  let current = Math.min(...periods[0]!.proposals);
  for (const { from, to, proposals } of periods) {
    for (let now = -from * minute; now < -to * minute; now += syncPeriod)
      current = autoscaler.decide({ now, spec, current, proposals, scaledToZero: false }).replicas;
  }
  return current;
}

function when({ from, to }: Period): Text {
  return to === 0
    ? { en: `The last ${from} min`, zh: `最近 ${from} 分钟` }
    : { en: `${from} to ${to} min ago`, zh: `${from} 到 ${to} 分钟前` };
}

export default generator({
  title: { en: "Replicas within the stabilization window", zh: "稳定窗口内的副本数" },
  section: "stabilization",
  draw(random) {
    // No period ends near the edge of the window, so a student need not count seconds.
    const edges = random.pick([
      [9, 7, 4, 2, 0],
      [10, 8, 6, 2, 0],
      [8, 6, 3, 1, 0],
      [12, 9, 7, 3, 0],
      [10, 7, 3, 2, 0],
    ]);
    // The range moves, so that no count is right much more often than the others.
    const lowest = random.int(3, 30);
    const range = Array.from({ length: 14 }, (_, index) => lowest + index);
    const counts = shuffled(random, range);
    const periods = edges.slice(1).map((to, i) => ({
      from: edges[i]!,
      to,
      proposals: counts.slice(2 * i, 2 * i + 2),
    }));

    const answer = replicasAfter(periods);
    const latest = replicasAfter(periods.slice(-1));

    const periodOf = (count: number) => periods.find(({ proposals }) => proposals.includes(count))!;
    const source = when(periodOf(answer));

    const reasonFor = (count: number): Text => {
      const period = periodOf(count);
      if (count === answer) {
        return answer === latest
          ? {
              en: `It takes the larger of the two metrics, which is now ${answer}. Nothing in the last five minutes was higher.`,
              zh: `两个指标取较大者，现在是 ${answer}。最近五分钟内没有更高的推荐值。`,
            }
          : {
              en: `It scales down only to its highest recommendation of the last five minutes, which is ${answer} (${source.en}).`,
              zh: `缩容时只能缩到最近五分钟内最高的推荐值，也就是 ${source.zh}的 ${answer}。`,
            };
      }

      if (count > answer) {
        return {
          en: `A metric last called for ${count} replicas ${period.to} minutes ago, which is outside the window of five minutes.`,
          zh: `指标算出 ${count} 个副本已是 ${period.to} 分钟前的事，不在五分钟的窗口内。`,
        };
      }
      if (count < Math.max(...period.proposals)) {
        return {
          en: "With several metrics, the HPA follows the one that calls for the most replicas.",
          zh: "有多个指标时，HPA 以需要副本最多的那个为准。",
        };
      }
      return {
        en: `It does not go that low while it has recommended ${answer} within the last five minutes.`,
        zh: `最近五分钟内推荐过 ${answer}，所以不会缩到这么低。`,
      };
    };

    return {
      given: [
        {
          en: "An HPA with the default behavior and `maxReplicas: 50` has two metrics.",
          zh: "一个 HPA 使用默认的扩缩策略，`maxReplicas: 50`，配置了两个指标。",
        },
        {
          caption: { en: "The replicas that each metric called for", zh: "各指标算出的副本数" },
          columns: [{ en: "When", zh: "时间" }, "CPU", { en: "Queue length", zh: "队列长度" }],
          rows: periods.map((period) => [when(period), ...period.proposals.map(String)]),
        },
      ],
      prompt: {
        en: "How many replicas does the Deployment have now?",
        zh: "Deployment 现在有多少个副本？",
      },
      answer,
      reason: reasonFor(answer),
      mistakes: periods
        .flatMap(({ proposals }) => proposals)
        .map((count) => [count, reasonFor(count)]),
    };
  },
});
