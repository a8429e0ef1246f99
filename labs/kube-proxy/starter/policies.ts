import { clusterEndpoints, localEndpoints, usableEndpoints } from "./endpoints";
import type { Rule } from "./netfilter";
import type { EndpointInfo, NodeInfo, ServicePortInfo } from "./service_info";

/** Stage 3. Returns the rules for packets sent to the cluster IP. */
export function internalRules(
  port: ServicePortInfo,
  endpoints: readonly EndpointInfo[],
  node: NodeInfo,
): Rule[] {
  throw new Error("not written yet: internalRules");
}

/**
 * Stage 3. Returns the rules for packets sent to a node port, an external IP or a load balancer IP.
 */
export function externalRules(
  port: ServicePortInfo,
  endpoints: readonly EndpointInfo[],
  node: NodeInfo,
): Rule[] {
  throw new Error("not written yet: externalRules");
}
