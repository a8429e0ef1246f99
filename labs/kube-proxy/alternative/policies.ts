import { clusterEndpoints, localEndpoints } from "./endpoints";
import type { Rule } from "./netfilter";
import type { EndpointInfo, NodeInfo, ServicePortInfo } from "./service_info";

interface Route extends Pick<Rule, "from" | "notFrom" | "masquerade"> {
  readonly local: boolean;
}

export function internalRules(
  { internalPolicyLocal: local }: ServicePortInfo,
  endpoints: readonly EndpointInfo[],
  node: NodeInfo,
): Rule[] {
  const routes: Route[] = [{ local, masquerade: node.masqueradeAll }];
  if (node.podCIDRs.length > 0) routes.unshift({ local, notFrom: node.podCIDRs, masquerade: true });
  return compile(routes, endpoints, node);
}

export function externalRules(
  { externalPolicyLocal: local }: ServicePortInfo,
  endpoints: readonly EndpointInfo[],
  node: NodeInfo,
): Rule[] {
  const exceptions: Route[] = [
    { local: false, from: node.podCIDRs },
    { local: false, from: node.addresses, masquerade: true },
  ];
  return compile([...(local ? exceptions : []), { local, masquerade: !local }], endpoints, node);
}

function compile(routes: Route[], endpoints: readonly EndpointInfo[], node: NodeInfo): Rule[] {
  const anywhere = clusterEndpoints(endpoints, node);
  if (anywhere.length === 0) return [{ verdict: "reject" }];
  return routes.map(({ local, masquerade = false, ...senders }) => {
    const to = local ? localEndpoints(endpoints) : anywhere;
    return to.length === 0
      ? { ...senders, verdict: "drop" }
      : { ...senders, verdict: "forward", to, masquerade };
  });
}
