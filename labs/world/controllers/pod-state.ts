import type { Pod } from "@reconcile/api";

export function hasEnded({ status }: Pod): boolean {
  return status?.phase === "Succeeded" || status?.phase === "Failed";
}

/** A pod that runs or will run (controller_utils.go's IsPodActive). */
export function isActive(pod: Pod): boolean {
  return pod.metadata?.deletionTimestamp === undefined && !hasEnded(pod);
}

export function isReady(pod: Pod): boolean {
  return readyCondition(pod) !== undefined;
}

/** Undefined if the pod is not ready, or the time was not recorded. */
export function readySince(pod: Pod): string | undefined {
  return readyCondition(pod)?.lastTransitionTime;
}

function readyCondition(pod: Pod) {
  return pod.status?.conditions?.find(({ type, status }) => type === "Ready" && status === "True");
}
