import type { V1PodDisruptionBudget } from "@kubernetes/client-node";
import { age, at, name } from "@/cluster/basics/printers/columns";
import { defineKind } from "../kind";
import { checkLabelSelector } from "../validation/common";
import { validator, type Model } from "../validation/field";
import { checkAtMost100Percent, checkIntOrPercent, isPathSegmentName } from "../validation/formats";

type Budget = Model<V1PodDisruptionBudget>;

export const podDisruptionBudgets = defineKind<Budget>({
  group: "policy",
  kind: "PodDisruptionBudget",
  resource: "poddisruptionbudgets",
  subresources: ["status"],
  shortNames: ["pdb"],
  validateName: isPathSegmentName,
  applyDefaults(budget) {
    budget.spec ??= {};
  },
  prepareForCreate(budget) {
    budget.status = {
      currentHealthy: 0,
      desiredHealthy: 0,
      disruptionsAllowed: 0,
      expectedPods: 0,
    };
  },
  validate: validator<Budget>((budget) => {
    const spec = budget.at("spec");
    const {
      minAvailable,
      maxUnavailable,
      selector = null,
      unhealthyPodEvictionPolicy = null,
    } = spec.value!;
    if (minAvailable !== undefined && maxUnavailable !== undefined) {
      spec.invalid("minAvailable and maxUnavailable cannot be both set", {
        MinAvailable: minAvailable,
        Selector: selector,
        MaxUnavailable: maxUnavailable,
        UnhealthyPodEvictionPolicy: unhealthyPodEvictionPolicy,
      });
    }
    for (const bound of [spec.at("minAvailable"), spec.at("maxUnavailable")]) {
      checkIntOrPercent(bound);
      checkAtMost100Percent(bound);
    }
    checkLabelSelector(spec.at("selector"));
    spec.at("unhealthyPodEvictionPolicy").oneOfIfSet(["AlwaysAllow", "IfHealthyBudget"]);
  }),
  columns: [
    name,
    at("Min Available", ".spec.minAvailable", "N/A"),
    at("Max Unavailable", ".spec.maxUnavailable", "N/A"),
    at("Allowed Disruptions", ".status.disruptionsAllowed", "0"),
    age,
  ],
});
