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

/** A score plugin and its weight in a scheduler profile. */
export interface WeightedScorePlugin {
  readonly plugin: ScorePlugin;
  /** The multiplier for the plugin's score of 0–100. At least 1. */
  readonly weight: number;
}

/**
 * Scores all nodes with each plugin, normalizes the scores to 0–100, and adds them up by weight.
 * Skips plugins whose PreScore returned Skip (RunScorePlugins in framework/runtime).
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
  for (const { plugin, weight } of plugins) {
    const { name } = plugin;
    if (state.skipScorePlugins.has(name)) continue;
    const list: NodeScore[] = [];
    for (let i = 0; i < nodes.length; i++) {
      const node = nodes[i] as NodeInfo;
      const score = plugin.score(state, pod, node);
      list.push({ name: node.name, score });
      results[i]?.rawScores.push({ name, score });
    }
    // Stage 8: normalizing compares the nodes, so it needs all of their scores at once.
    const status = plugin.normalizeScore?.(state, pod, list);
    // Stage 8: without valid scores, no node can be chosen.
    if (status !== undefined && status.code !== "Success")
      throw new Error(`normalizing scores of ${name}: ${status.reasons.join(", ")}`);
    for (let i = 0; i < list.length; i++) {
      const { score } = list[i] as NodeScore;
      // Stage 8: a score out of range would outweigh the other plugins.
      if (score < minNodeScore || score > maxNodeScore) {
        throw new Error(
          `plugin "${name}" returns an invalid score ${score}, it should in the range of [${minNodeScore}, ${maxNodeScore}] after normalizing`,
        );
      }
      const result = results[i];
      if (result === undefined) continue;
      result.scores.push({ name, score: score * weight });
      result.totalScore += score * weight;
    }
  }
  return results;
}
