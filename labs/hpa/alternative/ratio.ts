import type { PerDirection } from "./config";

export function withinTolerance(ratio: number, { up, down }: PerDirection<number>): boolean {
  return ratio > 1 ? ratio <= 1 + up : ratio >= 1 - down;
}

export function utilization(
  usage: ReadonlyMap<string, number>,
  requests: ReadonlyMap<string, number>,
): number {
  const total = (values: ReadonlyMap<string, number>): number =>
    [...usage.keys()].reduce((sum, pod) => sum + (values.get(pod) ?? 0), 0);
  return Math.floor((total(usage) * 100) / total(requests));
}

export function replicasForRatio(
  current: number,
  ratio: number,
  readyPods: number,
  tolerances: PerDirection<number>,
): number {
  const settled = current > 0 && withinTolerance(ratio, tolerances);
  return settled ? current : Math.ceil(ratio * (current > 0 ? readyPods : 1));
}

export function replicasForTotal(
  current: number,
  total: number,
  perPod: number,
  tolerances: PerDirection<number>,
): number {
  const settled = current > 0 && withinTolerance(total / (perPod * current), tolerances);
  return settled ? current : Math.ceil(total / perPod);
}
