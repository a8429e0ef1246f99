// What the four RBAC kinds share: pkg/apis/rbac/validation.
import { isDNS1123Subdomain } from "@reconcile/api";
import type * as k8s from "@kubernetes/client-node";
import { age, computed, name, wide } from "@/cluster/basics/printers/columns";
import type { KindOptions } from "../kind";
import { isSame, validator, type Field, type Model, type Sent } from "../validation/field";
import { isPathSegmentName } from "../validation/formats";

export type Role = Model<k8s.V1ClusterRole>;
type Binding = Model<k8s.V1RoleBinding>;

const group = "rbac.authorization.k8s.io";

export const rbacOptions = { group, validateName: isPathSegmentName, allowCreateOnUpdate: true };

export function checkRules(role: Field<Role>, isNamespaced: boolean): void {
  for (const rule of role.at("rules").items()) {
    const urls = rule.at("nonResourceURLs");
    rule.at("verbs").require("verbs must contain at least one value");
    if (urls.isEmpty) {
      rule.at("apiGroups").require("resource rules must supply at least one api group");
      rule.at("resources").require("resource rules must supply at least one resource");
      continue;
    }
    if (isNamespaced) urls.invalid("namespaced rules cannot apply to non-resource URLs");
    if ((["apiGroups", "resources", "resourceNames"] as const).some((key) => !rule.at(key).isEmpty))
      urls.invalid("rules cannot apply to both regular resources and non-resource URLs");
  }
}

function checkSubject(subject: Field<Sent<k8s.RbacV1Subject>>, isNamespaced: boolean): void {
  const { kind } = subject.value!;
  subject.at("name").require();
  if (kind === "User" || kind === "Group") return subject.at("apiGroup").oneOf([group]);
  if (kind !== "ServiceAccount")
    return subject.at("kind").notSupported(["ServiceAccount", "User", "Group"]);
  subject.at("name").checkUnlessEmpty(isDNS1123Subdomain);
  if (subject.value!.apiGroup) subject.at("apiGroup").notSupported([""]);
  if (!isNamespaced) subject.at("namespace").require();
}

const subjectsOf = (title: string, kind: string) =>
  computed<Binding>(title, ({ subjects = [] }) =>
    subjects
      .filter((subject) => subject.kind === kind)
      .map(({ namespace = "", name }) =>
        kind === "ServiceAccount" ? `${namespace}/${name}` : name,
      )
      .join(", "),
  );

/** A RoleBinding and a ClusterRoleBinding differ only in what they may refer to. */
export const bindingOptions = (
  namespaced: boolean,
): Omit<KindOptions<Binding>, "kind" | "resource"> => ({
  ...rbacOptions,
  namespaced,
  applyDefaults(binding) {
    (binding.roleRef ??= {}).apiGroup ||= group;
    for (const subject of binding.subjects ?? [])
      if (subject.kind === "User" || subject.kind === "Group") subject.apiGroup ||= group;
  },
  validate: validator<Binding>((binding) => {
    const role = binding.at("roleRef");
    role.at("apiGroup").oneOf([group]);
    role.at("kind").oneOf(namespaced ? ["Role", "ClusterRole"] : ["ClusterRole"]);
    if (role.at("name").require()) role.at("name").check(isPathSegmentName);
    for (const subject of binding.at("subjects").items()) checkSubject(subject, namespaced);
  }),
  validateUpdate: validator<Binding>((binding, old) => {
    const { roleRef = {} } = binding.value!;
    if (!isSame(roleRef, old.roleRef)) {
      binding.at("roleRef").invalid("cannot change roleRef", {
        APIGroup: roleRef.apiGroup,
        Kind: roleRef.kind ?? "",
        Name: roleRef.name ?? "",
      });
    }
  }),
  columns: [
    name,
    computed<Binding>("Role", ({ roleRef }) => `${roleRef?.kind}/${roleRef?.name}`),
    age,
    ...wide(
      subjectsOf("Users", "User"),
      subjectsOf("Groups", "Group"),
      subjectsOf("ServiceAccounts", "ServiceAccount"),
    ),
  ],
});
