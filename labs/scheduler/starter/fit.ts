import type {
  CycleState,
  FilterPlugin,
  NodeInfo,
  Pod,
  PluginStatus,
  PreFilterPlugin,
  Resource,
} from "@reconcile/api";
import { Fixed } from "./fixed";
import { podResource } from "./resources";
import { newStatus, unresolvable, unschedulable } from "./status";

const preFilterStateKey = "PreFilterNodeResourcesFit";

/** A resource that the node does not have enough of. */
export interface InsufficientResource {
  /** "cpu", "memory", "ephemeral-storage", "nvidia.com/gpu" … or "pods". */
  readonly resourceName: string;
  /** "Insufficient cpu" and so on; for pods it is "Too many pods". */
  readonly reason: string;
  readonly requested: number;
  readonly used: number;
  readonly capacity: number;
  /** Evicting pods cannot fix this shortage. */
  readonly unresolvable: boolean;
}

/** Stage 4. Checks whether the node has enough resources left for the pod. */
export class Fit implements PreFilterPlugin, FilterPlugin {
  readonly name = "NodeResourcesFit";

  /**
   * The scheduler calls this once per pod, before it checks any node. It adds up the pod's requests,
   * and keeps them in the pod's state for filter.
   */
  preFilter(state: CycleState, pod: Pod): undefined {
    state.write(preFilterStateKey, new Fixed(podResource(pod)));
  }

  /** Reports every insufficient resource. status.ts has helpers for creating the status. */
  filter(state: CycleState, pod: Pod, nodeInfo: NodeInfo): PluginStatus | undefined {
    const requests = state.read<Fixed<Resource>>(preFilterStateKey)?.value ?? podResource(pod);
    throw new Error("not written yet: Fit.filter");
  }
}

/**
 * Stage 4. Returns the resources that are insufficient on the node: first cpu, then memory.
 *
 * Stage 5. The number of pods is checked before those two.
 *
 * Stage 6. Ephemeral storage and the scalar resources are checked after them.
 */
export function fitsRequest(
  requests: Resource,
  nodeInfo: NodeInfo,
): readonly InsufficientResource[] {
  throw new Error("not written yet: fitsRequest");
}
