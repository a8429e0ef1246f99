import type { Node, Pod } from "@reconcile/api";
import { estimate } from "./estimator";
import { isDaemonSetPod } from "./pods";
import type { Snapshot } from "./snapshot";

export interface InstanceType {
  readonly name: string;
  readonly price: number;
  readonly template: Node;
}

/** The action to take for a node. `type` is the name of an instance type. */
export type Consolidation =
  { readonly action: "keep" | "delete" } | { readonly action: "replace"; readonly type: string };

const doNotDisrupt = "karpenter.sh/do-not-disrupt";

/** The cheapest type that can hold all the pods on a single new node. */
export function cheapestType(
  snapshot: Snapshot,
  pods: readonly Pod[],
  types: readonly InstanceType[],
): InstanceType | undefined {
  throw new Error("not written yet: cheapestType");
}

/** Decides whether to delete, replace or keep a node that costs `price`. */
export function consolidate(
  snapshot: Snapshot,
  name: string,
  price: number,
  types: readonly InstanceType[],
): Consolidation {
  throw new Error("not written yet: consolidate");
}
