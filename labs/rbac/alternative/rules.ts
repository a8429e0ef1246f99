import type { AuthorizerAttributes, PolicyRule } from "@reconcile/api";

export function ruleAllows(rule: PolicyRule, attributes: AuthorizerAttributes): boolean {
  const { verb, resourceRequest, path, apiGroup, resource, subresource, name } = attributes;
  if (!listsAny(rule.verbs, [verb])) return false;
  if (!resourceRequest) return (rule.nonResourceURLs ?? []).some((url) => urlCovers(url, path));
  const names = rule.resourceNames ?? [];
  const spellings = subresource ? [`${resource}/${subresource}`, `*/${subresource}`] : [resource];
  return (
    listsAny(rule.apiGroups, [apiGroup]) &&
    listsAny(rule.resources, spellings) &&
    (names.length === 0 || (name !== "" && names.includes(name)))
  );
}

export function urlCovers(rule: string, path: string): boolean {
  return rule.endsWith("*") ? path.startsWith(rule.slice(0, -1)) : rule === path;
}

function listsAny(entries: readonly string[] | undefined, wanted: readonly string[]): boolean {
  return ["*", ...wanted].some((entry) => entries?.includes(entry));
}
