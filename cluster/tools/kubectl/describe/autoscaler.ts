import type {
  HorizontalPodAutoscaler,
  MetricSpec,
  MetricTarget,
  MetricValueStatus,
} from "@reconcile/api";
import type { Invocation } from "../command";
import { Detailed, table, yamlBlock, type Fields } from "./fields";

/** The API server reports a metric's current value under the same key as its spec. */
type CurrentMetric = Readonly<Record<string, { readonly current?: MetricValueStatus }>>;

export function describeAutoscaler(
  { spec, status }: HorizontalPodAutoscaler,
  call: Invocation,
): Fields {
  const kind = spec?.scaleTargetRef.kind;
  const limits = { "Min replicas": spec?.minReplicas, "Max replicas": spec?.maxReplicas };
  const pods = `${status?.currentReplicas ?? 0} current / ${status?.desiredReplicas ?? 0} desired`;

  const state = call.oldBehaviors.describeOmitsState
    ? {
        Metrics: yamlBlock(spec?.metrics),
        "Current Metrics": yamlBlock(status?.currentMetrics ?? undefined),
        Behavior: yamlBlock(spec?.behavior),
        ...limits,
        Pods: pods,
      }
    : {
        Metrics: describeMetrics(spec?.metrics ?? [], status?.currentMetrics ?? []),
        ...limits,
        Behavior: yamlBlock(spec?.behavior),
        [`${kind} pods`]: pods,
      };

  return {
    Reference: `${kind}/${spec?.scaleTargetRef.name}`,
    ...state,
    Conditions: table(
      ["Type", "Status", "Reason", "Message"],
      (status?.conditions ?? []).map((one) => [one.type, one.status, one.reason, one.message]),
    ),
  };
}

function describeMetrics(metrics: readonly MetricSpec[], currents: readonly object[]): Detailed {
  const lines = metrics.map((metric, index) => {
    const key = metric.type.charAt(0).toLowerCase() + metric.type.slice(1);
    const { target } = metric[key as "resource"]!;
    const current = (currents[index] as CurrentMetric | undefined)?.[key]?.current;

    return [nameMetric(metric, target), compareWithTarget(current, target)];
  });

  return new Detailed("( current / target )", Object.fromEntries(lines) as Fields);
}

function nameMetric(metric: MetricSpec, target: MetricTarget): string {
  const { resource, containerResource, pods, object, external } = metric;
  const share = target.averageValue === undefined ? "  (as a percentage of request)" : "";
  const value = target.averageValue === undefined ? "(target value)" : "(target average value)";

  switch (metric.type) {
    case "Resource":
      return `resource ${resource?.name} on pods${share}`;
    case "ContainerResource":
      return `resource ${containerResource?.name} of container "${containerResource?.container}" on pods${share}`;
    case "Pods":
      return `"${pods?.metric.name}" on pods`;
    case "Object":
      return `"${object?.metric.name}" on ${object?.describedObject.kind}/${object?.describedObject.name} ${value}`;
    case "External":
      return `"${external?.metric.name}" ${value}`;
  }
}

function compareWithTarget(current: MetricValueStatus | undefined, target: MetricTarget): string {
  const unknown = "<unknown>";
  if (target.averageValue !== undefined)
    return `${current?.averageValue ?? unknown} / ${target.averageValue}`;
  if (target.averageUtilization === undefined)
    return `${current?.value ?? unknown} / ${target.value}`;

  const utilization =
    current?.averageUtilization === undefined
      ? unknown
      : `${current.averageUtilization}% (${current.averageValue})`;
  return `${utilization} / ${target.averageUtilization}%`;
}
