import type { RoleBinding } from "@reconcile/api";
import { age, name, role } from "../../printers/columns";
import { defineKind } from "../kind";

export const roleBindings = defineKind<RoleBinding>({
  group: "rbac.authorization.k8s.io",
  kind: "RoleBinding",
  resource: "rolebindings",

  columns: [name, role, age],
});
