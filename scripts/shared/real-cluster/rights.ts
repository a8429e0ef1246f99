import { isForbidden, isNotFound, type PolicyRule } from "@reconcile/api";
import { stringify } from "yaml";
import { breakdown } from "@/labs/rbac/solution/covers";
import type { Api } from "./api";
import { allowedNamespace, ownerLabels } from "./ownership";
import type { Part } from "./parts";

export interface Rights {
  /** The rules inside our namespace. */
  readonly namespaced: readonly PolicyRule[];
  readonly clusterWide: readonly PolicyRule[];
}

export function rule(
  group: string,
  resources: string[],
  verbs: string[],
  name?: string,
): PolicyRule {
  return { apiGroups: [group], resources, ...(name && { resourceNames: [name] }), verbs };
}

/** The rights of the part's code, plus those that the command needs to set up, and to delete its CRD. */
export function allRights({ rights, crd }: Part, namespace: string): Rights {
  const namespaced = [...rights.namespaced, rule("", ["namespaces"], ["get"], namespace)];
  const clusterWide = [...rights.clusterWide];
  if (crd) {
    const { group, names } = crd.spec;
    const crds = ["apiextensions.k8s.io", ["customresourcedefinitions"]] as [string, string[]];
    namespaced.push(rule(group, [names.plural], ["list", "patch", "deletecollection"]));
    clusterWide.push(
      rule(...crds, ["get", "create", "patch", "delete"], crd.metadata?.name),
      rule(...crds, ["list"]),
    );
  }
  return { namespaced, clusterWide };
}

/** One line for each rule, such as `get, list  pods  (-n reconcile-run)`. */
export function formatRights({ namespaced, clusterWide }: Rights, namespace: string): string {
  const line = ({ verbs, apiGroups = [], resources = [], resourceNames }: PolicyRule) => {
    const kinds = apiGroups.flatMap((group) =>
      resources.map((resource) => (group ? resource.replace(/^[^/]*/, `$&.${group}`) : resource)),
    );
    return `  ${[verbs.join(","), kinds.join(", "), ...(resourceNames ?? [])].join(" ")}`;
  };
  return [
    ...namespaced.map((each) => `${line(each)} (-n ${namespace})`),
    ...clusterWide.map((each) => `${line(each)} (--all-namespaces)`),
  ].join("\n");
}

/** YAML for `kubectl apply`: the namespace, and a ServiceAccount named `account` with exactly these rights. */
export function rbacManifest(rights: Rights, namespace: string, account: string): string {
  const apiGroup = "rbac.authorization.k8s.io";
  const apiVersion = `${apiGroup}/v1`;
  const labels = ownerLabels(namespace);
  const subject = { kind: "ServiceAccount", name: account, namespace };
  const grant = (kind: string, metadata: { name: string }, rules: readonly PolicyRule[]) => [
    { apiVersion, kind, metadata, rules },
    {
      apiVersion,
      kind: `${kind}Binding`,
      metadata,
      roleRef: { apiGroup, kind, name: metadata.name },
      subjects: [subject],
    },
  ];
  const roleMetadata = { name: account, namespace, labels };
  const clusterRoleMetadata = { name: `${namespace}:${account}`, labels };
  return [
    allowedNamespace(namespace),
    { apiVersion: "v1", kind: "ServiceAccount", metadata: roleMetadata },
    ...grant("Role", roleMetadata, rights.namespaced),
    ...(rights.clusterWide.length > 0
      ? grant("ClusterRole", clusterRoleMetadata, rights.clusterWide)
      : []),
  ]
    .map((object) => stringify(object, { aliasDuplicateObjects: false }))
    .join("---\n");
}

/** Asks the server which of the rights the user lacks, as `kubectl auth can-i` does. */
export async function missingRights(api: Api, rights: Rights, namespace: string): Promise<Rights> {
  const missing = async (rules: readonly PolicyRule[], scope: string) => {
    const singles = rules.flatMap(breakdown);
    const allowed = await Promise.all(singles.map((single) => isAllowed(api, single, scope)));
    return singles.filter((_single, index) => !allowed[index]);
  };
  return {
    namespaced: await missing(rights.namespaced, namespace),
    clusterWide: await missing(rights.clusterWide, ""),
  };
}

async function isAllowed(api: Api, single: PolicyRule, namespace: string): Promise<boolean> {
  const [resource, subresource] = single.resources?.[0]?.split("/") ?? [];
  const resourceAttributes = {
    namespace,
    verb: single.verbs[0],
    group: single.apiGroups?.[0],
    resource,
    subresource,
    name: single.resourceNames?.[0],
  };
  const apiVersion = "authorization.k8s.io/v1";
  try {
    const { status } = await api.send<{ status: { allowed: boolean } }>(
      "POST",
      `/apis/${apiVersion}/selfsubjectaccessreviews`,
      { apiVersion, kind: "SelfSubjectAccessReview", spec: { resourceAttributes } },
    );
    return status.allowed;
  } catch (error) {
    // The user may not ask. A missing right then shows when a request needs it.
    if (isForbidden(error) || isNotFound(error)) return true;
    throw error;
  }
}
