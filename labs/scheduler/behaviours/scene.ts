import type {
  CycleState,
  FrameworkPlugin,
  Node,
  NodeInfo,
  NodeScore,
  PluginStatus,
  Pod,
  WeightedPlugin,
} from "@reconcile/api";
import type { Simulation } from "@/lib/sim";
import { checkReturnType, numberType, type ExpectedType } from "@/labs/world/testing/return-type";
import { frozen } from "@/labs/world/testing/given";
import { MapCycleState } from "../framework/cycle_state";
import { ParsedPodInfo } from "../framework/pod_info";
import { Snapshot } from "../framework/snapshot";
import { asJson, scheduleTable, type SchedulingTable } from "../table";
import type { Context } from "./student";

/** How a filter answered about a node: "fits", or its code with its reasons. */
export type Answer = string;

const statusType: ExpectedType = {
  name: {
    en: "`undefined` to accept the node, or a status from `unschedulable(reason)` or `unresolvable(reason)` to reject it",
    zh: "状态：接受节点用 `undefined`，拒绝节点用 `unschedulable(原因)` 或 `unresolvable(原因)`",
  },
  includes: isStatus,
};

/** `undefined` counts as a status, because it means success. */
function isStatus(value: unknown): boolean {
  return value === undefined || typeof (value as PluginStatus | null)?.code === "string";
}

/** A cluster, and what plugins make of a pod in it. The table of the last question is the state of the process "scheduler" in the trace. Nodes and pods are frozen. */
export class Scene {
  readonly snapshot: Snapshot;
  readonly sim: Simulation;
  readonly #t: Context;
  readonly #runScores: Context["student"]["run_score"]["runScorePlugins"];
  #table: SchedulingTable | undefined;
  readonly #show: () => void;

  constructor(
    t: Context,
    nodes: readonly Node[],
    pods: readonly Pod[] = [],
    { seed = t.seed } = {},
  ) {
    this.snapshot = new Snapshot(
      nodes,
      pods.map((pod) => new ParsedPodInfo(pod)),
    );
    frozen(this.snapshot.list());
    this.#t = t;
    this.sim = t.sim({ seed });
    this.#runScores = (...args) => t.student.run_score.runScorePlugins(...args);
    const scheduler = this.sim.spawn("scheduler", () => ({ onStart() {}, scene: this }), {
      observe: ({ scene }) => (scene.#table === undefined ? null : asJson(scene.#table)),
    });
    this.#show = () => scheduler.observe();
  }

  /** Puts a table into the trace. */
  show(table: SchedulingTable): void {
    this.#table = table;
    this.#show();
  }

  /** What one plugin's filter says of each node. */
  filter(plugin: FrameworkPlugin, pod: Pod): Record<string, Answer> {
    this.sim.note(`${plugin.name} filters the nodes for ${pod.metadata?.name ?? ""}`);
    const table = scheduleTable(
      [{ plugin: { name: plugin.name, ...filterOf(this.#t, plugin) } }],
      frozen(pod),
      this.snapshot,
      this.#runScores,
    );
    this.show(table);
    return Object.fromEntries(
      table.rows.map(({ node, verdicts }) => [node, answerOf(verdicts[0])]),
    );
  }

  /** One plugin's scores of all nodes, normalized if it normalizes. */
  scores(plugin: FrameworkPlugin, pod: Pod): Record<string, number> {
    this.sim.note(`${plugin.name} scores the nodes for ${pod.metadata?.name ?? ""}`);
    const state: CycleState = new MapCycleState();
    const infos = this.snapshot.list();
    plugin.preScore?.(state, frozen(pod), infos);
    const scores: NodeScore[] = infos.map((info) => ({
      name: info.name,
      score: checkReturnType(this.#t, "score", numberType, plugin.score?.(state, pod, info))!,
    }));
    const raw = scores.map(({ score }) => score);
    const status = plugin.normalizeScore?.(state, pod, Object.freeze(scores));
    if (status?.code !== "Success") {
      this.#t
        .expect(status, {
          en: "normalizeScore should change the scores in place, and return undefined for success",
          zh: "normalizeScore 应直接修改分数，并返回 undefined 表示成功",
        })
        .toBe(undefined);
    }
    this.show({
      pod: pod.metadata?.name ?? "",
      filters: [],
      scores: [{ plugin: plugin.name, weight: 1 }],
      rows: scores.map(({ name, score }, i) => ({
        node: name,
        facts: [],
        verdicts: [],
        total: score,
        scores: [{ plugin: plugin.name, raw: raw[i] ?? 0, normalized: score, weighted: score }],
      })),
    });
    return Object.fromEntries(scores.map(({ name, score }) => [name, score]));
  }

  /** The whole table of a profile. */
  table(profile: readonly WeightedPlugin[], pod: Pod): SchedulingTable {
    this.sim.note(`scheduling ${pod.metadata?.name ?? ""}`);
    const table = scheduleTable(profile, frozen(pod), this.snapshot, this.#runScores);
    this.show(table);
    return table;
  }

  info(name: string): NodeInfo {
    return this.snapshot.get(name) as NodeInfo;
  }
}

/** Only what filters: a test of stage 1 must not ask for scores. */
function filterOf(t: Context, plugin: FrameworkPlugin): Partial<FrameworkPlugin> {
  const { preFilter, filter } = plugin;
  return {
    ...(preFilter === undefined ? {} : { preFilter: preFilter.bind(plugin) }),
    ...(filter && {
      filter: (...args) => checkReturnType(t, "filter", statusType, filter.apply(plugin, args)),
    }),
  };
}

export function answerOf(
  verdict: { readonly code: string; readonly reasons: readonly string[] } | undefined,
): Answer {
  if (!isStatus(verdict)) return `not a status: ${JSON.stringify(verdict)}`;
  if (verdict === undefined || verdict.code === "Success" || verdict.code === "Skip") return "fits";
  return `${verdict.code}: ${verdict.reasons.join(", ")}`;
}

/** The error that `action` throws, as text. */
export function thrownBy(action: () => unknown): string {
  try {
    action();
    return "no exception";
  } catch (error) {
    return String(error);
  }
}
