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
  const allocatable = allocatableOf(node);
  const overhead = requestsOf(pods.filter(isOverhead));
  const requests = requestsOf(
    pods.filter((pod) => !isOverhead(pod) && !isLongTerminating(pod, now)),
  );
  const share = (resource: "cpu" | "memory") =>
    requests[resource] / (allocatable[resource] - overhead[resource]);
  return Math.max(share("cpu"), share("memory"));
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
  const verdicts = new Map<string, Verdict>();
  let planned = snapshot;
  for (const name of candidates) {
    const trial = planned.fork();
    const verdict =
      ineligibility(snapshot.get(name), now) ?? simulateRemoval(trial, name, budgets, now);
    if (verdict === "Unneeded") planned = trial;
    verdicts.set(name, verdict);
  }
  return verdicts;
}

function ineligibility(state: NodeState, now: number): Verdict | undefined {
  if (state.node.metadata?.annotations?.[annotations.scaleDownDisabled] === "true")
    return "ScaleDownDisabledAnnotation";
  if (nodeUtilization(state, now) > config.scaleDownUtilizationThreshold) return "NotUnderutilized";
  return undefined;
}

function simulateRemoval(
  trial: Snapshot,
  name: string,
  budgets: readonly PodDisruptionBudget[],
  now: number,
): Verdict {
  const { move, blocking } = planDrain(trial.get(name).pods, budgets, now);
  if (blocking) return blocking.reason;
  trial.removeNode(name);
  return move.every((pod) => trial.schedule(pod)) ? "Unneeded" : "NoPlaceToMovePods";
}
