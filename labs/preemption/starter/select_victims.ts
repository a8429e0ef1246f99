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
import { isSuccess, unresolvable } from "./status";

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
 */
export function selectVictimsOnNode(
  framework: WhatIf,
  state: CycleState,
  pod: Pod,
  nodeInfo: NodeInfo,
  pdbs: readonly PodDisruptionBudget[],
): Selected {
  // Plugins keep their own counts of pods, so `remove` and `add` tell them about each change.
  const filter = () => framework.runFilterPluginsWithNominatedPods(state, pod, nodeInfo);
  const remove = (podInfo: PodInfo) => {
    nodeInfo.removePod(podInfo.pod);
    check(framework.runPreFilterExtensionRemovePod(state, pod, podInfo, nodeInfo));
  };
  const add = (podInfo: PodInfo) => {
    nodeInfo.addPodInfo(podInfo);
    check(framework.runPreFilterExtensionAddPod(state, pod, podInfo, nodeInfo));
  };

  throw new Error("not written yet: selectVictimsOnNode");
}

function check(status: PluginStatus | undefined): void {
  if (!isSuccess(status)) throw new Error(status?.reasons.join(", "));
}
