import type {
  CycleState,
  FilterPlugin,
  Listers,
  NodeInfo,
  Pod,
  PluginStatus,
  PreFilterPlugin,
  PreFilterReturn,
} from "@reconcile/api";
import { Fixed } from "./fixed";
import { newStatus, unresolvable, unschedulable } from "./status";
import { constraintsOf, countPods, hasAllTopologies } from "./topology_spread_constraints";

/**
 * Stage 12. Spreads pods across domains. A domain is a set of nodes with the same value for a label.
 * Each domain may be at most maxSkew pods above the domain with the fewest.
 */
export class PodTopologySpread implements PreFilterPlugin, FilterPlugin {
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
    return undefined;
  }

  filter(state: CycleState, pod: Pod, nodeInfo: NodeInfo): PluginStatus | undefined {
    throw new Error("not written yet: PodTopologySpread.filter");
  }
}
