/**
 * Computes one score from a node's resources. The three lists are parallel. requested[i] is the
 * node's total request for a resource, including the new pod. allocatable[i] is the amount the node
 * has (skip the resource if it is 0). weights[i] is the resource's weight.
 */
export type ResourceScorer = (
  requested: readonly number[],
  allocatable: readonly number[],
  weights: readonly number[],
) => number;

/** Stage 11. The emptier the node, the better. */
export const leastAllocated: ResourceScorer = (requested, allocatable, weights) => {
  throw new Error("not written yet: leastAllocated");
};

/** Stage 11. The fuller the node, the better. */
export const mostAllocated: ResourceScorer = (requested, allocatable, weights) => {
  throw new Error("not written yet: mostAllocated");
};

/** Stage 11. The more evenly the node's resources are used, the better. */
export const balancedAllocation: ResourceScorer = (requested, allocatable) => {
  throw new Error("not written yet: balancedAllocation");
};
