import { isNotFound, type FrameworkHandle, type Pod, type PodCondition } from "@reconcile/api";
import { disruptionTarget, podUID, preemptionByScheduler } from "./pods";

/**
 * Stage 5. Removes one victim. Throws if the API server returns an error. If the victim is still
 * waiting in Permit, framework.getWaitingPod(uid) returns it, and its preempt(plugin, message)
 * method ends the wait. Otherwise use framework.client.patchPodStatus(pod, { condition }) and
 * framework.client.deletePod(victim, preemptor).
 */
export async function preemptPod(
  framework: Pick<FrameworkHandle, "client" | "getWaitingPod">,
  victim: Pod,
  preemptor: Pod,
): Promise<void> {
  throw new Error("not written yet: preemptPod");
}
