import type {
  CycleState,
  NodeInfo,
  NodePluginScores,
  NodeScore,
  Pod,
  PluginScore,
  ScorePlugin,
} from "@reconcile/api";
import { maxNodeScore, minNodeScore } from "./score_range";

/** A score plugin in a profile. */
export interface WeightedScorePlugin {
  readonly plugin: ScorePlugin;
  /** The multiplier for the plugin's score of 0 to 100. At least 1. */
  readonly weight: number;
}

/**
 * Stage 7. Returns each node's total, and each plugin's part in it. Stage 8 makes those parts
 * comparable.
 */
export function runScorePlugins(
  plugins: readonly WeightedScorePlugin[],
  state: CycleState,
  pod: Pod,
  nodes: readonly NodeInfo[],
): NodePluginScores[] {
  const results = nodes.map(
    (
      node,
    ): NodePluginScores & {
      rawScores: PluginScore[];
      scores: PluginScore[];
      totalScore: number;
    } => ({ name: node.name, rawScores: [], scores: [], totalScore: 0 }),
  );
  throw new Error("not written yet: runScorePlugins");
}
