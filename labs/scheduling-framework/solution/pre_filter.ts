import type {
  CycleState,
  NodeInfo,
  PluginStatus,
  Pod,
  PreFilterOutcome,
  PreFilterPlugin,
} from "@reconcile/api";
import { blame } from "./blame";
import { isSkip, isSuccess, newStatus } from "./status";

/**
 * Runs the PreFilter plugins, and intersects the sets of nodes that they return
 * (RunPreFilterPlugins in framework/runtime/framework.go). It stops as soon as no node is left.
 */
export function runPreFilterPlugins(
  plugins: readonly PreFilterPlugin[],
  state: CycleState,
  pod: Pod,
  nodes: readonly NodeInfo[],
): PreFilterOutcome {
  const skipped = new Set<string>();
  const narrowedBy = new Set<string>();
  let nodeNames: ReadonlySet<string> | undefined;
  // Store the set before it is filled, so that each plugin can see which earlier ones returned
  // Skip.
  state.skipFilterPlugins = skipped;
  for (const plugin of plugins) {
    const { result, status } = plugin.preFilter(state, pod, nodes) ?? {};
    if (isSkip(status)) {
      skipped.add(plugin.name);
      continue;
    }
    if (!isSuccess(status))
      return { status: blame(plugin, "PreFilter", status), plugins: narrowedBy };
    if (result?.nodeNames === undefined) continue;
    narrowedBy.add(plugin.name);
    nodeNames =
      nodeNames === undefined ? result.nodeNames : intersection(nodeNames, result.nodeNames);
    if (nodeNames.size === 0)
      return {
        result: { nodeNames },
        status: noNodeLeft(plugin.name, narrowedBy),
        plugins: narrowedBy,
      };
  }
  return nodeNames === undefined
    ? { plugins: narrowedBy }
    : { result: { nodeNames }, plugins: narrowedBy };
}

function noNodeLeft(plugin: string, narrowedBy: ReadonlySet<string>): PluginStatus {
  const reason =
    narrowedBy.size === 1
      ? `node(s) didn't satisfy plugin ${plugin}`
      : `node(s) didn't satisfy plugin(s) [${[...narrowedBy].sort().join(" ")}] simultaneously`;
  return { ...newStatus("UnschedulableAndUnresolvable", reason), plugin };
}

function intersection(a: ReadonlySet<string>, b: ReadonlySet<string>): ReadonlySet<string> {
  return new Set([...a].filter((name) => b.has(name)));
}
