import { newForbidden, newNotFound } from "@reconcile/api";
import type {
  Authorizer,
  ClusterRole,
  ClusterRoleBinding,
  PolicyRule,
  Role,
  RoleBinding,
  UserInfo,
} from "@reconcile/api";
import { covers } from "./covers";
import type { RuleResolver } from "./resolver";

/** A request to create or update a role or binding. */
export interface GrantRequest {
  readonly user: UserInfo;
  /** The request's namespace, or `""` for ClusterRoles and ClusterRoleBindings. */
  readonly namespace: string;
  /** The name in the request path, or `""` for a create. */
  readonly name: string;
}

const group = "rbac.authorization.k8s.io";

/**
 * Stage 5. To write a role, the user must already hold all of its permissions or be allowed the
 * verb `escalate` on it. Otherwise rejects with Forbidden.
 */
export async function mayWriteRole(
  request: GrantRequest,
  role: Role | ClusterRole,
  resolver: RuleResolver,
  authorizer: Authorizer,
): Promise<void> {
  throw new Error("not written yet: mayWriteRole");
}

/**
 * Stage 5. To write a binding, the user must already hold all of its role's permissions or be
 * allowed to `bind` that role. Otherwise rejects with Forbidden, or with NotFound if the role does
 * not exist.
 */
export async function mayWriteBinding(
  request: GrantRequest,
  binding: RoleBinding | ClusterRoleBinding,
  resolver: RuleResolver,
  authorizer: Authorizer,
): Promise<void> {
  throw new Error("not written yet: mayWriteBinding");
}
