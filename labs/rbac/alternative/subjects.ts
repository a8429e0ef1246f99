import type { Subject, UserInfo } from "@reconcile/api";

export function appliesTo(subject: Subject, user: UserInfo, namespace: string): boolean {
  const { kind, name } = subject;
  const { username = "", groups = [] } = user;
  const home = subject.namespace || namespace;
  if (kind === "ServiceAccount")
    return home !== "" && username === `system:serviceaccount:${home}:${name}`;
  return (kind === "User" && username === name) || (kind === "Group" && groups.includes(name));
}
