import { clusterEndpoints, localEndpoints, usableEndpoints } from "./endpoints";
import type { Rule } from "./netfilter";
import type { EndpointInfo, NodeInfo, ServicePortInfo } from "./service_info";

/** The rules of the traffic policies (pkg/proxy/iptables/proxier.go, the chains KUBE-SVC, KUBE-SVL and KUBE-EXT). */

/** Returns the rules for packets sent to the cluster IP. */
export function internalRules(
  port: ServicePortInfo,
  endpoints: readonly EndpointInfo[],
  node: NodeInfo,
): Rule[] {
  const to = port.internalPolicyLocal
    ? localEndpoints(endpoints)
    : clusterEndpoints(endpoints, node);
  if (to.length === 0) return [refusal(endpoints)];
  if (node.masqueradeAll) return [{ verdict: "forward", to, masquerade: true }];
  // Without the pod ranges, pods cannot be told apart from other clients.
  if (node.podCIDRs.length === 0) return [{ verdict: "forward", to }];
  return [
    { from: node.podCIDRs, verdict: "forward", to },
    { verdict: "forward", to, masquerade: true },
  ];
}

/** Returns the rules for packets sent to a node port, an external IP or a load balancer IP. */
export function externalRules(
  port: ServicePortInfo,
  endpoints: readonly EndpointInfo[],
  node: NodeInfo,
): Rule[] {
  const everywhere = clusterEndpoints(endpoints, node);
  if (everywhere.length === 0) return [refusal(endpoints)];
  if (!port.externalPolicyLocal) return [{ verdict: "forward", to: everywhere, masquerade: true }];
  const here = localEndpoints(endpoints);
  return [
    // Treat traffic from inside the cluster as if a load balancer had sent it to a node with an
    // endpoint.
    { from: node.podCIDRs, verdict: "forward", to: everywhere },
    { from: node.addresses, verdict: "forward", to: everywhere, masquerade: true },
    here.length > 0 ? { verdict: "forward", to: here } : refusal(endpoints),
  ];
}

/**
 * Returns the rule for a packet with no endpoint: reject if no node has a usable endpoint, and drop
 * otherwise.
 */
function refusal(endpoints: readonly EndpointInfo[]): Rule {
  return { verdict: usableEndpoints(endpoints).length === 0 ? "reject" : "drop" };
}
