import type {
  CycleState,
  FilterPlugin,
  Listers,
  NodeInfo,
  Pod,
  PluginStatus,
  PodInfo,
  PreFilterExtensions,
  PreFilterPlugin,
  PreFilterReturn,
  StateData,
} from "@reconcile/api";
import { newStatus, unresolvable, unschedulable } from "./status";
import {
  constraintsOf,
  countPods,
  hasAllTopologies,
  type SpreadConstraint,
} from "./topology_spread_constraints";

const preFilterStateKey = "PreFilterPodTopologySpread";
const mismatch = "node(s) didn't match pod topology spread constraints";

/** The number of pods in each domain, for each constraint. */
class Spread implements StateData {
  /** `counts[i]` maps each domain of constraint i to its number of matching pods. */
  readonly counts: Map<string, number>[];
  readonly #least: (number | undefined)[] = [];

  readonly constraints: readonly SpreadConstraint[];

  constructor(
    constraints: readonly SpreadConstraint[],
    counts = constraints.map(() => new Map<string, number>()),
  ) {
    this.constraints = constraints;
    this.counts = counts;
  }

  add(i: number, domain: string, pods: number): void {
    const counts = this.counts[i] as Map<string, number>;
    counts.set(domain, (counts.get(domain) ?? 0) + pods);
    this.#least[i] = undefined;
  }

  /**
   * Returns the lowest pod count of any domain, or 0 if there are fewer domains than `minDomains`.
   */
  least(i: number): number {
    const counts = this.counts[i] as Map<string, number>;
    if (counts.size < (this.constraints[i] as SpreadConstraint).minDomains) return 0;
    return (this.#least[i] ??= Math.min(...counts.values()));
  }

  clone(): Spread {
    return new Spread(
      this.constraints,
      this.counts.map((counts) => new Map(counts)),
    );
  }
}

/**
 * Stage 12. Spreads pods across domains. A domain is a set of nodes with the same value for a label.
 * Each domain may be at most maxSkew pods above the domain with the fewest.
 */
export class PodTopologySpread implements PreFilterPlugin, FilterPlugin, PreFilterExtensions {
  readonly name = "PodTopologySpread";
  readonly #listers: Pick<Listers, "defaultSelector"> | undefined;

  constructor(listers?: Pick<Listers, "defaultSelector">) {
    this.#listers = listers;
  }

  /** The scheduler calls this once per pod, with all nodes, before it calls filter. */
  preFilter(state: CycleState, pod: Pod, nodes: readonly NodeInfo[]): PreFilterReturn | undefined {
    const constraints = constraintsOf(pod, "DoNotSchedule", this.#listers);
    // There are no constraints, so filter will not be called.
    if (constraints.length === 0) return { status: newStatus("Skip") };
    const spread = new Spread(constraints);
    // Stage 12. Count the matching pods of each domain here.
    state.write(preFilterStateKey, spread);
    return undefined;
  }

  filter(state: CycleState, pod: Pod, nodeInfo: NodeInfo): PluginStatus | undefined {
    const spread = state.read<Spread>(preFilterStateKey);
    if (spread === undefined) throw new Error("PodTopologySpread: PreFilter did not run");
    throw new Error("not written yet: PodTopologySpread.filter");
  }

  /**
   * The scheduler calls `addPod` and `removePod` to try out a change to a node, as in preemption.
   * They adjust the counts, so that `preFilter` does not have to run again.
   */
  preFilterExtensions(): PreFilterExtensions {
    return this;
  }

  addPod(
    state: CycleState,
    podToSchedule: Pod,
    podInfoToAdd: PodInfo,
    nodeInfo: NodeInfo,
  ): undefined {
    this.#update(state, podToSchedule, podInfoToAdd, nodeInfo, 1);
  }

  removePod(
    state: CycleState,
    podToSchedule: Pod,
    podInfoToRemove: PodInfo,
    nodeInfo: NodeInfo,
  ): undefined {
    this.#update(state, podToSchedule, podInfoToRemove, nodeInfo, -1);
  }

  #update(
    state: CycleState,
    podToSchedule: Pod,
    { pod }: PodInfo,
    nodeInfo: NodeInfo,
    change: 1 | -1,
  ): void {
    const spread = state.read<Spread>(preFilterStateKey);
    if (
      spread === undefined ||
      (pod.metadata?.namespace ?? "") !== (podToSchedule.metadata?.namespace ?? "")
    )
      return;
    if (!hasAllTopologies(nodeInfo, spread.constraints)) return;
    for (const [i, constraint] of spread.constraints.entries()) {
      if (constraint.matches(pod) && constraint.includes(nodeInfo))
        spread.add(i, nodeInfo.labels[constraint.topologyKey] as string, change);
    }
  }
}
