import { labelSelectorAsSelector, type PodDisruptionBudget, type PodInfo } from "@reconcile/api";

/** Pods in two groups, each in the original order. */
export interface Split {
  readonly violating: readonly PodInfo[];
  readonly nonViolating: readonly PodInfo[];
}

/**
 * Stage 1. Finds the pods whose eviction would violate a PodDisruptionBudget, if the pods were
 * evicted in this order. status.disruptionsAllowed is the number of evictions that a budget allows.
 * labelSelectorAsSelector returns a selector with the methods empty() and matches(labels). It
 * throws if spec.selector is invalid.
 */
export function filterPodsWithPDBViolation(
  podInfos: readonly PodInfo[],
  pdbs: readonly PodDisruptionBudget[],
): Split {
  throw new Error("not written yet: filterPodsWithPDBViolation");
}
