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

/**
 * Runs the Filter plugins on one node, and returns the first status that is not a success
 * (RunFilterPlugins in framework/runtime/framework.go).
 */
export function runFilterPlugins(
  plugins: readonly FilterPlugin[],
  state: CycleState,
  pod: Pod,
  nodeInfo: NodeInfo,
): PluginStatus | undefined {
  for (const plugin of plugins) {
    if (state.skipFilterPlugins.has(plugin.name)) continue;
    const status = plugin.filter(state, pod, nodeInfo);
    if (!isSuccess(status)) return blame(plugin, "Filter", status);
  }
  return undefined;
}

/** The framework methods that `runFilterPluginsWithNominatedPods` needs. */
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

/**
 * Checks that the pod fits both with and without the node's nominated pods
 * (RunFilterPluginsWithNominatedPods). They may arrive, so they count for resources and
 * anti-affinity. They may also never arrive, so affinity must not depend on them. They are added
 * only to copies of the state and the node.
 */
export function runFilterPluginsWithNominatedPods(
  framework: NominatedFilter,
  state: CycleState,
  pod: Pod,
  nodeInfo: NodeInfo,
): PluginStatus | undefined {
  const nominated = comingFirst(framework.nominatedPodsForNode(nodeInfo.name), pod);
  if (nominated.length > 0) {
    const [withState, withInfo] = [state.clone(), nodeInfo.snapshot()];
    for (const info of nominated) {
      withInfo.addPodInfo(info);
      const added = framework.runPreFilterExtensionAddPod(withState, pod, info, withInfo);
      if (!isSuccess(added)) return added;
    }
    const status = framework.runFilterPlugins(withState, pod, withInfo);
    if (!isSuccess(status)) return status;
  }
  return framework.runFilterPlugins(state, pod, nodeInfo);
}

function comesFirst(nominated: Pod, pod: Pod): boolean {
  return (
    (nominated.spec?.priority ?? 0) >= (pod.spec?.priority ?? 0) &&
    nominated.metadata?.uid !== pod.metadata?.uid
  );
}

/**
 * Returns the other nominated pods whose priority is at least this pod's. It is called for every
 * node, and most nodes have none.
 */
function comingFirst(nominated: readonly PodInfo[], pod: Pod): readonly PodInfo[] {
  return nominated.length === 0 ? nominated : nominated.filter((info) => comesFirst(info.pod, pod));
}
