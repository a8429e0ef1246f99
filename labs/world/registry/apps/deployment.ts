import type { Deployment } from "@reconcile/api";
import { deployments as base } from "../../apiserver/resources/strategies";
import { age, at, computed, name, templateColumns } from "../../printers/columns";
import { defineKind } from "../kind";
import { validatePodTemplate } from "../pod-spec/validation";
import { validateLabelSelector } from "../validation/common";

export const deployments = defineKind<Deployment>({
  ...base,
  group: "apps",
  kind: "Deployment",
  resource: "deployments",
  subresources: ["status", "scale"],
  shortNames: ["deploy"],
  categories: ["all"],
  validate: (object) => [
    ...base.validate!(object),
    ...validateLabelSelector(object.spec?.selector, "spec.selector"),
    ...validatePodTemplate(object.spec?.template, "spec.template"),
  ],
  columns: [
    name,
    computed<Deployment>(
      "Ready",
      ({ spec, status }) => `${status?.readyReplicas ?? 0}/${spec?.replicas}`,
    ),
    at("Up-to-date", ".status.updatedReplicas", "0"),
    at("Available", ".status.availableReplicas", "0"),
    age,
    ...templateColumns,
  ],
});
