import type { ClusterRole } from "@reconcile/api";
import { defineKind } from "../kind";

export const clusterRoles = defineKind<ClusterRole>({
  group: "rbac.authorization.k8s.io",
  kind: "ClusterRole",
  resource: "clusterroles",
  namespaced: false,
});
