import { isIPv6 } from "@reconcile/api";
import { addressKey, isIn, type Rule } from "./netfilter";
import { externalRules, internalRules } from "./policies";
import type { EndpointInfo, NodeInfo, ServicePortInfo } from "./service_info";

const loopback = ["127.0.0.0/8", "::1"];

/**
 * Stage 4. Returns the rules for every address at which this node serves a Service port. Build the
 * keys with `addressKey`.
 */
export function rulesByAddress(
  port: ServicePortInfo,
  endpoints: readonly EndpointInfo[],
  node: NodeInfo,
): Map<string, Rule[]> {
  throw new Error("not written yet: rulesByAddress");
}

/** Given. Whether the settings of kube-proxy allow node ports on this node address. */
export function servesNodePorts(ip: string, node: NodeInfo): boolean {
  if (isIn(ip, loopback) && (isIPv6(ip) || !node.localhostNodePorts)) return false;
  const ranges = node.nodePortAddresses;
  return ranges.length === 0 || isIn(ip, ranges);
}

/**
 * Given. Prepends a rule that drops packets from outside `loadBalancerSourceRanges`. The last
 * argument is the node's addresses in the Service's IP family.
 */
function guarded(rules: Rule[], port: ServicePortInfo, [nodeIP = ""]: readonly string[]): Rule[] {
  const ranges = port.loadBalancerSourceRanges;
  if (ranges.length === 0 || rules.some(({ verdict }) => verdict === "reject")) return rules;
  // If the node itself holds a load balancer IP, its packets to that IP also have it as their
  // source.
  const nodeMay = isIn(nodeIP, ranges);
  const allowed = nodeMay ? [...ranges, ...port.loadBalancerIPs] : ranges;
  return [{ notFrom: allowed, verdict: "drop" }, ...rules];
}
