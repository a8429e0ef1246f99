import type { PriorityClass } from "@reconcile/api";
import { age, at, name } from "../../printers/columns";
import { defineKind } from "../kind";

export const priorityClasses = defineKind<PriorityClass>({
  group: "scheduling.k8s.io",
  kind: "PriorityClass",
  resource: "priorityclasses",
  namespaced: false,
  shortNames: ["pc"],

  columns: [name, at("Value", ".value"), at("Global-Default", ".globalDefault", "false"), age],
});
