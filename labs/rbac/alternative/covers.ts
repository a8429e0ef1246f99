import type { PolicyRule } from "@reconcile/api";
import { urlCovers } from "./rules";

type Field = keyof PolicyRule;

/** The fields of a rule that have been split so far, and the owner's rules that cover them. */
interface Branch {
  readonly piece: PolicyRule;
  readonly owners: readonly PolicyRule[];
}

const matches: Record<Field, (entry: string, value: string) => boolean> = {
  verbs: (entry, verb) => entry === "*" || entry === verb,
  apiGroups: (entry, group) => entry === "*" || entry === group,
  resources: (entry, resource) =>
    ["*", resource, resource.replace(/^[^/]*\//, "*/")].includes(entry),
  resourceNames: (entry, name) => entry === name,
  nonResourceURLs: urlCovers,
};

/** Splits each rule one field at a time. Each step keeps the owner's rules that still match. */
export function covers(
  ownerRules: readonly PolicyRule[],
  servantRules: readonly PolicyRule[],
): { readonly covered: boolean; readonly uncovered: readonly PolicyRule[] } {
  const uncovered = servantRules
    .flatMap((rule) => {
      const names: Field[] = rule.resourceNames?.length ? ["resourceNames"] : [];
      return [
        ...split(rule, ["verbs", "apiGroups", "resources", ...names], ownerRules),
        ...split(rule, ["verbs", "nonResourceURLs"], ownerRules),
      ];
    })
    .filter(({ owners }) => owners.length === 0)
    .map(({ piece }) => piece);
  return { covered: uncovered.length === 0, uncovered };
}

function split(rule: PolicyRule, fields: readonly Field[], all: readonly PolicyRule[]): Branch[] {
  const named = fields.includes("resourceNames");
  let branches: Branch[] = [
    { piece: { verbs: [] }, owners: all.filter((owner) => named || !owner.resourceNames?.length) },
  ];
  for (const field of fields)
    branches = branches.flatMap(({ piece, owners }) =>
      [...new Set(rule[field])].map((value) => ({
        piece: { ...piece, [field]: [value] },
        owners: owners.filter((owner) => permits(owner, field, value)),
      })),
    );
  return branches;
}

function permits(owner: PolicyRule, field: Field, value: string): boolean {
  const entries = owner[field] ?? [];
  if (entries.length === 0) return field === "resourceNames";
  return entries.some((entry) => matches[field](entry, value));
}
