import { newMilliQuantity } from "@reconcile/api";
import type {
  HorizontalPodAutoscalerCondition as Condition,
  MetricSpec,
  MetricStatus,
} from "@reconcile/api";
import type { Decision } from "@/labs/hpa/solution/autoscaler";
import type { Proposal } from "@/labs/hpa/solution/proposals";
import { timestamp } from "@/labs/world/apiserver/timestamp";

/** One metric in one round: a proposal, or why there is none. */
export interface Measurement {
  readonly metric: MetricSpec;
  readonly proposal?: Proposal;
  readonly error?: string;
}

export function condition(
  type: Condition["type"],
  holds: boolean,
  reason: string,
  message?: string,
): Condition {
  return { type, status: holds ? "True" : "False", reason, ...(message && { message }) };
}

/** The conditions that explain a decision once it has been applied. */
export function explain(
  current: number,
  { replicas, reason }: Decision,
  measurements: readonly Measurement[],
): Condition[] {
  const gotScale = condition("AbleToScale", true, "SucceededGetScale");
  if (reason === "ScalingDisabled") return [gotScale, condition("ScalingActive", false, reason)];
  const failed = measurements.find(({ proposal }) => proposal === undefined);
  if (reason === "FailedComputeMetricsReplicas") {
    return [
      gotScale,
      condition(
        "ScalingActive",
        false,
        `FailedGet${failed?.metric.type ?? ""}Metric`,
        failed?.error,
      ),
    ];
  }

  const proposals = measurements.flatMap(({ proposal }) => proposal?.replicas ?? []);
  const limited = reason !== "DesiredWithinRange";
  const conditions = [condition("ScalingLimited", limited, reason)];
  if (proposals.length > 0) conditions.push(condition("ScalingActive", true, "ValidMetricFound"));
  if (replicas !== current) {
    const zero = condition(
      "ScaledToZero",
      replicas === 0,
      replicas === 0 ? "ScaledToZero" : "NotScaledToZero",
    );
    return [condition("AbleToScale", true, "SucceededRescale"), ...conditions, zero];
  }
  const wanted = Math.max(...proposals);
  const stabilized = wanted < current ? "ScaleDownStabilized" : "ScaleUpStabilized";
  return [
    condition("AbleToScale", true, limited || wanted === current ? "ReadyForNewScale" : stabilized),
    ...conditions,
  ];
}

/** A condition keeps its transition time for as long as its status stays the same. */
export function mergeConditions(
  existing: readonly Condition[],
  updates: readonly Condition[],
  now: number,
): Condition[] {
  const byType = new Map(existing.map((each) => [each.type, each]));
  for (const update of updates) {
    const old = byType.get(update.type);
    byType.set(update.type, {
      ...update,
      lastTransitionTime: old?.status === update.status ? old.lastTransitionTime : timestamp(now),
    });
  }
  return [...byType.values()];
}

/** @param reportsEveryMetric if false, only resource metrics have a value */
export function metricStatus(
  { metric: { type, resource, containerResource, pods, object, external }, proposal }: Measurement,
  reportsEveryMetric: boolean,
): MetricStatus {
  if (proposal === undefined) return { type };
  const value = newMilliQuantity(proposal.value, "DecimalSI").toString();
  const isTotal = (object ?? external)?.target.type === "Value";
  const current = {
    ...(isTotal ? { value } : { averageValue: value }),
    ...(proposal.utilization !== undefined && { averageUtilization: proposal.utilization }),
  };
  if (containerResource) {
    return {
      type,
      containerResource: {
        name: containerResource.name,
        container: containerResource.container,
        current,
      },
    };
  }
  if (resource) return { type, resource: { name: resource.name, current } };
  if (!reportsEveryMetric) return { type };
  return {
    type,
    ...(pods && { pods: { metric: pods.metric, current } }),
    ...(object && {
      object: { metric: object.metric, describedObject: object.describedObject, current },
    }),
    ...(external && { external: { metric: external.metric, current } }),
  };
}
