import { isIPv6, parseCIDR, subnetContains, type Node, type NodeNetwork } from "@reconcile/api";

/**
 * Stage 7. Makes the pods on all other nodes reachable from the node `self`. It is called again
 * whenever a node is added, removed or changed.
 */
export function syncRoutes(
  network: NodeNetwork,
  clusterCIDR: readonly string[],
  self: string,
  nodes: readonly Node[],
): void {
  throw new Error("not written yet: syncRoutes");
}
