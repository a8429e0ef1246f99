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
  const groups: PodGroups = { ready: new Map(), unready: [], missing: [] };
  for (const pod of pods) {
    if (pod.metadata?.deletionTimestamp || pod.status?.phase === "Failed") continue;
    const name = pod.metadata?.name ?? "";
    const metric = metrics.get(name);
    if (pod.status?.phase === "Pending") groups.unready.push(name);
    else if (metric === undefined) groups.missing.push(name);
    else if (resource === "cpu" && isWarmingUp(pod, metric, now, times)) groups.unready.push(name);
    else groups.ready.set(name, metric.value);
  }
  return groups;
}

function isWarmingUp(
  { status }: Pod,
  metric: PodMetric,
  now: number,
  times: StartupTimes,
): boolean {
  const condition = status?.conditions?.find(({ type }) => type === "Ready");
  if (condition === undefined || status?.startTime === undefined) return true;
  const started = timeOf(status.startTime);
  const changed = timeOf(condition.lastTransitionTime ?? status.startTime);
  const notReady = condition.status === "False";
  if (now < started + times.cpuInitializationPeriod)
    return notReady || metric.timestamp < changed + metric.window;
  // A pod that lost its readiness later may be overloaded, so its usage counts.
  return notReady && changed < started + times.initialReadinessDelay;
}
