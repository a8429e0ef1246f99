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

/** Stage 2. Finds the rules that apply to a user. */
export class RuleResolver {
  readonly #objects: RBACObjects;

  constructor(objects: RBACObjects) {
    this.#objects = objects;
  }

  /**
   * Returns the user's rules in a namespace, cluster-wide rules first. For the namespace `""`,
   * returns only cluster-wide rules. A binding to a missing role grants nothing and adds a message
   * to `errors`. You can return an array, but a generator lets the caller stop at the first
   * matching rule.
   */
  rulesFor(user: UserInfo, namespace: string, errors: string[] = []): Iterable<Granted> {
    throw new Error("not written yet: RuleResolver.rulesFor");
  }

  /**
   * Returns the rules of the role that a binding refers to, or undefined if the role does not
   * exist. A Role is looked up in the binding's namespace. A ClusterRole is looked up by name
   * alone.
   */
  rulesOf(roleRef: RoleRef, namespace: string): readonly PolicyRule[] | undefined {
    throw new Error("not written yet: RuleResolver.rulesOf");
  }
}
