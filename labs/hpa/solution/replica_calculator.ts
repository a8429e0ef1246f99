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
  const ratio = target.ratio(groups.ready);
  const values = new Map(groups.ready);
  if (ratio > 1) for (const pod of [...groups.missing, ...groups.unready]) values.set(pod, 0);
  if (ratio < 1) for (const pod of groups.missing) values.set(pod, target.busy(pod));
  if (values.size === groups.ready.size)
    return replicasForRatio(current, ratio, values.size, tolerances);

  const cautious = target.ratio(values);
  const flipped = Math.sign(cautious - 1) !== Math.sign(ratio - 1);
  if (flipped || withinTolerance(cautious, tolerances)) return current;
  const replicas = Math.ceil(cautious * values.size);
  // During a rollout, the number of pods can differ from the replica count.
  return cautious > 1 ? Math.max(current, replicas) : Math.min(current, replicas);
}
