import type { EndpointInfo, NodeInfo } from "./service_info";

/**
 * Selects the endpoints of a Service that get traffic (pkg/proxy/topology.go). The real kube-proxy
 * computes both sets at once, in CategorizeEndpoints.
 */

/**
 * Returns the ready endpoints. If there are none, returns the terminating endpoints that are still
 * serving.
 */
export function usableEndpoints(endpoints: readonly EndpointInfo[]): readonly EndpointInfo[] {
  const ready = endpoints.filter((endpoint) => endpoint.ready);
  if (ready.length > 0) return ready;
  return endpoints.filter(({ serving, terminating }) => serving && terminating);
}

/** Returns the endpoints for traffic that may go to any node. */
export function clusterEndpoints(
  endpoints: readonly EndpointInfo[],
  node: NodeInfo,
): readonly EndpointInfo[] {
  const usable = usableEndpoints(endpoints);
  return (
    hintedTo(node.name, usable, ({ nodeHints }) => nodeHints) ??
    hintedTo(node.zone, usable, ({ zoneHints }) => zoneHints) ??
    usable
  );
}

/** Returns the endpoints for traffic that must stay on this node. */
export function localEndpoints(endpoints: readonly EndpointInfo[]): readonly EndpointInfo[] {
  return usableEndpoints(endpoints.filter(({ isLocal }) => isLocal));
}

/**
 * Returns the endpoints whose hints name this node or zone, or undefined if the hints must be
 * ignored.
 */
function hintedTo(
  place: string,
  endpoints: readonly EndpointInfo[],
  hintsOf: (endpoint: EndpointInfo) => readonly string[],
): readonly EndpointInfo[] | undefined {
  if (endpoints.some((endpoint) => !endpoint.ready || hintsOf(endpoint).length === 0))
    return undefined;
  const hinted = endpoints.filter((endpoint) => hintsOf(endpoint).includes(place));
  return hinted.length > 0 ? hinted : undefined;
}
