import type { Clock, CycleState, PermitPlugin, PluginStatus, Pod } from "@reconcile/api";
import { blame } from "./blame";
import { isSuccess, newStatus } from "./status";
import { PermitWait, type WaitingPodsMap } from "./waiting_pods";

/**
 * Stage 2. Calls the Permit plugins in order. If at least one returns Wait and none rejects the
 * pod, adds it to the waiting pods and returns Wait.
 */
export function runPermitPlugins(
  plugins: readonly PermitPlugin[],
  clock: Clock,
  waitingPods: WaitingPodsMap,
  state: CycleState,
  pod: Pod,
  nodeName: string,
): PluginStatus | undefined {
  throw new Error("not written yet: runPermitPlugins");
}

/** Stage 2. Waits for the Permit plugins' decision. Resolves at once if the pod isn't waiting. */
export async function waitOnPermit(
  waitingPods: WaitingPodsMap,
  pod: Pod,
): Promise<PluginStatus | undefined> {
  throw new Error("not written yet: waitOnPermit");
}
