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
 * Stage 1. Calls the PreFilter plugins in order, records which ones return Skip, and keeps only the
 * nodes that all of them allow.
 */
export function runPreFilterPlugins(
  plugins: readonly PreFilterPlugin[],
  state: CycleState,
  pod: Pod,
  nodes: readonly NodeInfo[],
): PreFilterOutcome {
  throw new Error("not written yet: runPreFilterPlugins");
}

/**
 * The status to return when no node is left. `plugin` is the last plugin that restricted the nodes.
 */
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
