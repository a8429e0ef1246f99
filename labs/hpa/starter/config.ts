import { parseQuantity } from "@reconcile/api";
import type {
  HorizontalPodAutoscalerBehavior,
  HPAScalingPolicy,
  HPAScalingRules,
} from "@reconcile/api";

/** One value for scaling up and one for scaling down. */
export interface PerDirection<T> {
  readonly up: T;
  readonly down: T;
}

/** How often each HPA is evaluated, in ms. */
export const syncPeriod = 15_000;

/** How long the CPU usage of a newly started pod is considered unreliable. Both times are in ms. */
export interface StartupTimes {
  readonly cpuInitializationPeriod: number;
  readonly initialReadinessDelay: number;
}

export const defaultStartupTimes: StartupTimes = {
  cpuInitializationPeriod: 300_000,
  initialReadinessDelay: 30_000,
};

export interface RateRules {
  readonly selectPolicy: "Max" | "Min" | "Disabled";
  /** Never empty. */
  readonly policies: readonly HPAScalingPolicy[];
}

/** An HPA's `spec.behavior` with all the defaults filled in. */
export interface Behavior {
  readonly tolerances: PerDirection<number>;
  /** The stabilization windows, in ms. */
  readonly windows: PerDirection<number>;
  readonly rules: PerDirection<RateRules>;
}

export function withDefaults({
  scaleUp = {},
  scaleDown = {},
}: HorizontalPodAutoscalerBehavior = {}): Behavior {
  const fourPods = { type: "Pods", value: 4, periodSeconds: 15 } as const;
  const allPods = { type: "Percent", value: 100, periodSeconds: 15 } as const;
  return {
    tolerances: { up: toleranceOf(scaleUp), down: toleranceOf(scaleDown) },
    windows: {
      up: (scaleUp.stabilizationWindowSeconds ?? 0) * 1000,
      down: (scaleDown.stabilizationWindowSeconds ?? 300) * 1000,
    },
    rules: { up: rulesOf(scaleUp, [fourPods, allPods]), down: rulesOf(scaleDown, [allPods]) },
  };
}

function toleranceOf({ tolerance }: HPAScalingRules): number {
  return tolerance === undefined ? 0.1 : parseQuantity(tolerance).milliValue() / 1000;
}

function rulesOf(
  { selectPolicy = "Max", policies = [] }: HPAScalingRules,
  defaults: HPAScalingPolicy[],
): RateRules {
  return { selectPolicy, policies: policies.length > 0 ? policies : defaults };
}
