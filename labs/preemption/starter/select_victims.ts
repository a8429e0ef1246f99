import type {
  CycleState,
  FrameworkHandle,
  NodeInfo,
  PluginStatus,
  Pod,
  PodDisruptionBudget,
  PodInfo,
} from "@reconcile/api";
import { filterPodsWithPDBViolation } from "./budgets";
import type { Victims } from "./candidate";
import { byImportance } from "./importance";
import { podPriority } from "./pods";
import { unresolvable } from "./status";

/** The parts of the framework that the dry run needs. */
export type WhatIf = Pick<
  FrameworkHandle,
  | "runFilterPluginsWithNominatedPods"
  | "runPreFilterExtensionAddPod"
  | "runPreFilterExtensionRemovePod"
>;

/** The victims, or the reason why preemption does not help on this node. */
export type Selected = { readonly victims: Victims } | { readonly status: PluginStatus };

/**
 * Stage 2. Finds the pods that must be preempted for `pod` to fit on the node. `state` and
 * `nodeInfo` are copies, so you can change them.
 *
 * To remove a pod, call nodeInfo.removePod(podInfo.pod), and then
 * framework.runPreFilterExtensionRemovePod(state, pod, podInfo, nodeInfo), so
 * that the plugins know about it. To put it back, call
 * nodeInfo.addPodInfo(podInfo) and
 * framework.runPreFilterExtensionAddPod(state, pod, podInfo, nodeInfo).
 * framework.runFilterPluginsWithNominatedPods(state, pod, nodeInfo) returns
 * undefined if the pod fits now.
 */
export function selectVictimsOnNode(
  framework: WhatIf,
  state: CycleState,
  pod: Pod,
  nodeInfo: NodeInfo,
  pdbs: readonly PodDisruptionBudget[],
): Selected {
  throw new Error("not written yet: selectVictimsOnNode");
}
