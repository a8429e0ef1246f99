import { deepEqual, labelSelectorAsSelector } from "@reconcile/api";
import type { ClusterRole, PolicyRule } from "@reconcile/api";

/**
 * Stage 5. Returns an aggregated role's rules: those of every ClusterRole that its selectors match,
 * ordered by selector and then by role name, without duplicates. A role with no aggregation rule
 * keeps its own rules.
 */
export function aggregatedRules(
  role: ClusterRole,
  all: readonly ClusterRole[],
): readonly PolicyRule[] {
  throw new Error("not written yet: aggregatedRules");
}
