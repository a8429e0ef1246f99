import type { PriorityLevelConfiguration } from "@reconcile/api";
import { defineKind } from "../kind";

export const priorityLevelConfigurations = defineKind<PriorityLevelConfiguration>({
  group: "flowcontrol.apiserver.k8s.io",
  kind: "PriorityLevelConfiguration",
  resource: "prioritylevelconfigurations",
  namespaced: false,
  subresources: ["status"],
});
