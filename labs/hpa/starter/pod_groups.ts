import type { Pod } from "@reconcile/api";
import type { StartupTimes } from "./config";
import { timeOf } from "./timestamp";

/** One sample: the average over the `window` ms that ended at `timestamp`. */
export interface PodMetric {
  readonly value: number;
  readonly timestamp: number;
  readonly window: number;
}

export interface PodGroups {
  /** The values you can trust, by pod name. */
  readonly ready: Map<string, number>;
  /** Pods that are still starting. */
  readonly unready: string[];
  /** Pods that should have a sample but don't. */
  readonly missing: string[];
}

/** Groups pods by whether their metrics can be trusted (groupPods in replica_calculator.go). */
export function groupPods(
  pods: readonly Pod[],
  metrics: ReadonlyMap<string, PodMetric>,
  resource: string,
  now: number,
  times: StartupTimes,
): PodGroups {
  throw new Error("not written yet: groupPods");
}
