import type { CSINode } from "@reconcile/api";
import { defineKind } from "../kind";

export const csiNodes = defineKind<CSINode>({
  group: "storage.k8s.io",
  kind: "CSINode",
  resource: "csinodes",
  namespaced: false,
});
