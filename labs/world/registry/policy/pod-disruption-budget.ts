import type { PodDisruptionBudget } from "@reconcile/api";
import { age, at, name } from "../../printers/columns";
import { defineKind } from "../kind";
import { validateLabelSelector } from "../validation/common";

export const podDisruptionBudgets = defineKind<PodDisruptionBudget>({
  group: "policy",
  kind: "PodDisruptionBudget",
  resource: "poddisruptionbudgets",
  shortNames: ["pdb"],
  validate: ({ spec }) => validateLabelSelector(spec?.selector, "spec.selector"),
  columns: [
    name,
    at("Min Available", ".spec.minAvailable", "N/A"),
    at("Max Unavailable", ".spec.maxUnavailable", "N/A"),
    at("Allowed Disruptions", ".status.disruptionsAllowed", "0"),
    age,
  ],
});
