import type { ClusterRoleBinding } from "@reconcile/api";
import { age, name, role } from "../../printers/columns";
import { defineKind } from "../kind";

export const clusterRoleBindings = defineKind<ClusterRoleBinding>({
  group: "rbac.authorization.k8s.io",
  kind: "ClusterRoleBinding",
  resource: "clusterrolebindings",
  namespaced: false,

  columns: [name, role, age],
});
