import type { Pod } from "@reconcile/api";

/** `spec.priority`, or 0 if the pod has none. */
export function podPriority(pod: Pod): number {
  return pod.spec?.priority ?? 0;
}

/** `metadata.uid`. */
export function podUID(pod: Pod): string {
  return pod.metadata?.uid ?? "";
}

/**
 * When the kubelet started the pod, in ms. Returns Infinity for a pod that hasn't started, so that
 * it counts as the newest.
 */
export function podStartTime(pod: Pod): number {
  return pod.status?.startTime === undefined ? Infinity : Date.parse(pod.status.startTime);
}

/**
 * The condition type that marks a pod as being deleted because of a disruption, such as preemption.
 */
export const disruptionTarget = "DisruptionTarget";

/** The reason in the DisruptionTarget condition when the scheduler preempts a pod. */
export const preemptionByScheduler = "PreemptionByScheduler";

/** Whether the pod is terminating because the scheduler preempted it. */
export function terminatingByPreemption(pod: Pod): boolean {
  if (pod.metadata?.deletionTimestamp === undefined) return false;
  const condition = pod.status?.conditions?.find(({ type }) => type === disruptionTarget);
  return condition?.status === "True" && condition.reason === preemptionByScheduler;
}
