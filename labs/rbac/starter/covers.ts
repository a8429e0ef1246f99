import type { PolicyRule } from "@reconcile/api";
import { urlCovers } from "./rules";

/**
 * Stage 4. Checks whether `ownerRules`, taken together, allow everything that `servantRules` allow.
 * Lists each missing permission in `uncovered`.
 */
export function covers(
  ownerRules: readonly PolicyRule[],
  servantRules: readonly PolicyRule[],
): { readonly covered: boolean; readonly uncovered: readonly PolicyRule[] } {
  throw new Error("not written yet: covers");
}
