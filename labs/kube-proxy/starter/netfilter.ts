import { subnetContains, type Protocol } from "@reconcile/api";
import { endpointKey, type EndpointInfo, type ServicePortInfo } from "./service_info";

/**
 * A model of netfilter, the part of the kernel that rewrites packets. kube-proxy never handles
 * packets itself: it writes rules, and the kernel applies them. Given.
 */

export interface Packet {
  readonly protocol: Protocol;
  readonly source: string;
  readonly sourcePort: number;
  readonly destination: string;
  readonly port: number;
}

/** A rule for the first packet of a connection. The first matching rule wins. */
export interface Rule {
  /** Matches source addresses in any of these ranges. If omitted, matches any source. */
  readonly from?: readonly string[];
  /** Matches source addresses in none of these ranges. */
  readonly notFrom?: readonly string[];
  /**
   * - `forward`: send the packet to one of the endpoints in `to`
   * - `reject`: refuse the connection, so the client gets an error immediately
   * - `drop`: discard the packet silently, so the client times out
   * - `accept`: deliver the packet to the node itself
   */
  readonly verdict: "forward" | "reject" | "drop" | "accept";
  readonly to?: readonly EndpointInfo[];
  /**
   * Replaces the source address with the node's, so that the reply comes back through this node.
   */
  readonly masquerade?: boolean;
}

/** The rules for one address, and the Service port that the address belongs to. */
export interface Chain {
  readonly port: ServicePortInfo;
  readonly rules: readonly Rule[];
}

/**
 * A connection that the kernel tracks. All its packets go where the first one went, even if the
 * rules change.
 */
export interface Flow {
  readonly packet: Packet;
  /** The original destination, such as `UDP 10.96.0.10:53`. */
  readonly address: string;
  readonly verdict: Rule["verdict"] | "none";
  /** The index of the matching rule in the chain, or -1 if none matched. */
  readonly rule: number;
  readonly endpoint?: EndpointInfo;
  readonly masquerade: boolean;
}

/** The interface through which kube-proxy programs the kernel. */
export interface RuleTable {
  /** Replaces the rules for an address. */
  set(address: string, chain: Chain): void;
  delete(address: string): void;
  flows(): readonly Flow[];
  /** Deletes a flow, so that its next packet is matched against the rules again. */
  deleteFlow(flow: Flow): void;
}

/** Builds a key such as `TCP 10.96.0.25:80`. */
export function addressKey(protocol: Protocol, ip: string, port: number): string {
  return `${protocol} ${endpointKey({ ip, port })}`;
}

/**
 * Whether an IP address is in any of these ranges. A range without a prefix length, such as
 * `192.168.0.1`, is a single address.
 */
export function isIn(ip: string, ranges: readonly string[]): boolean {
  return ranges.some((range) => (range.includes("/") ? subnetContains(range, ip) : range === ip));
}

/** Returns the index of the first rule that matches a packet, or -1 if none does. */
export function ruleFor(rules: readonly Rule[], { source }: Pick<Packet, "source">): number {
  return rules.findIndex(
    ({ from, notFrom }) =>
      (from === undefined || isIn(source, from)) &&
      (notFrom === undefined || !isIn(source, notFrom)),
  );
}

/**
 * A pod can reach itself through its Service (hairpin traffic). Such packets are always
 * masqueraded, or the pod would reply directly to itself.
 */
export function isMasqueraded(rule: Rule, { source }: Packet, endpoint: EndpointInfo): boolean {
  return rule.masquerade === true || endpoint.ip === source;
}

/** Picks an endpoint for a new connection. Your Balancer implements this. */
export interface Chooser {
  choose(port: ServicePortInfo, client: string, endpoints: readonly EndpointInfo[]): EndpointInfo;
}

export class Netfilter implements RuleTable {
  readonly chains = new Map<string, Chain>();
  readonly #balancer: Chooser;
  readonly #flows = new Map<string, Flow>();

  constructor(balancer: Chooser) {
    this.#balancer = balancer;
  }

  set(address: string, chain: Chain): void {
    this.chains.set(address, chain);
  }

  delete(address: string): void {
    this.chains.delete(address);
  }

  flows(): readonly Flow[] {
    return [...this.#flows.values()];
  }

  deleteFlow({ packet }: Flow): void {
    this.#flows.delete(flowKey(packet));
  }

  /** Whether a packet belongs to a connection that is already tracked. */
  knows(packet: Packet): boolean {
    return this.#flows.has(flowKey(packet));
  }

  receive(packet: Packet): Flow {
    const known = this.#flows.get(flowKey(packet));
    if (known !== undefined) return known;
    const flow = this.#decide(packet);
    if (flow.verdict === "forward" || flow.verdict === "none")
      this.#flows.set(flowKey(packet), flow);
    return flow;
  }

  #decide(packet: Packet): Flow {
    const address = addressKey(packet.protocol, packet.destination, packet.port);
    const chain = this.chains.get(address);
    const at = chain === undefined ? -1 : ruleFor(chain.rules, packet);
    const rule = chain?.rules[at];
    const verdict = rule?.verdict ?? "none";
    const flow: Flow = { packet, address, rule: at, verdict, masquerade: false };
    if (chain === undefined || rule?.verdict !== "forward") return flow;
    const endpoint = this.#balancer.choose(chain.port, packet.source, rule.to ?? []);
    return { ...flow, endpoint, masquerade: isMasqueraded(rule, packet, endpoint) };
  }
}

function flowKey({ protocol, source, sourcePort, destination, port }: Packet): string {
  return [protocol, source, sourcePort, destination, port].join(" ");
}
