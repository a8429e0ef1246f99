import type { HorizontalPodAutoscalerSpec } from "@reconcile/api";
import { withDefaults } from "./config";
import { limitWithBehavior, limitWithoutBehavior, type Limited, type ScaleEvent } from "./limits";
import { highestRecommendation, stabilize, type Recommendation } from "./stabilization";

export interface Round {
  readonly now: number;
  readonly spec: HorizontalPodAutoscalerSpec;
  readonly current: number;
  readonly proposals: readonly (number | undefined)[];
  readonly scaledToZero: boolean;
}

export interface Decision {
  readonly replicas: number;
  readonly reason: Limited["reason"] | "ScalingDisabled" | "FailedComputeMetricsReplicas";
}

export function combineProposals(
  current: number,
  proposals: Round["proposals"],
): number | undefined {
  const highest = Math.max(-1, ...proposals.map((proposal) => proposal ?? -1));
  return highest >= (proposals.includes(undefined) ? current : 0) ? highest : undefined;
}

/** A list that forgets entries after an hour. */
class History<T extends { readonly time: number }> {
  entries: readonly T[] = [];

  record(entry: T): void {
    this.entries = [...this.entries.filter(({ time }) => entry.time - time <= 3_600_000), entry];
  }
}

export class Autoscaler {
  readonly #wishes = new History<Recommendation>();
  readonly #changes = new History<ScaleEvent>();

  decide({ now, spec, current, proposals, scaledToZero }: Round): Decision {
    const { minReplicas: min = 1, maxReplicas: max, behavior } = spec;
    if (this.#wishes.entries.length === 0) this.#wishes.record({ replicas: current, time: now });
    if (current === 0 && !scaledToZero) return { replicas: 0, reason: "ScalingDisabled" };
    if (current < min) return { replicas: min, reason: "TooFewReplicas" };
    if (current > max) return { replicas: max, reason: "TooManyReplicas" };

    const wish = combineProposals(current, proposals);
    if (wish === undefined) return { replicas: current, reason: "FailedComputeMetricsReplicas" };
    const earlier = this.#wishes.entries;
    this.#wishes.record({ replicas: wish, time: now });

    const { windows, rules } = withDefaults(behavior);
    const desired = behavior
      ? stabilize(current, wish, earlier, windows, now)
      : highestRecommendation(wish, earlier, windows.down, now);
    const request = { current, desired, min, max };
    return behavior
      ? limitWithBehavior(request, rules, this.#changes.entries, now)
      : limitWithoutBehavior(request);
  }

  scaled(from: number, to: number, now: number): void {
    this.#changes.record({ change: to - from, time: now });
  }
}
