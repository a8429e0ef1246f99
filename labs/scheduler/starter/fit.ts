import type {
  CycleState,
  FilterPlugin,
  NodeInfo,
  Pod,
  PluginStatus,
  PreFilterPlugin,
  PreFilterReturn,
  Resource,
} from "@reconcile/api";
import { Fixed } from "./fixed";
import { podResource } from "./resources";
import { newStatus, unresolvable, unschedulable } from "./status";

/** A resource that the node does not have enough of. */
export interface InsufficientResource {
  /** "cpu", "memory", "ephemeral-storage", "nvidia.com/gpu" … or "pods". */
  readonly resourceName: string;
  /** "Insufficient cpu" and so on; for pods it is "Too many pods". */
  readonly reason: string;
  readonly requested: number;
  readonly used: number;
  readonly capacity: number;
  /** The pod requests more than the whole node has. */
  readonly unresolvable: boolean;
}

/** Stage 2. Checks whether the node has enough resources left for the pod. */
export class Fit implements PreFilterPlugin, FilterPlugin {
  readonly name = "NodeResourcesFit";

  /**
   * Called once per pod, before any node is checked. podResource(pod) from resources.ts returns the
   * pod's total requests. Compute them here, not once per node. To store a value in the state, wrap
   * it in new Fixed(value) from fixed.ts.
   */
  preFilter(state: CycleState, pod: Pod): PreFilterReturn | undefined {
    return undefined;
  }

  /** Reports every insufficient resource. status.ts has helpers for creating the status. */
  filter(state: CycleState, pod: Pod, nodeInfo: NodeInfo): PluginStatus | undefined {
    throw new Error("not written yet: Fit.filter");
  }
}

/**
 * Returns all insufficient resources, in the order pods, cpu, memory, ephemeral-storage, others.
 */
export function fitsRequest(
  requests: Resource,
  nodeInfo: NodeInfo,
): readonly InsufficientResource[] {
  throw new Error("not written yet: fitsRequest");
}
