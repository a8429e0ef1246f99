import type { CycleState, NodeInfo, NodePluginScores, Pod, ScorePlugin } from "@reconcile/api";
import { maxNodeScore, minNodeScore } from "./score_range";

/** A score plugin in a profile. */
export interface WeightedScorePlugin {
  readonly plugin: ScorePlugin;
  /** The multiplier for the plugin's score of 0 to 100. At least 1. */
  readonly weight: number;
}

/**
 * Stage 4. Returns each node's total: the weighted sum of every plugin's normalized score. The
 * results are in the same order as the nodes.
 */
export function runScorePlugins(
  plugins: readonly WeightedScorePlugin[],
  state: CycleState,
  pod: Pod,
  nodes: readonly NodeInfo[],
): NodePluginScores[] {
  throw new Error("not written yet: runScorePlugins");
}
