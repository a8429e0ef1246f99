import type { Pod, PodDisruptionBudget, Random } from "@reconcile/api";
import { config } from "./config";
import { planDrain } from "./drain";
import { leastWaste, type Expander } from "./expanders";
import { ProvisioningTracker, type NodeGroup } from "./node_groups";
import { isExpendable } from "./pods";
import { allocatableOf } from "./resources";
import { findUnneeded, type Verdict } from "./scale_down";
import { planScaleUp, podsNeedingNodes } from "./scale_up";
import { Snapshot, type Filters, type NodeState } from "./snapshot";
import { ScaleDownTimers } from "./timers";

export interface ClusterView {
  readonly now: number;
  readonly nodes: readonly NodeState[];
  /** The names of the nodes that aren't ready. */
  readonly unready: readonly string[];
  readonly pending: readonly Pod[];
  readonly budgets: readonly PodDisruptionBudget[];
  readonly groups: readonly NodeGroup[];
}

export type Action =
  | { readonly kind: "resize"; readonly group: string; readonly targetSize: number }
  | { readonly kind: "remove"; readonly node: string; readonly evict: readonly Pod[] };

export interface AutoscalerOptions {
  readonly filters: Filters;
  readonly random: Random;
  readonly expanders?: readonly Expander[];
}

/**
 * The main loop, built from your stages 1 to 6 (static_autoscaler.go). The caller carries out the
 * actions.
 */
export class ClusterAutoscaler {
  /** The latest verdict on each node, and when to look at it again. */
  readonly verdicts = new Map<string, { verdict: Verdict; recheckAt: number }>();
  readonly #timers = new ScaleDownTimers();
  readonly #provisioning = new ProvisioningTracker();
  readonly #options: AutoscalerOptions;

  constructor(options: AutoscalerOptions) {
    this.#options = options;
  }

  runOnce(view: ClusterView): Action[] {
    if (!isHealthy(view)) {
      this.#timers.update([], view.now);
      return [];
    }
    const timedOut = this.#provisioning.update(view.groups, view.now);
    if (timedOut.length > 0)
      return timedOut.map(({ id, nodes }) => ({
        kind: "resize",
        group: id,
        targetSize: nodes.length,
      }));

    const nodes = view.nodes.map((state) => ({
      ...state,
      pods: state.pods.filter((pod) => !isExpendable(pod)),
    }));
    const snapshot = new Snapshot(this.#options.filters, nodes);
    const growth = this.#scaleUp(snapshot, view);
    this.#updateVerdicts(snapshot, view);
    return growth ? [growth] : this.#scaleDown(snapshot, view);
  }

  scaleDownFailed(now: number): void {
    this.#timers.scaleDownFailed(now);
  }

  #scaleUp(snapshot: Snapshot, { pending, groups, now }: ClusterView): Action | undefined {
    const { expanders = [leastWaste], random } = this.#options;
    const pods = podsNeedingNodes(snapshot, pending, groups);
    if (pods.length === 0) return undefined;
    const usable = groups.filter((group) => !this.#provisioning.isBackedOff(group, now));
    const option = planScaleUp(snapshot, pods, usable, expanders, random);
    if (option === undefined) return undefined;
    const { group, nodeCount } = option;
    this.#provisioning.ordered(group, now);
    this.#timers.scaledUp(now);
    return { kind: "resize", group: group.id, targetSize: group.targetSize + nodeCount };
  }

  #updateVerdicts(snapshot: Snapshot, { groups, pending, budgets, now }: ClusterView): void {
    // Reserve room for pods that are about to be scheduled.
    const soon = snapshot.fork();
    for (const pod of pending) if (!isExpendable(pod)) soon.schedule(pod);
    for (const [name, { recheckAt }] of this.verdicts)
      if (recheckAt <= now) this.verdicts.delete(name);
    const candidates = groups
      .flatMap(({ nodes, minSize }) => (nodes.length > minSize ? nodes : []))
      .filter((name) => !this.verdicts.has(name) && hasKnownSize(snapshot.get(name)));
    const verdicts = findUnneeded(soon, candidates, budgets, now);
    for (const [name, verdict] of verdicts) {
      const simulationFailed = ![
        "Unneeded",
        "NotUnderutilized",
        "ScaleDownDisabledAnnotation",
      ].includes(verdict);
      this.verdicts.set(name, {
        verdict,
        recheckAt: now + (simulationFailed ? config.unremovableNodeRecheckTimeout : 0),
      });
    }
    this.#timers.update(
      candidates.filter((name) => verdicts.get(name) === "Unneeded"),
      now,
    );
  }

  #scaleDown(snapshot: Snapshot, { groups, unready, budgets, now }: ClusterView): Action[] {
    const actions: Action[] = [];
    let drains = 0;
    for (const { nodes, minSize } of groups) {
      let size = nodes.length;
      for (const node of nodes) {
        if (size <= minSize || !this.#timers.isDue(node, !unready.includes(node), now)) continue;
        const { move, onCompletion } = planDrain(snapshot.get(node).pods, budgets, now);
        if (onCompletion.length > 0) continue;
        if (move.length > 0 && ++drains > config.maxDrainParallelism) continue;
        actions.push({ kind: "remove", node, evict: move });
        size--;
      }
    }
    return actions.slice(0, config.maxScaleDownParallelism);
  }
}

/**
 * Whether few enough nodes are unready for scaling to continue. When many nodes fail at once,
 * adding nodes probably won't fix the cause.
 */
function isHealthy({ nodes, unready }: ClusterView): boolean {
  return (
    unready.length <= config.okTotalUnreadyCount ||
    unready.length * 100 <= nodes.length * config.maxTotalUnreadyPercentage
  );
}

function hasKnownSize({ node }: NodeState): boolean {
  const { cpu, memory } = allocatableOf(node);
  return cpu > 0 && memory > 0;
}
