import type { EndpointInfo, NodeInfo } from "./service_info";

/**
 * Stage 1. Returns the ready endpoints. If there are none, returns the terminating endpoints that
 * are still serving.
 */
export function usableEndpoints(endpoints: readonly EndpointInfo[]): readonly EndpointInfo[] {
  throw new Error("not written yet: usableEndpoints");
}

/** Stage 1. Returns the endpoints for traffic that may go to any node. */
export function clusterEndpoints(
  endpoints: readonly EndpointInfo[],
  node: NodeInfo,
): readonly EndpointInfo[] {
  throw new Error("not written yet: clusterEndpoints");
}

/** Stage 1. Returns the endpoints for traffic that must stay on this node. */
export function localEndpoints(endpoints: readonly EndpointInfo[]): readonly EndpointInfo[] {
  throw new Error("not written yet: localEndpoints");
}
