import type { EndpointInfo, NodeInfo } from "./service_info";

/** Stage 1. Returns the endpoints that may get new connections. */
export function usableEndpoints(endpoints: readonly EndpointInfo[]): readonly EndpointInfo[] {
  throw new Error("not written yet: usableEndpoints");
}

/** Stage 1. Returns the endpoints for traffic that must stay on this node. */
export function localEndpoints(endpoints: readonly EndpointInfo[]): readonly EndpointInfo[] {
  throw new Error("not written yet: localEndpoints");
}

/**
 * Given. Returns the endpoints for traffic that may go to any node. Topology hints narrow them to
 * the nearby ones, and node hints take precedence over zone hints.
 */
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

/**
 * Given. Returns the endpoints whose hints name this node or zone. Returns undefined if an endpoint
 * is not ready or has no hint, or if the hints would leave this node without an endpoint.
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
