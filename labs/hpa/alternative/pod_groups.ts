import type { Pod } from "@reconcile/api";
import type { StartupTimes } from "./config";
import { timeOf } from "./timestamp";

export interface PodMetric {
  readonly value: number;
  readonly timestamp: number;
  readonly window: number;
}

export interface PodGroups {
  readonly ready: Map<string, number>;
  readonly unready: string[];
  readonly missing: string[];
}

export function groupPods(
  pods: readonly Pod[],
  metrics: ReadonlyMap<string, PodMetric>,
  resource: string,
  now: number,
  times: StartupTimes,
): PodGroups {
  const groups: PodGroups = { ready: new Map(), unready: [], missing: [] };
  for (const { metadata: { name = "", deletionTimestamp } = {}, status = {} } of pods) {
    if (deletionTimestamp || status.phase === "Failed") continue;
    const sample = metrics.get(name);
    const pending = status.phase === "Pending";
    if (sample && !pending && (resource !== "cpu" || isWarm(status, sample, now, times)))
      groups.ready.set(name, sample.value);
    else groups[sample || pending ? "unready" : "missing"].push(name);
  }
  return groups;
}

function isWarm(
  { startTime, conditions }: NonNullable<Pod["status"]>,
  sample: PodMetric,
  now: number,
  times: StartupTimes,
): boolean {
  const ready = conditions?.find(({ type }) => type === "Ready");
  if (!startTime || !ready) return false;
  const start = timeOf(startTime);
  const transition = ready.lastTransitionTime ? timeOf(ready.lastTransitionTime) : -Infinity;
  const young = now - start < times.cpuInitializationPeriod;
  return ready.status === "False"
    ? !young && transition - start >= times.initialReadinessDelay
    : !young || sample.timestamp - sample.window >= transition;
}
