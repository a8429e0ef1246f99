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

/**
 * Combines several metrics' proposals into one recommendation. Returns undefined if it isn't safe
 * to make one.
 */
export function combineProposals(
  current: number,
  proposals: Round["proposals"],
): number | undefined {
  throw new Error("not written yet: combineProposals");
}

/** Makes the decisions for one HPA (reconcileAutoscaler in horizontal.go). */
export class Autoscaler {
  #recommendations: Recommendation[] = [];
  #events: ScaleEvent[] = [];

  decide({ now, spec, current, proposals, scaledToZero }: Round): Decision {
    throw new Error("not written yet: Autoscaler.decide");
  }

  /** Called once the API server has accepted a new replica count. */
  scaled(from: number, to: number, now: number): void {}
}
