import type { PerDirection } from "./config";
import type { PodGroups } from "./pod_groups";
import { replicasForRatio, withinTolerance } from "./ratio";

export interface PodTarget {
  ratio(values: ReadonlyMap<string, number>): number;
  busy(pod: string): number;
}

export function replicasForPods(
  current: number,
  { ready, unready, missing }: PodGroups,
  target: PodTarget,
  tolerances: PerDirection<number>,
): number {
  const measured = target.ratio(ready);
  const direction = Math.sign(measured - 1);
  const values = new Map(ready);
  if (direction > 0) for (const pod of [...missing, ...unready]) values.set(pod, 0);
  if (direction < 0) for (const pod of missing) values.set(pod, target.busy(pod));
  if (values.size === ready.size)
    return replicasForRatio(current, measured, ready.size, tolerances);

  const cautious = target.ratio(values);
  if (Math.sign(cautious - 1) !== direction || withinTolerance(cautious, tolerances))
    return current;
  return (direction > 0 ? Math.max : Math.min)(current, Math.ceil(cautious * values.size));
}
