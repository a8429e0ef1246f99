import { labelSelectorAsSelector, type ClusterRole, type PolicyRule } from "@reconcile/api";

export function aggregatedRules(
  role: ClusterRole,
  all: readonly ClusterRole[],
): readonly PolicyRule[] {
  if (!role.aggregationRule) return role.rules ?? [];
  const others = all
    .filter((other) => nameOf(other) !== nameOf(role))
    .sort((a, b) => (nameOf(a) < nameOf(b) ? -1 : 1));
  const seen = new Set<string>();
  return (role.aggregationRule.clusterRoleSelectors ?? [])
    .map((selector) => labelSelectorAsSelector(selector))
    .flatMap((selector) => others.filter(({ metadata }) => selector.matches(metadata?.labels)))
    .flatMap(({ rules = [] }) => rules)
    .filter((rule) => !seen.has(keyOf(rule)) && seen.add(keyOf(rule)));
}

function nameOf({ metadata }: ClusterRole): string {
  return metadata?.name ?? "";
}

function keyOf(rule: PolicyRule): string {
  const { verbs, apiGroups = [], resources = [], resourceNames = [], nonResourceURLs = [] } = rule;
  return JSON.stringify([verbs, apiGroups, resources, resourceNames, nonResourceURLs]);
}
