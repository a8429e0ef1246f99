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

/** Given. Returns a node's pod ranges, each with the node's address of the same IP family. */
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
