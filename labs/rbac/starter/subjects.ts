import type { Subject, UserInfo } from "@reconcile/api";

/**
 * Stage 2. Whether the subject matches the user.
 *
 * @param namespace the binding's namespace, or `""` for a ClusterRoleBinding. A service account
 * subject without a namespace defaults to this one.
 */
export function appliesTo(subject: Subject, user: UserInfo, namespace: string): boolean {
  throw new Error("not written yet: appliesTo");
}
