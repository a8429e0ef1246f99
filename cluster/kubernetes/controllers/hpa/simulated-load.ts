import { parseQuantity, type KubernetesObject, type MetricSpec, type Pod } from "@reconcile/api";
import { syncPeriod } from "@/labs/hpa/solution/config";
import type { Reading } from "@/labs/hpa/solution/proposals";
import type { StatsSource } from "../../node/kernel/kernel";
import { isReady } from "@/cluster/basics/objects/pod-state";
import { quantityOf } from "../../apiserver/registry/validation/quantities";

export const loadAnnotation = (metric: string) => `load.reconcile/${metric}`;

export interface MetricsSource {
  readonly statsOf: StatsSource;
  /** Whether idle pods and custom metrics show a value too. */
  readonly reportsEveryMetric: boolean;
}

/**
 * Takes the place of the metrics APIs. A workload can declare its total load in an annotation, which its
 * ready pods share. Without one, the usage of its containers counts, as in `kubectl top`.
 */
export function readLoad(
  metric: MetricSpec,
  workload: KubernetesObject,
  pods: readonly Pod[],
  now: number,
  { statsOf, reportsEveryMetric }: MetricsSource,
): Reading {
  const readingOf = (values: readonly [Pod, number][]): Reading =>
    new Map(
      values.map(([{ metadata }, value]) => [
        metadata?.name ?? "",
        { value, timestamp: now, window: syncPeriod },
      ]),
    );
  const shared = metric.object ?? metric.external;
  const name =
    (metric.resource ?? metric.containerResource ?? (metric.pods ?? shared)?.metric)?.name ?? "";
  const declared = workload.metadata?.annotations?.[loadAnnotation(name)];
  const isMeasured = (pod: Pod) => statsOf(pod).some((one) => one.hasDeclaredUsage);
  if (
    declared === undefined &&
    (metric.resource ?? metric.containerResource) &&
    (reportsEveryMetric || pods.some(isMeasured))
  )
    return readingOf(measuredLoad(metric, pods, statsOf));
  if (declared === undefined) {
    throw new Error(
      `no load is simulated; annotate ${workload.metadata?.name} with ${loadAnnotation(name)}=<total>`,
    );
  }
  const total = parseQuantity(declared).milliValue();
  return shared ? total : readingOf(shareOfLoad(name, workload, () => pods));
}

/** The usage of each pod that has a running container, in thousandths. */
function measuredLoad(
  { resource, containerResource }: MetricSpec,
  pods: readonly Pod[],
  statsOf: StatsSource,
): [Pod, number][] {
  const name = (resource ?? containerResource)?.name;
  return pods.flatMap((pod): [Pod, number][] => {
    const values = statsOf(pod)
      .filter((one) => !containerResource || one.name === containerResource.container)
      .flatMap(({ cpu, memory }) =>
        name === "cpu" ? cpu : name === "memory" ? memory * 1_000 : [],
      );
    return values.length > 0 ? [[pod, values.reduce((sum, value) => sum + value)]] : [];
  });
}

/** Each ready pod's share of a workload's load, in thousandths. Its first container does the work, so that container's CPU limit caps the share. Empty if the workload declares no valid amount. */
export function shareOfLoad(
  metric: string,
  workload: KubernetesObject,
  podsOf: () => readonly Pod[],
): [Pod, number][] {
  const total = quantityOf(workload.metadata?.annotations?.[loadAnnotation(metric)])?.milliValue();
  if (total === undefined) return [];
  const serving = podsOf().filter((pod) => isReady(pod) && !pod.metadata?.deletionTimestamp);
  const limitOf = ({ spec }: Pod) =>
    (metric === "cpu" && quantityOf(spec?.containers[0]?.resources?.limits?.cpu)?.milliValue()) ||
    Infinity;
  return serving.map((pod) => [pod, Math.min(Math.floor(total / serving.length), limitOf(pod))]);
}
