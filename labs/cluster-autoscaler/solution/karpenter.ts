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
  return [...types]
    .sort((a, b) => a.price - b.price)
    .find(({ template }) => estimate(snapshot, pods, template, 1).pods.length === pods.length);
}

/** Decides whether to delete, replace or keep a node that costs `price`. */
export function consolidate(
  snapshot: Snapshot,
  name: string,
  price: number,
  types: readonly InstanceType[],
): Consolidation {
  const { pods } = snapshot.get(name);
  if (pods.some((pod) => pod.metadata?.annotations?.[doNotDisrupt] === "true"))
    return { action: "keep" };
  const trial = snapshot.fork();
  trial.removeNode(name);
  const leftOver: Pod[] = [];
  for (const pod of pods) if (!isDaemonSetPod(pod) && !trial.schedule(pod)) leftOver.push(pod);
  if (leftOver.length === 0) return { action: "delete" };
  const type = cheapestType(trial, leftOver, types);
  return type && type.price < price ? { action: "replace", type: type.name } : { action: "keep" };
}
