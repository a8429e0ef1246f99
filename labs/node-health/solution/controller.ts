import type { Clock, Lease, Node, NodeCondition, ResourceInterface, Taint } from "@reconcile/api";
import { EvictionPlanner } from "./eviction";
import { noScheduleKeys, SilenceDetector } from "./monitor";
import { nameOf, notReadyTaint, problemTaints, readyCondition, unreachableTaint } from "./nodes";
import { timestamp } from "./timestamp";

export interface ControllerHost {
  readonly clock: Clock;
  readonly client: Pick<ResourceInterface<Node>, "update" | "updateStatus">;
  /** The nodes in the controller's cache, which may be stale. */
  nodes(): readonly Node[];
  /** The node's Lease in the controller's cache. */
  leaseOf(node: string): Lease | undefined;
  markPodsNotReady(node: string): Promise<void>;
  warn(node: string, error: unknown): void;
}

export type Planner = Pick<EvictionPlanner, "plan">;

/** The conditions that only the kubelet reports. */
const kubeletConditions = ["Ready", "MemoryPressure", "DiskPressure", "PIDPressure"];
const problemKeys = new Set(problemTaints.values());

/** The node lifecycle controller (pkg/controller/nodelifecycle). It runs your stages 3 to 5. */
export class NodeLifecycle {
  readonly #host: ControllerHost;
  readonly #planner: Planner;
  #detectors = new Map<string, SilenceDetector>();

  constructor(host: ControllerHost, planner: Planner = new EvictionPlanner(host.clock)) {
    this.#host = host;
    this.#planner = planner;
  }

  /** Looks at every node once. A write that fails is left to a later round. */
  async round(): Promise<void> {
    const host = this.#host;
    const nodes = host.nodes();
    // The planner sees the previous round's conditions, so a node gets its NoExecute taint at least
    // one round after it is marked Unknown.
    const evicted = this.#planner.plan(nodes);
    const known = this.#detectors;
    this.#detectors = new Map();
    for (let node of nodes) {
      const name = nameOf(node);
      const id = node.metadata?.uid ?? name;
      const detector = known.get(id) ?? new SilenceDetector(host.clock);
      this.#detectors.set(id, detector);
      const isSilent = detector.isSilent(node, host.leaseOf(name));
      try {
        if (isSilent && readyCondition(node)?.status !== "Unknown")
          node = await host.client.updateStatus(markedUnknown(node, host.clock.now()));
        const taints = changedTaints(node, evicted.has(name), host.clock.now());
        if (taints) await host.client.update({ ...node, spec: { ...node.spec, taints } });
        const ready = readyCondition(node);
        if (ready && ready.status !== "True") await host.markPodsNotReady(name);
      } catch (error) {
        host.warn(name, error);
      }
    }
  }
}

/**
 * Returns the node with the kubelet's conditions set to Unknown. Their `lastHeartbeatTime` stays
 * the same, because this is not a heartbeat.
 */
function markedUnknown(node: Node, now: number): Node {
  const unknown = { status: "Unknown", lastTransitionTime: timestamp(now) } as const;
  const conditions = (node.status?.conditions ?? []).map((condition): NodeCondition => {
    if (!kubeletConditions.includes(condition.type) || condition.status === "Unknown")
      return condition;
    const message = "Kubelet stopped posting node status.";
    return { ...condition, ...unknown, reason: "NodeStatusUnknown", message };
  });
  if (!readyCondition(node)) {
    const message = "Kubelet never posted node status.";
    conditions.push({ type: "Ready", ...unknown, reason: "NodeStatusNeverUpdated", message });
  }
  return { ...node, status: { ...node.status, conditions } };
}

/**
 * Returns the node's new taints, or undefined if they are already correct. Taints that this
 * controller does not manage are kept.
 */
function changedTaints(node: Node, isEvicted: boolean, now: number): Taint[] | undefined {
  const wanted = noScheduleKeys(node).map((key): Taint => ({ key, effect: "NoSchedule" }));
  if (isEvicted) {
    const key = readyCondition(node)?.status === "False" ? notReadyTaint : unreachableTaint;
    wanted.push({ key, effect: "NoExecute" });
  }
  const before = node.spec?.taints ?? [];
  const kept = before.filter((taint) => !isManaged(taint) || includes(wanted, taint));
  const added = wanted.filter((taint) => !includes(before, taint));
  if (kept.length === before.length && added.length === 0) return undefined;
  return [...kept, ...added.map((taint) => ({ ...taint, timeAdded: timestamp(now) }))];
}

function isManaged({ key, effect }: Taint): boolean {
  if (key === notReadyTaint || key === unreachableTaint) return effect !== "PreferNoSchedule";
  return effect === "NoSchedule" && problemKeys.has(key);
}

function includes(taints: readonly Taint[], { key, effect }: Taint): boolean {
  return taints.some((taint) => taint.key === key && taint.effect === effect);
}
