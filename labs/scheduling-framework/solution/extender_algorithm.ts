import type {
  CycleState,
  NodeInfo,
  PluginStatus,
  PluginsRunner,
  Pod,
  Random,
  ScheduleResult,
  SharedLister,
} from "@reconcile/api";
import type { HTTPExtender } from "./extender";
import { NodeSearch } from "./feasible_nodes";
import { FitError } from "./fit_error";
import { selectHost } from "./select_host";
import { isSuccess } from "./status";

/** Converts an extender's scores, 0 to 10, to the plugins' range of 0 to 100. */
const extenderScale = 100 / 10;

/**
 * The scheduling algorithm with extenders (schedulePod in pkg/scheduler/schedule_one.go). Extenders
 * are called after the plugins: their filters one at a time, and their scoring in parallel. This
 * version does not run PreFilter or try the nominated node first.
 */
export class ExtenderAlgorithm {
  readonly #framework: PluginsRunner;
  readonly #extenders: readonly HTTPExtender[];
  readonly #random: Random;
  readonly #search = new NodeSearch();

  constructor(
    framework: PluginsRunner,
    extenders: readonly HTTPExtender[],
    { random }: { readonly random: Random },
  ) {
    this.#framework = framework;
    this.#extenders = extenders;
    this.#random = random;
  }

  async schedulePod(state: CycleState, pod: Pod, snapshot: SharedLister): Promise<ScheduleResult> {
    const all = snapshot.nodeInfos().list();
    const { feasible: passed, nodeToStatus } = this.#search.findNodesThatPassFilters(all, (info) =>
      this.#framework.runFilterPluginsWithNominatedPods(state, pod, info),
    );
    const statuses = new Map(nodeToStatus);
    const feasible = await this.#findNodesThatPassExtenders(pod, passed, statuses);
    const evaluatedNodes = passed.length + nodeToStatus.size;
    const [only] = feasible;
    if (only === undefined) {
      const refusers = [...statuses.values()].flatMap(({ plugin }) => plugin ?? []);
      throw new FitError(all.length, {
        nodeToStatus: statuses,
        unschedulablePlugins: new Set(refusers),
        pendingPlugins: new Set(),
        preFilterMsg: "",
        postFilterMsg: "",
      });
    }
    if (feasible.length === 1)
      return { suggestedHost: only.name, evaluatedNodes, feasibleNodes: 1 };
    const totals = await this.#prioritize(state, pod, feasible);
    return {
      suggestedHost: selectHost(totals, this.#random),
      evaluatedNodes,
      feasibleNodes: feasible.length,
    };
  }

  async #findNodesThatPassExtenders(
    pod: Pod,
    nodes: readonly NodeInfo[],
    statuses: Map<string, PluginStatus>,
  ): Promise<readonly NodeInfo[]> {
    let feasible = nodes;
    for (const extender of this.#extenders) {
      if (feasible.length === 0) break;
      if (!extender.isInterested(pod)) continue;
      try {
        const outcome = await extender.filter(pod, feasible);
        for (const [name, status] of outcome.failed) statuses.set(name, status);
        feasible = outcome.feasible;
      } catch (error) {
        if (!extender.config.ignorable) throw error;
      }
    }
    return feasible;
  }

  async #prioritize(
    state: CycleState,
    pod: Pod,
    nodes: readonly NodeInfo[],
  ): Promise<readonly { name: string; totalScore: number }[]> {
    const totals = new Map(nodes.map(({ name }) => [name, 0]));
    const add = (name: string, score: number) => totals.set(name, (totals.get(name) ?? 0) + score);
    const preScore = this.#framework.runPreScorePlugins(state, pod, nodes);
    if (!isSuccess(preScore)) throw new Error(preScore?.reasons.join(", "));
    for (const { name, totalScore } of this.#framework.runScorePlugins(state, pod, nodes))
      add(name, totalScore);
    await Promise.all(
      this.#extenders
        .filter((extender) => extender.isInterested(pod))
        .map(async (extender) => {
          // Scores are only advice, so the pod is still scheduled if this call fails.
          const scores = await extender
            .prioritize(pod, nodes)
            .catch(() => new Map<string, number>());
          for (const [name, score] of scores)
            if (totals.has(name)) add(name, score * (extender.config.weight ?? 1) * extenderScale);
        }),
    );
    return [...totals].map(([name, totalScore]) => ({ name, totalScore }));
  }
}
