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

const everything: readonly PolicyRule[] = [
  { verbs: ["*"], apiGroups: ["*"], resources: ["*"] },
  { verbs: ["*"], nonResourceURLs: ["*"] },
];

export async function mayWriteRole(
  request: GrantRequest,
  role: Role | ClusterRole,
  resolver: RuleResolver,
  authorizer: Authorizer,
): Promise<void> {
  const resource = request.namespace ? "roles" : "clusterroles";
  if (await isExempt(request, authorizer, "escalate", resource, request.name)) return;
  const aggregated = "aggregationRule" in role && role.aggregationRule;
  const needed = aggregated ? everything : (role.rules ?? []);
  requireRules(request, resolver, needed, resource, role.metadata?.name);
}

export async function mayWriteBinding(
  request: GrantRequest,
  binding: RoleBinding | ClusterRoleBinding,
  resolver: RuleResolver,
  authorizer: Authorizer,
): Promise<void> {
  const { roleRef, metadata } = binding;
  const resource = `${roleRef.kind.toLowerCase()}s`;
  if (await isExempt(request, authorizer, "bind", resource, roleRef.name)) return;
  const needed = resolver.rulesOf(roleRef, request.namespace);
  if (needed === undefined) throw newNotFound({ group, resource }, roleRef.name);
  const written = request.namespace ? "rolebindings" : "clusterrolebindings";
  requireRules(request, resolver, needed, written, metadata?.name);
}

async function isExempt(
  { user, namespace }: GrantRequest,
  authorizer: Authorizer,
  verb: string,
  resource: string,
  name: string,
): Promise<boolean> {
  if (user.groups?.includes("system:masters")) return true;
  const { decision } = await authorizer.authorize({
    user,
    verb,
    resourceRequest: true,
    namespace,
    apiGroup: group,
    apiVersion: "v1",
    resource,
    subresource: "",
    name,
    path: "",
  });
  return decision === "Allow";
}

function requireRules(
  { user, namespace }: GrantRequest,
  resolver: RuleResolver,
  needed: readonly PolicyRule[],
  resource: string,
  name = "",
): void {
  const held = Array.from(resolver.rulesFor(user, namespace), ({ rule }) => rule);
  const { covered, uncovered } = covers(held, needed);
  if (covered) return;
  const message = `${user.username} does not hold these permissions: ${JSON.stringify(uncovered)}`;
  throw newForbidden({ group, resource }, name, message);
}
