import { getControllerOf, type Pod, type PodDisruptionBudget } from "@reconcile/api";
import { annotations, config } from "./config";
import {
  ageOf,
  budgetsOf,
  isDaemonSetPod,
  isLongTerminating,
  isMirrorPod,
  isTerminal,
} from "./pods";

export type BlockingReason =
  | "NotReplicated"
  | "UnmovableKubeSystemPod"
  | "NotSafeToEvictAnnotation"
  | "LocalStorageRequested"
  | "NotEnoughPdb";

export interface DrainPlan {
  /** Pods that must be rescheduled on another node. */
  readonly move: Pod[];
  /** DaemonSet pods, which are deleted with the node. */
  readonly daemonSet: Pod[];
  /** Pods that must finish before the node is removed. */
  readonly onCompletion: Pod[];
  /** The first pod that blocks the node's removal. */
  blocking?: { readonly pod: Pod; readonly reason: BlockingReason };
}

/** The controllers that are known to replace an evicted pod. */
const replicatedKinds = ["ReplicaSet", "ReplicationController", "StatefulSet", "Job"];

/** Decides what happens to each pod if its node is removed (GetPodsToMove in drain.go). */
export function planDrain(
  pods: readonly Pod[],
  budgets: readonly PodDisruptionBudget[],
  now: number,
): DrainPlan {
  const plan: DrainPlan = { move: [], daemonSet: [], onCompletion: [] };
  for (const pod of pods) {
    if (isMirrorPod(pod) || isLongTerminating(pod, now)) continue;
    const safeToEvict = pod.metadata?.annotations?.[annotations.safeToEvict];
    if (isDaemonSetPod(pod)) plan.daemonSet.push(pod);
    else if (safeToEvict === "true" || isTerminal(pod)) plan.move.push(pod);
    else if (safeToEvict === "on-completion") plan.onCompletion.push(pod);
    else {
      const reason = blockingReason(pod, budgetsOf(pod, budgets), now);
      if (reason !== undefined) return { ...plan, blocking: { pod, reason } };
      plan.move.push(pod);
    }
  }
  return plan;
}

function blockingReason(
  pod: Pod,
  budgets: readonly PodDisruptionBudget[],
  now: number,
): BlockingReason | undefined {
  if (!replicatedKinds.includes(getControllerOf(pod)?.kind ?? "")) return "NotReplicated";
  if (pod.metadata?.namespace === "kube-system" && budgets.length === 0)
    return ageOf(pod, now) > config.systemPodDisruptionTimeout
      ? undefined
      : "UnmovableKubeSystemPod";
  if (pod.metadata?.annotations?.[annotations.safeToEvict] === "false")
    return "NotSafeToEvictAnnotation";
  if (hasLocalData(pod)) return "LocalStorageRequested";
  if (budgets.some(({ status }) => (status?.disruptionsAllowed ?? 0) < 1)) return "NotEnoughPdb";
  return undefined;
}

function hasLocalData({ metadata, spec }: Pod): boolean {
  const disposable = metadata?.annotations?.[annotations.safeToEvictLocalVolumes]?.split(",") ?? [];
  return (spec?.volumes ?? [])
    .filter(({ name }) => !disposable.includes(name))
    .some(({ hostPath, emptyDir }) => hostPath || (emptyDir && emptyDir.medium !== "Memory"));
}
