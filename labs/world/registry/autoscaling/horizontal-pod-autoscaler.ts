import { fieldInvalid, fieldRequired } from "@reconcile/api";
import type { FieldError, HorizontalPodAutoscaler } from "@reconcile/api";
import { age, at, computed, name } from "../../printers/columns";
import { select } from "../../printers/jsonpath";
import { defineKind } from "../kind";

/** Rejects the specs that would take a workload down or that have nothing to scale. */
function hpaErrors({ spec }: HorizontalPodAutoscaler): FieldError[] {
  if (!spec?.scaleTargetRef?.name) return [fieldRequired("spec.scaleTargetRef.name")];
  const { minReplicas = 1, maxReplicas = 0, metrics = [] } = spec;
  const lowest = metrics.some(({ type }) => type === "Object" || type === "External") ? 0 : 1;
  if (minReplicas < lowest)
    return [
      fieldInvalid(
        "spec.minReplicas",
        minReplicas,
        "must be at least 1, or 0 with an Object or External metric",
      ),
    ];
  if (maxReplicas < Math.max(minReplicas, 1))
    return [
      fieldInvalid(
        "spec.maxReplicas",
        maxReplicas,
        "must be at least 1 and at least `minReplicas`",
      ),
    ];
  return [];
}

export const horizontalPodAutoscalers = defineKind<HorizontalPodAutoscaler>({
  group: "autoscaling",
  kind: "HorizontalPodAutoscaler",
  resource: "horizontalpodautoscalers",
  subresources: ["status"],
  shortNames: ["hpa"],
  categories: ["all"],
  version: "v2",
  validate: hpaErrors,
  columns: [
    name,
    computed("Reference", (scaler) =>
      select(scaler, ".spec.scaleTargetRef['kind','name']").join("/"),
    ),
    at("MinPods", ".spec.minReplicas", "1"),
    at("MaxPods", ".spec.maxReplicas"),
    at("Replicas", ".status.currentReplicas", "0"),
    age,
  ],
});
