import type { HorizontalPodAutoscalerSpec } from "@reconcile/api";
import { withDefaults } from "./config";
import { limitWithBehavior, limitWithoutBehavior, type Limited, type ScaleEvent } from "./limits";
import { highestRecommendation, stabilize, type Recommendation } from "./stabilization";

/** The inputs to one round of the controller. */
export interface Round {
  readonly now: number;
  readonly spec: HorizontalPodAutoscalerSpec;
  /** The workload's `spec.replicas`. */
  readonly current: number;
  /** The replica count that each metric calls for, or undefined if it couldn't be read. */
  readonly proposals: readonly (number | undefined)[];
  /** Whether the HPA itself scaled the workload to zero. */
  readonly scaledToZero: boolean;
}

export interface Decision {
  readonly replicas: number;
  readonly reason: Limited["reason"] | "ScalingDisabled" | "FailedComputeMetricsReplicas";
}

/** The API allows no window or period longer than an hour. */
const retention = 3_600_000;

/**
 * Combines several metrics' proposals into one recommendation. Returns undefined if it isn't safe
 * to make one.
 */
export function combineProposals(
  current: number,
  proposals: Round["proposals"],
): number | undefined {
  const known = proposals.filter((proposal) => proposal !== undefined);
  if (known.length === 0) return undefined;
  const highest = Math.max(...known);
  return known.length < proposals.length && highest < current ? undefined : highest;
}

/** Makes the decisions for one HPA (reconcileAutoscaler in horizontal.go). */
export class Autoscaler {
  #recommendations: Recommendation[] = [];
  #events: ScaleEvent[] = [];

  decide({ now, spec, current, proposals, scaledToZero }: Round): Decision {
    const { minReplicas: min = 1, maxReplicas: max } = spec;
    if (this.#recommendations.length === 0)
      this.#recommendations.push({ replicas: current, time: now });
    if (current === 0 && !scaledToZero) return { replicas: 0, reason: "ScalingDisabled" };
    if (current > max) return { replicas: max, reason: "TooManyReplicas" };
    if (current < min) return { replicas: min, reason: "TooFewReplicas" };

    const recommended = combineProposals(current, proposals);
    if (recommended === undefined)
      return { replicas: current, reason: "FailedComputeMetricsReplicas" };
    const history = this.#recommendations.filter(({ time }) => now - time < retention);
    const { windows, rules } = withDefaults(spec.behavior);
    const desired = spec.behavior
      ? stabilize(current, recommended, history, windows, now)
      : highestRecommendation(recommended, history, windows.down, now);
    this.#recommendations = [...history, { replicas: recommended, time: now }];

    const request = { current, desired, min, max };
    return spec.behavior
      ? limitWithBehavior(request, rules, this.#events, now)
      : limitWithoutBehavior(request);
  }

  /** Called once the API server has accepted a new replica count. */
  scaled(from: number, to: number, now: number): void {
    this.#events = this.#events.filter(({ time }) => now - time < retention);
    this.#events.push({ change: to - from, time: now });
  }
}
