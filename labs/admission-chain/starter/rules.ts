import type { AdmissionAttributes, GroupVersionResource, RuleWithOperations } from "@reconcile/api";

/**
 * Stage 5. Whether a rule matches the request. `resource` is the requested resource or an
 * equivalent in another version.
 */
export function matchesRule(
  rule: RuleWithOperations,
  attributes: Readonly<AdmissionAttributes>,
  resource: GroupVersionResource = attributes.resource,
): boolean {
  throw new Error("not written yet: matchesRule");
}
