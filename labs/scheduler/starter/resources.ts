import {
  parseQuantity,
  podRequests,
  type Pod,
  type Quantity,
  type Resource,
  type ResourceList,
} from "@reconcile/api";

const noScalars: ReadonlyMap<string, number> = new Map();

/**
 * For scoring, a container without a request counts as requesting these amounts
 * (util/pod_resources.go).
 */
export const defaultMilliCPURequest = 100;
export const defaultMemoryRequest = 200 * 1024 * 1024;

const nonMissingContainerRequests: ResourceList = {
  cpu: `${defaultMilliCPURequest}m`,
  memory: `${defaultMemoryRequest}`,
};

/** A node's resource totals: a mutable {@link Resource}. */
export class ResourceTotals implements Resource {
  milliCPU = 0;
  memory = 0;
  ephemeralStorage = 0;
  allowedPodNumber = 0;
  readonly #scalars = new Map<string, number>();

  get scalarResources(): ReadonlyMap<string, number> {
    return this.#scalars;
  }

  /** Adds the requests of a pod. With -1 as `sign`, subtracts them. */
  add(resource: Resource, sign: 1 | -1 = 1): void {
    this.milliCPU += sign * resource.milliCPU;
    this.memory += sign * resource.memory;
    this.ephemeralStorage += sign * resource.ephemeralStorage;
    for (const [name, amount] of resource.scalarResources)
      this.#scalars.set(name, (this.#scalars.get(name) ?? 0) + sign * amount);
  }

  clone(): ResourceTotals {
    const copy = new ResourceTotals();
    copy.add(this);
    copy.allowedPodNumber = this.allowedPodNumber;
    return copy;
  }
}

/**
 * Converts quantities to base units, rounding up: millicores for CPU, and whole units for
 * everything else.
 */
export function resourceOf(list: ResourceList | undefined): Resource {
  return resourceOfQuantities(
    Object.entries(list ?? {}).map(([name, text]) => [name, parseQuantity(text)]),
  );
}

function resourceOfQuantities(quantities: Iterable<readonly [string, Quantity]>): Resource {
  let scalars: Map<string, number> | undefined;
  const resource = {
    milliCPU: 0,
    memory: 0,
    ephemeralStorage: 0,
    allowedPodNumber: 0,
    scalarResources: noScalars,
  };
  for (const [name, quantity] of quantities) {
    switch (name) {
      case "cpu":
        resource.milliCPU = quantity.milliValue();
        break;
      case "memory":
        resource.memory = quantity.value();
        break;
      case "ephemeral-storage":
        resource.ephemeralStorage = quantity.value();
        break;
      case "pods":
        resource.allowedPodNumber = quantity.value();
        break;
      default:
        if (isScalarResourceName(name))
          resource.scalarResources = (scalars ??= new Map()).set(name, quantity.value());
    }
  }
  return resource;
}

/**
 * Returns the pod's total requests. This is the sum of its containers or the peak during
 * initialization (an init container plus the sidecars started before it), whichever is larger, plus
 * overhead.
 */
export function podResource(pod: Pod): Resource {
  return resourceOfQuantities(Object.entries(podRequests(pod)));
}

/** Like podResource, but uses default values for containers without a CPU or memory request. */
export function nonZeroPodResource(pod: Pod): { milliCPU: number; memory: number } {
  const { milliCPU, memory } = resourceOfQuantities(
    Object.entries(podRequests(pod, { nonMissingContainerRequests })),
  );
  return { milliCPU, memory };
}

/** The amount of one resource. */
export function amountOf(resource: Resource, name: string): number {
  switch (name) {
    case "cpu":
      return resource.milliCPU;
    case "memory":
      return resource.memory;
    case "ephemeral-storage":
      return resource.ephemeralStorage;
    case "pods":
      return resource.allowedPodNumber;
    default:
      return resource.scalarResources.get(name) ?? 0;
  }
}

/** Describes a resource that a node lacks, with a reason such as "Insufficient cpu". */
export function describeShortage(
  resourceName: string,
  requested: number,
  used: number,
  capacity: number,
): { resourceName: string; reason: string; requested: number; used: number; capacity: number } {
  return { resourceName, reason: `Insufficient ${resourceName}`, requested, used, capacity };
}

/** The extended resources that the filter ignores, because a scheduler extender checks them. No stage needs this. */
export interface FitArgs {
  readonly ignoredResources?: readonly string[];
  /** A resource's group is the part of its name before the slash. */
  readonly ignoredResourceGroups?: readonly string[];
}

export function isIgnored(name: string, args: FitArgs): boolean {
  const { ignoredResources = [], ignoredResourceGroups = [] } = args;
  const group = name.slice(0, name.indexOf("/"));
  return ignoredResources.includes(name) || ignoredResourceGroups.includes(group);
}

/**
 * Whether this is an extended resource, such as `vendor.com/device`: outside the Kubernetes
 * domains, and without a quota prefix (v1helper.IsExtendedResourceName).
 */
export function isExtendedResourceName(name: string): boolean {
  return !isNativeResource(name) && !name.startsWith("requests.");
}

/**
 * Whether this is a scalar resource: an extended resource, huge pages or attachable volumes
 * (util.IsScalarResourceName).
 */
export function isScalarResourceName(name: string): boolean {
  return (
    isExtendedResourceName(name) ||
    name.startsWith("hugepages-") ||
    name.startsWith("attachable-volumes-") ||
    isPrefixedNativeResource(name)
  );
}

function isNativeResource(name: string): boolean {
  return !name.includes("/") || isPrefixedNativeResource(name);
}

function isPrefixedNativeResource(name: string): boolean {
  return name.includes("kubernetes.io/");
}
