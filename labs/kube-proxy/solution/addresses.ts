import { isIPv6 } from "@reconcile/api";
import { addressKey, isIn, type Rule } from "./netfilter";
import { externalRules, internalRules } from "./policies";
import type { EndpointInfo, NodeInfo, ServicePortInfo } from "./service_info";

const loopback = ["127.0.0.0/8", "::1"];

/**
 * Returns the rules for every address at which this node serves a Service port
 * (pkg/proxy/iptables/proxier.go, syncProxyRules).
 */
export function rulesByAddress(
  port: ServicePortInfo,
  endpoints: readonly EndpointInfo[],
  node: NodeInfo,
): Map<string, Rule[]> {
  const external = externalRules(port, endpoints, node);
  const table = new Map<string, Rule[]>();
  const add = (ips: readonly string[], number: number, rules: Rule[], protocol = port.protocol) => {
    for (const ip of ips) table.set(addressKey(protocol, ip, number), rules);
  };
  const own = node.addresses.filter((ip) => isIPv6(ip) === isIPv6(port.clusterIP));
  const forNodePorts = own.filter((ip) => servesNodePorts(ip, node));
  if (port.nodePort !== 0) add(forNodePorts, port.nodePort, external);
  if (port.healthCheckNodePort !== 0)
    add(own, port.healthCheckNodePort, [{ verdict: "accept" }], "TCP");
  add(port.externalIPs, port.port, external);
  add(port.loadBalancerIPs, port.port, guarded(external, port, own));
  add([port.clusterIP], port.port, internalRules(port, endpoints, node));
  return table;
}

/** Whether node ports are served on this node address. */
export function servesNodePorts(ip: string, node: NodeInfo): boolean {
  if (isIn(ip, loopback) && (isIPv6(ip) || !node.localhostNodePorts)) return false;
  const ranges = node.nodePortAddresses;
  return ranges.length === 0 || isIn(ip, ranges);
}

/** Prepends a rule that drops packets from outside the Service's source ranges. */
function guarded(rules: Rule[], port: ServicePortInfo, [nodeIP = ""]: readonly string[]): Rule[] {
  const ranges = port.loadBalancerSourceRanges;
  if (ranges.length === 0 || rules.some(({ verdict }) => verdict === "reject")) return rules;
  // If the node itself holds a load balancer IP, its packets to that IP also have it as their
  // source.
  const nodeMay = isIn(nodeIP, ranges);
  const allowed = nodeMay ? [...ranges, ...port.loadBalancerIPs] : ranges;
  return [{ notFrom: allowed, verdict: "drop" }, ...rules];
}
