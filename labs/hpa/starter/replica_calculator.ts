import type { PerDirection } from "./config";
import type { PodGroups } from "./pod_groups";
import { replicasForRatio, withinTolerance } from "./ratio";

/** The target for a per-pod metric. */
export interface PodTarget {
  /** Measured value ÷ target for these pods. */
  ratio(values: ReadonlyMap<string, number>): number;
  /** Returns the value this pod would report if it were fully busy. */
  busy(pod: string): number;
}

/** The replica count that one per-pod metric calls for. `groups.ready` is never empty. */
export function replicasForPods(
  current: number,
  groups: PodGroups,
  target: PodTarget,
  tolerances: PerDirection<number>,
): number {
  throw new Error("not written yet: replicasForPods");
}
