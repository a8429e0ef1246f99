import type { NodeInfo, PluginStatus } from "@reconcile/api";
import type { AffinityCounts } from "./affinity_counts";
import { unresolvable, unschedulable } from "./status";

/**
 * Stage 13. The InterPodAffinity filter: can the pod run on this node, given the pods in the node's
 * domains? affinity_counts.ts has already counted those pods, and explains the three counts.
 * counts.podInfo contains the pod and its terms.
 */
export function affinityStatus(
  counts: AffinityCounts,
  nodeInfo: NodeInfo,
): PluginStatus | undefined {
  throw new Error("not written yet: affinityStatus");
}
