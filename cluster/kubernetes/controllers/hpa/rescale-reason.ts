import type { HorizontalPodAutoscalerSpec, MetricSpec } from "@reconcile/api";
import type { Measurement } from "./hpa-status";

function describeMetric({
  resource,
  containerResource,
  pods,
  object,
  external,
}: MetricSpec): string {
  if (pods) return `pods metric ${pods.metric.name}`;
  if (object) return `${object.describedObject.kind} metric ${object.metric.name}`;
  if (external) return `external metric ${external.metric.name}`;
  const { name, target } = (resource ?? containerResource)!;
  if (target.averageValue !== undefined) return `${name} resource`;
  const source = containerResource ? "container resource" : "resource";
  return `${name} ${source} utilization (percentage of request)`;
}

/**
 * The reason in a `SuccessfulRescale` event. As in Kubernetes, it is about the latest metrics, and so
 * is empty if they ask for no change and only an earlier recommendation does.
 */
export function explainRescale(
  { minReplicas = 1, maxReplicas }: HorizontalPodAutoscalerSpec,
  current: number,
  measurements: readonly Measurement[],
): string {
  if (current > maxReplicas) return "Current number of replicas above Spec.MaxReplicas";
  if (current < minReplicas) return "Current number of replicas below Spec.MinReplicas";
  const proposals = measurements.map(({ proposal }) => proposal?.replicas ?? 0);
  const highest = Math.max(...proposals);
  if (highest < current) return "All metrics below target";
  const metric = measurements[proposals.indexOf(highest)]?.metric;
  return metric && highest > current ? `${describeMetric(metric)} above target` : "";
}
