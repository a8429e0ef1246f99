import {
  labelSelectorAsSelector,
  type Pod,
  type PodDisruptionBudget,
  type PodInfo,
  type Selector,
} from "@reconcile/api";

/** Pods in two groups, each in the original order. */
export interface Split {
  readonly violating: readonly PodInfo[];
  readonly nonViolating: readonly PodInfo[];
}

/**
 * Stage 1. Finds the pods whose eviction would violate a PodDisruptionBudget, if the pods were
 * evicted in this order. status.disruptionsAllowed is the number of evictions that a budget allows.
 */
export function filterPodsWithPDBViolation(
  podInfos: readonly PodInfo[],
  pdbs: readonly PodDisruptionBudget[],
): Split {
  throw new Error("not written yet: filterPodsWithPDBViolation");
}

/** Returns the budget's selector, or undefined if it is invalid. */
function selectorOf(pdb: PodDisruptionBudget): Selector | undefined {
  try {
    return labelSelectorAsSelector(pdb.spec?.selector);
  } catch {
    return undefined;
  }
}

/** Whether the pod counts against the budget. A pod in `status.disruptedPods` has been counted already. */
function appliesTo(
  { pdb, selector }: { readonly pdb: PodDisruptionBudget; readonly selector: Selector | undefined },
  pod: Pod,
): boolean {
  const { name = "", namespace = "", labels = {} } = pod.metadata ?? {};
  if ((pdb.metadata?.namespace ?? "") !== namespace) return false;
  if (selector === undefined || selector.empty() || !selector.matches(labels)) return false;
  return pdb.status?.disruptedPods?.[name] === undefined;
}
