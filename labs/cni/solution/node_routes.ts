import { isIPv6, parseCIDR, subnetContains, type Node, type NodeNetwork } from "@reconcile/api";

/**
 * Makes the pods on all other nodes reachable, by routing each node's pod range through that node.
 * A cloud's route controller and kindnet do the same, and Flannel calls it host-gw. Correct routes
 * are not touched, so no packets are lost.
 */
export function syncRoutes(
  network: NodeNetwork,
  clusterCIDR: readonly string[],
  self: string,
  nodes: readonly Node[],
): void {
  const wanted = new Map(nodes.filter(({ metadata }) => metadata?.name !== self).flatMap(routesTo));
  for (const { dst, gw } of network.routes()) {
    const ours = clusterCIDR.some((range) => subnetContains(range, parseCIDR(dst).first));
    // A route without a gateway leads to this node's own bridge.
    if (!ours || gw === undefined) continue;
    if (wanted.get(dst) === gw) wanted.delete(dst);
    else network.deleteRoute(dst);
  }
  for (const [dst, gw] of wanted) network.addRoute(dst, gw);
}

/** Returns a node's pod ranges, each with the node's address of the same IP family. */
function routesTo({ spec = {}, status = {} }: Node): [string, string][] {
  const ranges = spec.podCIDRs ?? (spec.podCIDR === undefined ? [] : [spec.podCIDR]);
  const addresses = (status.addresses ?? [])
    .filter(({ type }) => type === "InternalIP")
    .map(({ address }) => address);
  return ranges.flatMap((range): [string, string][] => {
    const gw = addresses.find((address) => isIPv6(address) === isIPv6(range));
    return gw === undefined ? [] : [[range, gw]];
  });
}
