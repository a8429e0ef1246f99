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

/** Stages 1 to 3. Taints keep away pods that do not tolerate them. */
export class TaintToleration implements FilterPlugin, PreScorePlugin, ScorePlugin {
  readonly name = "TaintToleration";

  /** Stage 1. May the pod run on this node? */
  filter(state: CycleState, pod: Pod, nodeInfo: NodeInfo): PluginStatus | undefined {
    throw new Error("not written yet: TaintToleration.filter");
  }

  /** Stage 2. Called once before the nodes are scored. It can store data in the state. */
  preScore(state: CycleState, pod: Pod): PluginStatus | undefined {
    return undefined;
  }

  /** Stage 2. How much does this node object to the pod? */
  score(state: CycleState, pod: Pod, nodeInfo: NodeInfo): number {
    throw new Error("not written yet: TaintToleration.score");
  }

  /** Stage 3. Makes the scores comparable with other plugins' scores. */
  normalizeScore(
    state: CycleState,
    pod: Pod,
    scores: readonly NodeScore[],
  ): PluginStatus | undefined {
    throw new Error("not written yet: TaintToleration.normalizeScore");
  }
}
