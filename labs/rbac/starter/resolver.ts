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

/** The RBAC objects that an API server knows. */
export interface RBACObjects {
  readonly roles: readonly Role[];
  readonly clusterRoles: readonly ClusterRole[];
  readonly roleBindings: readonly RoleBinding[];
  readonly clusterRoleBindings: readonly ClusterRoleBinding[];
}

/** A rule that a user has, and the reason: `RoleBinding "x/shop" of Role "y" to User "z"`. */
export interface Granted {
  readonly rule: PolicyRule;
  readonly reason: string;
}

/** Stage 2. Finds the rules that a user has. */
export class RuleResolver {
  readonly #objects: RBACObjects;

  constructor(objects: RBACObjects) {
    this.#objects = objects;
  }

  /**
   * The user's rules in a namespace, starting with those for the whole
   * cluster; with `""`, only those. A binding to a missing role adds no rules,
   * but an error to `errors`. You can return an array. A generator saves work,
   * because nothing after the first matching rule is needed.
   */
  rulesFor(user: UserInfo, namespace: string, errors: string[] = []): Iterable<Granted> {
    throw new Error("not written yet: RuleResolver.rulesFor");
  }

  /** The rules of the role that a binding refers to; undefined if the role does not exist. A Role is looked up in the binding's namespace; a ClusterRole has none. */
  rulesOf(roleRef: RoleRef, namespace: string): readonly PolicyRule[] | undefined {
    throw new Error("not written yet: RuleResolver.rulesOf");
  }
}
