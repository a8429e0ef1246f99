import type * as k8s from "@kubernetes/client-node";
import { age, at, computed, name } from "@/cluster/basics/printers/columns";
import { none } from "@/cluster/basics/printers/format";
import { select } from "@/cluster/basics/printers/jsonpath";
import { defineKind, noGeneration } from "../kind";
import { validator, type Field, type Model, type Sent } from "../validation/field";
import { isPathSegmentName } from "../validation/formats";
import { canonicalQuantity, quantityOf } from "../validation/quantities";

export type Autoscaler = Model<k8s.V2HorizontalPodAutoscaler>;
export type Metric = Sent<k8s.V2MetricSpec>;
type Rules = Sent<k8s.V2HPAScalingRules>;

/** The field that holds each type of metric, in the order of upstream's validation. */
const sourceKeys = {
  Object: "object",
  External: "external",
  Pods: "pods",
  Resource: "resource",
  ContainerResource: "containerResource",
} as const;
const sourceKeyOf = ({ type }: Pick<Metric, "type">) => sourceKeys[type as keyof typeof sourceKeys];

export const cpuMetric = (averageUtilization: number): Metric => ({
  type: "Resource",
  resource: { name: "cpu", target: { type: "Utilization", averageUtilization } },
});

function applyDefaults(autoscaler: Autoscaler): void {
  const spec = (autoscaler.spec ??= {});
  spec.minReplicas ??= 1;
  if (!spec.metrics?.length) spec.metrics = [cpuMetric(80)];
  for (const metric of spec.metrics) {
    const target = metric[sourceKeyOf(metric)]?.target;
    for (const key of ["value", "averageValue"] as const)
      if (target?.[key]) target[key] = canonicalQuantity(target[key]);
  }
  const { behavior } = spec;
  if (!behavior) return;
  const all = () => ({ type: "Percent", value: 100, periodSeconds: 15 });
  behavior.scaleUp = {
    stabilizationWindowSeconds: 0,
    selectPolicy: "Max",
    policies: [{ type: "Pods", value: 4, periodSeconds: 15 }, all()],
    ...behavior.scaleUp,
  };
  behavior.scaleDown = { selectPolicy: "Max", policies: [all()], ...behavior.scaleDown };
}

function checkReference(reference: Field<Sent<k8s.V2CrossVersionObjectReference>>): void {
  for (const key of ["kind", "name"] as const)
    if (reference.at(key).require()) reference.at(key).check(isPathSegmentName);
}

function checkTarget(target: Field<Sent<k8s.V2MetricTarget>>): void {
  const type = target.at("type");
  type.require("must specify a metric target type");
  if (!["Utilization", "Value", "AverageValue"].includes(type.value ?? ""))
    type.invalid("must be either Utilization, Value, or AverageValue");
  for (const amount of [target.at("value"), target.at("averageValue")])
    if (amount.isSet && quantityOf(amount.value)?.sign() !== 1) amount.invalid("must be positive");
  target
    .at("averageUtilization")
    .ifSet((percent) => percent.between(1, Infinity, "must be greater than 0"));
}

function checkSource(
  metric: Field<Metric>,
  key: (typeof sourceKeys)[keyof typeof sourceKeys],
): void {
  const target = metric.at(key).at("target");
  const { value, averageValue, averageUtilization } = target.value ?? {};
  if (key === "resource" || key === "containerResource") {
    metric.at(key).at("name").require("must specify a resource name");
    if (key === "containerResource")
      metric.at(key).at("container").require("must specify a container");
    checkTarget(target);
    if (averageUtilization === undefined && !averageValue) {
      target
        .at("averageUtilization")
        .required("must set either a target raw value or a target utilization");
    }
    if (averageUtilization !== undefined && averageValue) {
      target
        .at("averageValue")
        .forbidden("may not set both a target raw value and a target utilization");
    }
    return;
  }
  if (key === "object") checkReference(metric.at(key).at("describedObject"));
  const name = metric.at(key).at("metric").at("name");
  if (name.require("must specify a metric name")) name.check(isPathSegmentName);
  checkTarget(target);
  if (key === "pods") {
    target.at("averageValue").require("must specify a positive target averageValue");
  } else if (!value && !averageValue) {
    target
      .at("averageValue")
      .required(
        key === "object"
          ? "must set either a target value or averageValue"
          : "must set either a target value for metric or a per-pod target",
      );
  } else if (key === "external" && value && averageValue) {
    target.at("value").forbidden("may not set both a target value for metric and a per-pod target");
  }
}

function checkMetric(metric: Field<Metric>): void {
  const types = Object.keys(sourceKeys).sort();
  metric.at("type").require("must specify a metric source type");
  metric.at("type").oneOf(types);
  const present = Object.values(sourceKeys).filter((key) => metric.value![key]);
  if (present[0]) checkSource(metric, present[0]);
  const expected = sourceKeyOf(metric.value!);
  if (expected && !present.includes(expected))
    metric.at(expected).required("must populate information for the given metric source");
  if (present.length > 1) {
    for (const key of present)
      if (key !== expected) metric.at(key).forbidden("must populate the given metric source only");
  }
}

function checkRules(rules: Field<Rules>): void {
  const window = rules.at("stabilizationWindowSeconds");
  window.between(0, Infinity, "must be greater than or equal to zero");
  window.between(-Infinity, 3600, "must be less than or equal to 3600");
  rules.at("selectPolicy").oneOfIfSet(["Disabled", "Max", "Min"]);
  rules.at("policies").require("must specify at least one Policy");
  for (const policy of rules.at("policies").items()) {
    policy.at("type").oneOf(["Percent", "Pods"]);
    policy.at("value").between(1, Infinity, "must be greater than zero");
    policy.at("periodSeconds").between(1, Infinity, "must be greater than zero");
    policy.at("periodSeconds").between(-Infinity, 1800, "must be less than or equal to 1800");
  }
}

const validate = validator<Autoscaler>((autoscaler) => {
  const spec = autoscaler.at("spec");
  const { minReplicas = 1, metrics = [] } = spec.value!;
  // Scaling to zero is behind a feature gate in 1.34, and part of the lesson.
  const lowest = metrics.some(({ type }) => type === "Object" || type === "External") ? 0 : 1;
  spec.at("minReplicas").between(lowest, Infinity, `must be greater than or equal to ${lowest}`);
  spec.at("maxReplicas").between(1, Infinity, "must be greater than 0");
  spec
    .at("maxReplicas")
    .between(minReplicas, Infinity, "must be greater than or equal to `minReplicas`");
  const target = spec.at("scaleTargetRef");
  checkReference(target);
  if (!target.value?.apiVersion?.includes("/") && target.value?.kind !== "ReplicationController")
    target.at("apiVersion").invalid("apiVersion must specify API group");
  spec.at("metrics").items().forEach(checkMetric);
  if (minReplicas === 0 && lowest > 0) {
    spec
      .at("metrics")
      .forbidden(
        "must specify at least one Object or External metric to support scaling to zero replicas",
      );
  }
  spec.at("behavior").at("scaleUp").ifSet(checkRules);
  spec.at("behavior").at("scaleDown").ifSet(checkRules);
});

function targets({ spec, status }: Autoscaler): string {
  const texts = (spec?.metrics ?? []).map((metric, i) => {
    const key = sourceKeyOf(metric);
    const { target = {} } = metric[key] ?? {};
    const current = status?.currentMetrics?.[i]?.[key]?.current;
    const measure =
      (["averageValue", "value"] as const).find((one) => target[one]) ?? "averageUtilization";
    const shown = (amount: unknown) =>
      amount === undefined
        ? "<unknown>"
        : `${amount}${measure === "averageUtilization" ? "%" : ""}`;
    const text = `${shown(current?.[measure])}/${shown(target[measure])}`;
    if (key === "resource" || key === "containerResource") return `${metric[key]?.name}: ${text}`;
    return key !== "pods" && measure === "averageValue" ? `${text} (avg)` : text;
  });
  return (
    (texts.slice(0, 2).join(", ") || none) +
    (texts.length > 2 ? ` + ${texts.length - 2} more...` : "")
  );
}

export const horizontalPodAutoscalers = defineKind<Autoscaler>({
  group: "autoscaling",
  version: "v2",
  kind: "HorizontalPodAutoscaler",
  resource: "horizontalpodautoscalers",
  subresources: ["status"],
  shortNames: ["hpa"],
  categories: ["all"],
  desiredState: noGeneration,
  applyDefaults,
  prepareForCreate(autoscaler) {
    autoscaler.status = { desiredReplicas: 0 };
  },
  validate,
  columns: [
    name,
    computed("Reference", (scaler) =>
      select(scaler, ".spec.scaleTargetRef['kind','name']").join("/"),
    ),
    computed("Targets", targets),
    at("MinPods", ".spec.minReplicas"),
    at("MaxPods", ".spec.maxReplicas"),
    at("Replicas", ".status.currentReplicas", "0"),
    age,
  ],
});
