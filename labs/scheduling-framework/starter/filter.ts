import type {
  CycleState,
  FilterPlugin,
  NodeInfo,
  PluginStatus,
  Pod,
  PodInfo,
} from "@reconcile/api";
import { blame } from "./blame";
import { isSuccess } from "./status";

/** Stage 1. Calls the Filter plugins in order, and returns the first rejection. */
export function runFilterPlugins(
  plugins: readonly FilterPlugin[],
  state: CycleState,
  pod: Pod,
  nodeInfo: NodeInfo,
): PluginStatus | undefined {
  throw new Error("not written yet: runFilterPlugins");
}

/** The parts of the framework that filtering with nominated pods needs. */
export interface NominatedFilter {
  nominatedPodsForNode(nodeName: string): readonly PodInfo[];
  runFilterPlugins(state: CycleState, pod: Pod, nodeInfo: NodeInfo): PluginStatus | undefined;
  runPreFilterExtensionAddPod(
    state: CycleState,
    podToSchedule: Pod,
    podInfoToAdd: PodInfo,
    nodeInfo: NodeInfo,
  ): PluginStatus | undefined;
}

/** Stage 1. Does the pod fit on the node both with the nominated pods and without them? */
export function runFilterPluginsWithNominatedPods(
  framework: NominatedFilter,
  state: CycleState,
  pod: Pod,
  nodeInfo: NodeInfo,
): PluginStatus | undefined {
  throw new Error("not written yet: runFilterPluginsWithNominatedPods");
}
