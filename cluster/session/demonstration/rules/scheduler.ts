import {
  findMatchingUntoleratedTaint,
  type NodeInfo,
  type NodeScore,
  type PluginStatus,
  type Pod,
  type ScorePlugin,
} from "@reconcile/api";
import type { WeightedScorePlugin } from "@/labs/scheduler/solution/run_score";
import type { TotalScore } from "@/labs/scheduler/solution/select_host";
import { say } from "@/cluster/tools/why/words";
import { code, codeList, type Violation } from "../probe";
import { onceForEach, watchResults } from "../watch";

export const isAccepted = (status: PluginStatus | undefined): boolean =>
  !status || status.code === "Success";

/** @param reasons why the reference rejects the node. The list is empty if the pod fits. */
export function judgeFilter(hasAccepted: boolean, reasons: readonly string[]): Violation {
  if (hasAccepted === (reasons.length === 0)) return undefined;
  return hasAccepted
    ? say(
        `The filter must rule out this node: ${codeList(reasons)}.`,
        `这个节点必须被过滤掉：${codeList(reasons)}。`,
      )
    : say(
        "The node meets this filter's conditions, so it must stay a candidate.",
        "这个节点满足该过滤器的条件，不应该被排除。",
      );
}

export function countAvoidedTaints({ node }: NodeInfo, pod: Pod): number {
  const soft = node.spec?.taints?.filter(({ effect }) => effect === "PreferNoSchedule") ?? [];
  const tolerations = pod.spec?.tolerations ?? [];
  return soft.filter((taint) => findMatchingUntoleratedTaint([taint], tolerations)).length;
}

/** @param taints by node, how many of its taints the pod prefers to avoid */
export function judgeTaintScore(
  { name, score }: NodeScore,
  scores: readonly NodeScore[],
  taints: ReadonlyMap<string, number>,
): Violation {
  const hasFewer = (other: NodeScore): boolean => taints.get(other.name)! < taints.get(name)!;
  const better = scores.find((other) => hasFewer(other) && other.score <= score);
  if (!better) return undefined;
  return say(
    `This node has more taints to avoid than ${code(better.name)}, so it must score lower.`,
    `这个节点要避开的污点比 ${code(better.name)} 多，得分应该更低。`,
  );
}

/** Judges the totals by the scores that the plugins have really given. */
export class TotalJudge {
  readonly #watchOnce = onceForEach((plugin: ScorePlugin) => this.#watchPlugin(plugin));
  /** By plugin and node, the final scores of the current pod. */
  readonly #scores = new Map<string, number>();

  beginPod(plugins: readonly WeightedScorePlugin[]): void {
    this.#scores.clear();
    for (const { plugin } of plugins) this.#watchOnce(plugin);
  }

  /** @param plugins those that are not skipped for this pod */
  judgeTotal({ name, totalScore }: TotalScore, plugins: readonly WeightedScorePlugin[]): Violation {
    let expected = 0;
    for (const { plugin, weight } of plugins) {
      const score = this.#scores.get(`${plugin.name} ${name}`);
      if (score === undefined) {
        return say(
          `The total lacks the normalized score of ${code(plugin.name)}.`,
          `总分里缺少 ${code(plugin.name)} 归一化之后的分数。`,
        );
      }
      expected += score * weight;
    }
    if (totalScore === expected) return undefined;
    return say(
      `A total is the sum of each plugin's normalized score times its weight, here ${expected}.`,
      `总分是各插件归一化后的分数乘以权重再相加，这里应该是 ${expected}。`,
    );
  }

  #watchPlugin(plugin: ScorePlugin): void {
    const note = (node: string, score: number): unknown =>
      this.#scores.set(`${plugin.name} ${node}`, score);
    if (!plugin.normalizeScore)
      return watchResults(plugin, "score", (score, [, , node]) => note(node.name, score));
    watchResults(plugin, "normalizeScore", (_, [, , scores]) => {
      for (const { name, score } of scores) note(name, score);
    });
  }
}

export function judgeChoice(chosen: string, scores: readonly TotalScore[]): Violation {
  const highest = Math.max(...scores.map(({ totalScore }) => totalScore));
  if (scores.some(({ name, totalScore }) => name === chosen && totalScore === highest))
    return undefined;
  return say(
    `The pod goes to a node with the highest total, which is ${highest}.`,
    `Pod 应该放到总分最高的节点上，最高分是 ${highest}。`,
  );
}
