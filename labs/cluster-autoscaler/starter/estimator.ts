import type { Node, Pod } from "@reconcile/api";
import { allocatableOf, requestsOf } from "./resources";
import type { Snapshot } from "./snapshot";

export interface Estimate {
  readonly nodeCount: number;
  /** The pods that would be scheduled on those nodes. */
  readonly pods: readonly Pod[];
}

/** How many new nodes like `template` the pods need, up to `maxNodes` (binpacking_estimator.go). */
export function estimate(
  snapshot: Snapshot,
  pods: readonly Pod[],
  template: Node,
  maxNodes: number,
): Estimate {
  throw new Error("not written yet: estimate");
}
