import {
  getControllerOf,
  labelSelectorAsSelector,
  type Pod,
  type PodDisruptionBudget,
} from "@reconcile/api";
import { config } from "./config";
import { timeOf } from "./timestamp";

/** Whether the scheduler has tried this pod and found no node. */
export function isUnschedulable({ status }: Pod): boolean {
  const scheduled = status?.conditions?.find(({ type }) => type === "PodScheduled");
  return scheduled?.status === "False" && scheduled.reason === "Unschedulable";
}

/** Whether the pod's priority is too low to justify adding or keeping a node. */
export function isExpendable({ spec }: Pod): boolean {
  return (spec?.priority ?? 0) < config.expendablePodsPriorityCutoff;
}

export function isMirrorPod({ metadata }: Pod): boolean {
  return metadata?.annotations?.["kubernetes.io/config.mirror"] !== undefined;
}

export function isDaemonSetPod(pod: Pod): boolean {
  return (
    getControllerOf(pod)?.kind === "DaemonSet" ||
    pod.metadata?.annotations?.["cluster-autoscaler.kubernetes.io/daemonset-pod"] === "true"
  );
}

/** Whether the pod has finished and will never run again. */
export function isTerminal({ spec, status }: Pod): boolean {
  const restarts = (spec?.restartPolicy ?? "Always") === "Always";
  return status?.phase === "Failed" || (status?.phase === "Succeeded" && !restarts);
}

/** Whether the pod should have finished terminating long ago. */
export function isLongTerminating({ metadata, spec }: Pod, now: number): boolean {
  if (metadata?.deletionTimestamp === undefined) return false;
  const gracePeriod = (spec?.terminationGracePeriodSeconds ?? 30) * 1000;
  return now > timeOf(metadata.deletionTimestamp) + gracePeriod + 30_000;
}

/** The time since the pod was created, in ms. */
export function ageOf({ metadata }: Pod, now: number): number {
  return metadata?.creationTimestamp === undefined ? 0 : now - timeOf(metadata.creationTimestamp);
}

/** The PodDisruptionBudgets that cover this pod. */
export function budgetsOf(
  pod: Pod,
  budgets: readonly PodDisruptionBudget[],
): PodDisruptionBudget[] {
  return budgets.filter(
    ({ metadata, spec }) =>
      metadata?.namespace === pod.metadata?.namespace &&
      labelSelectorAsSelector(spec?.selector).matches(pod.metadata?.labels),
  );
}
