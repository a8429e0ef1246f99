import type { NodeInfo, PluginStatus, Pod } from "@reconcile/api";
import { podPriority, terminatingByPreemption } from "./pods";

/**
 * Stage 4. The reason why the pod may not preempt others; undefined if it may.
 * `nominatedNode` is the node in its status.nominatedNodeName, if there is
 * one, and `nominatedNodeStatus` is the filters' latest status for that node.
 */
export function notEligibleToPreempt(
  pod: Pod,
  nominatedNode: NodeInfo | undefined,
  nominatedNodeStatus: PluginStatus | undefined,
): string | undefined {
  throw new Error("not written yet: notEligibleToPreempt");
}
