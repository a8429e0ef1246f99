import type { Role } from "@reconcile/api";
import { defineKind } from "../kind";

export const roles = defineKind<Role>({
  group: "rbac.authorization.k8s.io",
  kind: "Role",
  resource: "roles",
});
