import {
  findMatchingUntoleratedTaint,
  type CycleState,
  type FilterPlugin,
  type NodeInfo,
  type NodeScore,
  type Pod,
  type PluginStatus,
  type PreScorePlugin,
  type ScorePlugin,
} from "@reconcile/api";
import { Fixed } from "./fixed";
import { defaultNormalizeScore } from "./normalize_score";
import { maxNodeScore } from "./score_range";
import { unresolvable } from "./status";

/**
 * Stages 1 to 3. Taints keep away pods that do not tolerate them. NoSchedule
 * and NoExecute rule the node out, and PreferNoSchedule lowers its score. You
 * can import findMatchingUntoleratedTaint from "@reconcile/api".
 */
export class TaintToleration implements FilterPlugin, PreScorePlugin, ScorePlugin {
  readonly name = "TaintToleration";

  /** Stage 1. The taints are in nodeInfo.node.spec?.taints. */
  filter(state: CycleState, pod: Pod, nodeInfo: NodeInfo): PluginStatus | undefined {
    throw new Error("not written yet: TaintToleration.filter");
  }

  /** Stage 2. Called once before the nodes are scored. It can store data in the state. */
  preScore(state: CycleState, pod: Pod): PluginStatus | undefined {
    return undefined;
  }

  /** Stage 2. The number of PreferNoSchedule taints that the pod does not tolerate. */
  score(state: CycleState, pod: Pod, nodeInfo: NodeInfo): number {
    throw new Error("not written yet: TaintToleration.score");
  }

  /** Stage 3. The node with the most untolerated taints must get the lowest score. */
  normalizeScore(
    state: CycleState,
    pod: Pod,
    scores: readonly NodeScore[],
  ): PluginStatus | undefined {
    throw new Error("not written yet: TaintToleration.normalizeScore");
  }
}
