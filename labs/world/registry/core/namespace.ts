import type { Namespace } from "@reconcile/api";
import { namespaces as base } from "../../apiserver/resources/namespaces";
import { age, at, name } from "../../printers/columns";
import { defineKind } from "../kind";

export const namespaces = defineKind<Namespace>({
  ...base,
  kind: "Namespace",
  resource: "namespaces",
  namespaced: false,
  subresources: ["status", "finalize"],
  shortNames: ["ns"],

  columns: [name, at("Status", ".status.phase"), age],
});
