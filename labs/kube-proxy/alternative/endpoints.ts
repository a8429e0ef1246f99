import type { EndpointInfo, NodeInfo } from "./service_info";

type Endpoints = readonly EndpointInfo[];

export function usableEndpoints(endpoints: Endpoints): Endpoints {
  const anyReady = endpoints.some(({ ready }) => ready);
  return endpoints.filter((each) => (anyReady ? each.ready : each.serving && each.terminating));
}

export function clusterEndpoints(endpoints: Endpoints, node: NodeInfo): Endpoints {
  const usable = usableEndpoints(endpoints);
  for (const [hints, here] of [
    ["nodeHints", node.name],
    ["zoneHints", node.zone],
  ] as const) {
    if (usable.some((each) => !each.ready || each[hints].length === 0)) continue;
    const near = usable.filter((each) => each[hints].includes(here));
    if (near.length > 0) return near;
  }
  return usable;
}

export function localEndpoints(endpoints: Endpoints): Endpoints {
  return usableEndpoints(endpoints.filter(({ isLocal }) => isLocal));
}
