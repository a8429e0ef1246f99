import type { Pod, Random } from "@reconcile/api";
import { estimate } from "./estimator";
import type { Expander, Option } from "./expanders";
import type { NodeGroup } from "./node_groups";
import { isExpendable, isUnschedulable } from "./pods";
import type { Snapshot } from "./snapshot";

/** Returns the pending pods that can be scheduled only if a node is added. */
export function podsNeedingNodes(
  snapshot: Snapshot,
  pending: readonly Pod[],
  groups: readonly NodeGroup[],
): Pod[] {
  throw new Error("not written yet: podsNeedingNodes");
}

/** Picks the group to grow for these pods, or undefined if no group can help. */
export function planScaleUp(
  snapshot: Snapshot,
  pods: readonly Pod[],
  groups: readonly NodeGroup[],
  expanders: readonly Expander[],
  random: Random,
): Option | undefined {
  throw new Error("not written yet: planScaleUp");
}
