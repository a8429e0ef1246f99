import type { Pod, PodDisruptionBudget } from "@reconcile/api";
import { annotations, config } from "./config";
import { planDrain, type BlockingReason } from "./drain";
import { isLongTerminating } from "./pods";
import { allocatableOf, requestsOf } from "./resources";
import type { NodeState, Snapshot } from "./snapshot";

export type Verdict =
  | "Unneeded"
  | "ScaleDownDisabledAnnotation"
  | "NotUnderutilized"
  | "NoPlaceToMovePods"
  | BlockingReason;

/**
 * The fraction of a node that is requested, from 0 to 1. Overhead pods are subtracted from the
 * node's capacity instead of counting as usage.
 */
export function nodeUtilization(
  { node, pods }: NodeState,
  now: number,
  isOverhead: (pod: Pod) => boolean = () => false,
): number {
  throw new Error("not written yet: nodeUtilization");
}

/**
 * A verdict for each candidate node, by name. It must be possible to remove all the unneeded nodes
 * together.
 */
export function findUnneeded(
  snapshot: Snapshot,
  candidates: readonly string[],
  budgets: readonly PodDisruptionBudget[],
  now: number,
): Map<string, Verdict> {
  throw new Error("not written yet: findUnneeded");
}
