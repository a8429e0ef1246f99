import type { ReplicaSet } from "@reconcile/api";
import { replicaSets as base } from "../../apiserver/resources/strategies";
import { age, at, name, templateColumns } from "../../printers/columns";
import { defineKind } from "../kind";
import { validatePodTemplate } from "../pod-spec/validation";
import { validateLabelSelector } from "../validation/common";

export const replicaSets = defineKind<ReplicaSet>({
  ...base,
  group: "apps",
  kind: "ReplicaSet",
  resource: "replicasets",
  subresources: ["status", "scale"],
  shortNames: ["rs"],
  categories: ["all"],
  validate: (object) => [
    ...base.validate!(object),
    ...validateLabelSelector(object.spec?.selector, "spec.selector"),
    ...validatePodTemplate(object.spec?.template, "spec.template"),
  ],
  columns: [
    name,
    at("Desired", ".spec.replicas"),
    at("Current", ".status.replicas", "0"),
    at("Ready", ".status.readyReplicas", "0"),
    age,
    ...templateColumns,
  ],
});
