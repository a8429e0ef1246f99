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
import {
  describeShortage,
  isExtendedResourceName,
  isIgnored,
  podResource,
  type FitArgs,
} from "./resources";
import { newStatus } from "./status";

const preFilterStateKey = "PreFilterNodeResourcesFit";

/** A resource that is insufficient on the node. */
export interface InsufficientResource {
  readonly resourceName: string;
  readonly reason: string;
  readonly requested: number;
  readonly used: number;
  readonly capacity: number;
  /** The pod requests more than the whole node has, so preemption can't help. */
  readonly unresolvable: boolean;
}

/**
 * Checks whether the node has the resources that the pod requests (the filter in
 * plugins/noderesources/fit.go).
 */
export class Fit implements PreFilterPlugin, FilterPlugin {
  readonly name = "NodeResourcesFit";
  /** Stage 6. The resources to ignore. */
  readonly #args: FitArgs;

  /** Stage 6. By default, no resource is ignored. */
  constructor(args: FitArgs = {}) {
    this.#args = args;
  }

  preFilter(state: CycleState, pod: Pod): undefined {
    state.write(preFilterStateKey, new Fixed(podResource(pod)));
  }

  filter(state: CycleState, pod: Pod, nodeInfo: NodeInfo): PluginStatus | undefined {
    const requests = state.read<Fixed<Resource>>(preFilterStateKey)?.value ?? podResource(pod);
    const insufficient = fitsRequest(requests, nodeInfo, this.#args);
    if (insufficient.length === 0) return undefined;
    const unresolvable = insufficient.some((resource) => resource.unresolvable);
    return newStatus(
      unresolvable ? "UnschedulableAndUnresolvable" : "Unschedulable",
      ...insufficient.map(({ reason }) => reason),
    );
  }
}

/**
 * Returns all insufficient resources: pods, cpu, memory, ephemeral storage, then the others. Skips
 * resources that the pod doesn't request.
 */
export function fitsRequest(
  requests: Resource,
  { allocatable, requested, pods }: NodeInfo,
  args: FitArgs = {},
): readonly InsufficientResource[] {
  const missing: InsufficientResource[] = [];
  // Stage 5: every pod takes one place, even if it requests nothing.
  if (pods.length + 1 > allocatable.allowedPodNumber) {
    missing.push({
      resourceName: "pods",
      reason: "Too many pods",
      requested: 1,
      used: pods.length,
      capacity: allocatable.allowedPodNumber,
      unresolvable: false,
    });
  }
  check(missing, "cpu", requests.milliCPU, requested.milliCPU, allocatable.milliCPU);
  check(missing, "memory", requests.memory, requested.memory, allocatable.memory);
  // Stage 6: ephemeral storage follows the same rule as CPU and memory.
  check(
    missing,
    "ephemeral-storage",
    requests.ephemeralStorage,
    requested.ephemeralStorage,
    allocatable.ephemeralStorage,
  );
  // Stage 6: most pods request no scalar resources.
  if (requests.scalarResources.size === 0) return missing;
  // Stage 6: a node has 0 of a scalar resource that it does not list.
  for (const [name, request] of requests.scalarResources) {
    if (isExtendedResourceName(name) && isIgnored(name, args)) continue;
    check(
      missing,
      name,
      request,
      requested.scalarResources.get(name) ?? 0,
      allocatable.scalarResources.get(name) ?? 0,
    );
  }
  return missing;
}

function check(
  missing: InsufficientResource[],
  resourceName: string,
  request: number,
  used: number,
  capacity: number,
): void {
  if (request === 0 || request <= capacity - used) return;
  const shortage = describeShortage(resourceName, request, used, capacity);
  missing.push({ ...shortage, unresolvable: request > capacity });
}
