import {
  canonicalIP,
  isIPv6,
  parseCIDR,
  subnetContains,
  type Node,
  type NodeNetwork,
} from "@reconcile/api";

interface Route {
  readonly dst: string;
  readonly gw: string;
}

export function syncRoutes(
  network: NodeNetwork,
  clusterCIDR: readonly string[],
  self: string,
  nodes: readonly Node[],
): void {
  const wanted = nodes.filter(({ metadata }) => metadata?.name !== self).flatMap(routesTo);
  const stale = network
    .routes()
    .filter(({ dst, gw }) => gw && clusterCIDR.some((cidr) => isWithin(dst, cidr)))
    .filter(({ dst, gw }) => !wanted.some((route) => route.dst === dst && route.gw === gw));
  for (const { dst } of stale) network.deleteRoute(dst);
  for (const { dst, gw } of wanted)
    if (!network.routes().some((route) => route.dst === dst)) network.addRoute(dst, gw);
}

function routesTo({ spec, status }: Node): Route[] {
  return (spec?.podCIDRs ?? []).flatMap((cidr) => {
    const { first, prefixLength } = parseCIDR(cidr);
    const gateway = status?.addresses?.find(
      ({ type, address }) => type === "InternalIP" && isIPv6(address) === isIPv6(first),
    );
    return gateway ? [{ dst: `${first}/${prefixLength}`, gw: canonicalIP(gateway.address) }] : [];
  });
}

function isWithin(inner: string, outer: string): boolean {
  const { first, last } = parseCIDR(inner);
  return subnetContains(outer, first) && subnetContains(outer, last);
}
