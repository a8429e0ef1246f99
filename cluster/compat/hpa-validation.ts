// Courses for release 0.3 assemble API servers with this module.
// The cluster uses ../apiserver/registry/autoscaling, which checks more.
import { fieldInvalid, fieldRequired } from "@reconcile/api";
import type { FieldError, HorizontalPodAutoscaler } from "@reconcile/api";

/** Rejects the specs that would take a workload down or that have nothing to scale. */
export function hpaErrors({ spec }: HorizontalPodAutoscaler): FieldError[] {
  if (!spec?.scaleTargetRef?.name) return [fieldRequired("spec.scaleTargetRef.name")];
  const { minReplicas = 1, maxReplicas = 0, metrics = [] } = spec;
  const lowest = metrics.some(({ type }) => type === "Object" || type === "External") ? 0 : 1;
  if (minReplicas < lowest) {
    return [
      fieldInvalid(
        "spec.minReplicas",
        minReplicas,
        "must be at least 1, or 0 with an Object or External metric",
      ),
    ];
  }
  if (maxReplicas < Math.max(minReplicas, 1)) {
    return [
      fieldInvalid(
        "spec.maxReplicas",
        maxReplicas,
        "must be at least 1 and at least `minReplicas`",
      ),
    ];
  }
  return [];
}
