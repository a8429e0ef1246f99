import type { FlowSchema } from "@reconcile/api";
import { age, at, name } from "../../printers/columns";
import { defineKind } from "../kind";

export const flowSchemas = defineKind<FlowSchema>({
  group: "flowcontrol.apiserver.k8s.io",
  kind: "FlowSchema",
  resource: "flowschemas",
  namespaced: false,
  subresources: ["status"],

  columns: [
    name,
    at("PriorityLevel", ".spec.priorityLevelConfiguration.name"),
    at("MatchingPrecedence", ".spec.matchingPrecedence"),
    at("DistinguisherMethod", ".spec.distinguisherMethod.type"),
    age,
  ],
});
