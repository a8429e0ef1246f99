import type { Subject, UserInfo } from "@reconcile/api";

/**
 * Stage 2. Whether the subject matches the user.
 *
 * @param namespace the binding's namespace, or `""` for a ClusterRoleBinding; the default for a
 * service account subject with no namespace
 */
export function appliesTo(subject: Subject, user: UserInfo, namespace: string): boolean {
  throw new Error("not written yet: appliesTo");
}
