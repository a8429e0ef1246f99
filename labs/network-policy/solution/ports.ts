import type { Pod } from "@reconcile/api";
import { blockOf, contains, maxPort, type Rule } from "./firewall";
import { addressOf, portsOf, type NetworkPolicyPort } from "./objects";

/** Narrows a rule for all ports to these ports. `pods` are all pods of the cluster. */
export function withPorts(
  rule: Rule,
  ports: readonly NetworkPolicyPort[],
  pods: readonly Pod[],
): Rule[] {
  if (ports.length === 0) return [rule];
  return ports.flatMap(({ protocol = "TCP", port, endPort }) => {
    if (typeof port === "string") return withNamedPort(rule, port, protocol, pods);
    return [{ ...rule, ports: { protocol, first: port ?? 0, last: endPort ?? port ?? maxPort } }];
  });
}

/**
 * A named port can have a different number on each destination pod, so each of them gets its own
 * rule.
 */
function withNamedPort(rule: Rule, name: string, protocol: string, pods: readonly Pod[]): Rule[] {
  const isIngress = rule.direction === "Ingress";
  const destinations = isIngress ? [blockOf(rule.address)] : rule.peers;
  return pods
    .filter((pod) => contains(destinations, addressOf(pod)))
    .flatMap((pod) =>
      portsOf(pod)
        .filter((one) => one.name === name && one.protocol === protocol)
        .map(({ port }) => ({
          ...rule,
          peers: isIngress ? rule.peers : [blockOf(addressOf(pod))],
          ports: { protocol, first: port, last: port },
        })),
    );
}
