import type {
  ClusterRole,
  ClusterRoleBinding,
  PolicyRule,
  Role,
  RoleBinding,
  RoleRef,
  UserInfo,
} from "@reconcile/api";
import { appliesTo } from "./subjects";

/** The cluster's RBAC objects. */
export interface RBACObjects {
  readonly roles: readonly Role[];
  readonly clusterRoles: readonly ClusterRole[];
  readonly roleBindings: readonly RoleBinding[];
  readonly clusterRoleBindings: readonly ClusterRoleBinding[];
}

/**
 * A rule granted to a user, and the reason it was granted, such as `RoleBinding "x/shop" of Role
 * "y" to User "z"`.
 */
export interface Granted {
  readonly rule: PolicyRule;
  readonly reason: string;
}

export class RuleResolver {
  readonly #known: RBACObjects;

  constructor(objects: RBACObjects) {
    this.#known = objects;
  }

  rulesFor(user: UserInfo, namespace: string, errors: string[] = []): Iterable<Granted> {
    const { clusterRoleBindings, roleBindings } = this.#known;
    return [
      ...clusterRoleBindings.flatMap((binding) => this.#grants(binding, "", user, errors)),
      ...inNamespace(roleBindings, namespace).flatMap((binding) =>
        this.#grants(binding, namespace, user, errors),
      ),
    ];
  }

  rulesOf(roleRef: RoleRef, namespace: string): readonly PolicyRule[] | undefined {
    const { roles, clusterRoles } = this.#known;
    const pool = roleRef.kind === "ClusterRole" ? clusterRoles : inNamespace(roles, namespace);
    const role = pool.find(({ metadata }) => metadata?.name === roleRef.name);
    return role && (role.rules ?? []);
  }

  #grants(binding: RoleBinding, scope: string, user: UserInfo, errors: string[]): Granted[] {
    const { metadata, roleRef, subjects = [] } = binding;
    const subject = subjects.find((each) => appliesTo(each, user, scope));
    if (subject === undefined) return [];
    const rules = this.rulesOf(roleRef, scope);
    if (rules === undefined) {
      const resource = `${roleRef.kind.toLowerCase()}.rbac.authorization.k8s.io`;
      errors.push(`${resource} "${roleRef.name}" not found`);
      return [];
    }
    const home = subject.kind === "ServiceAccount" ? subject.namespace || scope : "";
    const source = label(scope ? "RoleBinding" : "ClusterRoleBinding", metadata?.name ?? "", scope);
    const role = label(roleRef.kind, roleRef.name, "");
    const reason = `${source} of ${role} to ${label(subject.kind, subject.name, home)}`;
    return rules.map((rule) => ({ rule, reason }));
  }
}

function inNamespace<T extends Role | RoleBinding>(objects: readonly T[], namespace: string): T[] {
  return objects.filter(({ metadata }) => namespace !== "" && metadata?.namespace === namespace);
}

function label(kind: string, name: string, namespace: string): string {
  return `${kind} "${namespace ? `${name}/${namespace}` : name}"`;
}
