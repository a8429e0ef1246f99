/** `nft`, which prints the rules that a node's agent has compiled from the NetworkPolicies. */
import { compareIPs, isIPv6 } from "@reconcile/api";
import type { Isolation, PortRange, Rule } from "@/labs/network-policy/solution/firewall";
import { directions, type IPBlock } from "@/labs/network-policy/solution/objects";
import type { FirewallStatus } from "@/cluster/kubernetes/network/firewalls";
import { printLines, type MachineCommand } from "./machine-command";

const table = "table inet network-policy";

const setOf = (cidrs: readonly string[]) =>
  `{ ${[...new Set(cidrs)].map((cidr) => cidr.replace(/\/32$/, "")).join(", ")} }`;

const localMatch = ({ direction, address }: Isolation) =>
  `ip ${direction === "Ingress" ? "daddr" : "saddr"} ${address}`;

function portMatch({ protocol, first, last }: PortRange): string {
  return `${protocol.toLowerCase()} dport ${first === last ? first : `${first}-${last}`}`;
}

/** A block with exceptions needs a line of its own, because they don't apply to the other blocks. */
function peerMatches(field: string, peers: readonly IPBlock[]): string[] {
  const blocks = peers.filter(({ cidr }) => !isIPv6(cidr));
  const plain = blocks.filter(({ except }) => !except?.length).map(({ cidr }) => cidr);
  const excepting = blocks.flatMap(({ cidr, except }) =>
    except?.length ? [`${field} ${cidr} ${field} != ${setOf(except)}`] : [],
  );
  return plain.length > 0 ? [`${field} ${setOf(plain)}`, ...excepting] : excepting;
}

function linesOf(rule: Rule): string[] {
  const ports = rule.ports ? ` ${portMatch(rule.ports)}` : "";
  const peers = peerMatches(rule.direction === "Ingress" ? "ip saddr" : "ip daddr", rule.peers);
  if (peers.length === 0) return [`# a rule of ${rule.policy} matches no address`];
  return peers.map((one) => `${localMatch(rule)} ${one}${ports} accept comment "${rule.policy}"`);
}

function formatRuleset({ isolated, rules }: FirewallStatus): string[] {
  const chains = directions.flatMap((direction) => {
    const inDirection = <T extends Isolation>(entries: readonly T[]) =>
      entries
        .filter((entry) => entry.direction === direction)
        .sort((a, b) => compareIPs(a.address, b.address));
    const lines = [
      "type filter hook forward priority filter; policy accept;",
      "ct state established,related accept",
      ...inDirection(rules).flatMap(linesOf),
      ...inDirection(isolated).map((entry) => `${localMatch(entry)} drop`),
    ];
    return [`  chain ${direction.toLowerCase()} {`, ...lines.map((line) => `    ${line}`), "  }"];
  });
  return [`${table} {`, ...chains, "}"];
}

export const nft: MachineCommand = (call, { live, machine, sh }) => {
  const words = call.args.join(" ");
  if (!["list ruleset", "list tables", `list ${table}`].includes(words))
    throw new sh.NotSimulated(`nft ${words} (use nft list ruleset)`);
  if (!live.cluster.machines.has(machine)) return;
  if (words === "list tables") return printLines(call, [table]);
  const status = live.network.firewalls.sync(machine);
  printLines(call, formatRuleset(status));
  if (status.error) call.stderr(`The agent's last sync failed: ${status.error}\n`);
};
