import { isIPv6, type Protocol } from "@reconcile/api";
import { addressKey, isIn, type Rule } from "./netfilter";
import { externalRules, internalRules } from "./policies";
import type { EndpointInfo, NodeInfo, ServicePortInfo } from "./service_info";

type Row = [protocol: Protocol, ips: readonly string[], port: number, rules: Rule[]];

export function rulesByAddress(
  port: ServicePortInfo,
  endpoints: readonly EndpointInfo[],
  node: NodeInfo,
): Map<string, Rule[]> {
  const { protocol, clusterIP, loadBalancerSourceRanges: allowed } = port;
  const external = externalRules(port, endpoints, node);
  const firewall: Rule[] = allowed.length > 0 ? [{ notFrom: allowed, verdict: "drop" }] : [];
  const own = node.addresses.filter(
    (ip) => isIPv6(ip) === isIPv6(clusterIP) && servesNodePorts(ip, node),
  );
  const rows: Row[] = [
    ["TCP", own, port.healthCheckNodePort, [{ verdict: "accept" }]],
    [protocol, own, port.nodePort, external],
    [protocol, port.externalIPs, port.port, external],
    [protocol, port.loadBalancerIPs, port.port, [...firewall, ...external]],
    [protocol, [clusterIP], port.port, internalRules(port, endpoints, node)],
  ];
  return new Map(
    rows.flatMap(([transport, ips, number, rules]) =>
      number === 0 ? [] : ips.map((ip) => [addressKey(transport, ip, number), rules] as const),
    ),
  );
}

function servesNodePorts(ip: string, { localhostNodePorts, nodePortAddresses }: NodeInfo): boolean {
  if (ip === "::1" || (ip.startsWith("127.") && !localhostNodePorts)) return false;
  return nodePortAddresses.length === 0 || isIn(ip, nodePortAddresses);
}
