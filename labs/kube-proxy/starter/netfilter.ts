import { subnetContains, type Protocol } from "@reconcile/api";
import { endpointKey, type EndpointInfo, type ServicePortInfo } from "./service_info";

/**
 * The part of a node's kernel that changes packets on their way. kube-proxy touches no packet: it writes the rules, and the kernel follows
 * them. Given.
 */

export interface Packet {
  readonly protocol: Protocol;
  readonly source: string;
  readonly sourcePort: number;
  readonly destination: string;
  readonly port: number;
}

/** What happens to the first packet of a connection. The first rule that fits the packet decides. */
export interface Rule {
  /** The sender is in one of these ranges. Absent: any sender. */
  readonly from?: readonly string[];
  /** The sender is in none of these ranges. */
  readonly notFrom?: readonly string[];
  /**
   * - `forward`: to one of the endpoints in `to`
   * - `reject`: the sender is told at once that nothing is there
   * - `drop`: the packet disappears, and the sender waits
   * - `accept`: it is for the node itself
   */
  readonly verdict: "forward" | "reject" | "drop" | "accept";
  readonly to?: readonly EndpointInfo[];
  /** The endpoint sees the node's address as the sender, and so answers through this node. */
  readonly masquerade?: boolean;
}

/** The rules for one address, and whose address it is. */
export interface Chain {
  readonly port: ServicePortInfo;
  readonly rules: readonly Rule[];
}

/** A connection that the kernel remembers. All its packets go where the first one went, whatever the rules say by then. */
export interface Flow {
  readonly packet: Packet;
  /** Where the first packet was sent to: `UDP 10.96.0.10:53` */
  readonly address: string;
  readonly verdict: Rule["verdict"] | "none";
  /** Its place in the chain; -1 if no rule was found. */
  readonly rule: number;
  readonly endpoint?: EndpointInfo;
  readonly masquerade: boolean;
}

/** What kube-proxy can do with the kernel. */
export interface RuleTable {
  /** Writes the rules for an address, in place of those that were there. */
  set(address: string, chain: Chain): void;
  delete(address: string): void;
  flows(): readonly Flow[];
  /** The next packet of this connection is treated as a first one. */
  deleteFlow(flow: Flow): void;
}

/** `TCP 10.96.0.25:80` */
export function addressKey(protocol: Protocol, ip: string, port: number): string {
  return `${protocol} ${endpointKey({ ip, port })}`;
}

/** Whether an address is in one of these ranges. A range without a length, such as `192.168.0.1`, is one address. */
export function isIn(ip: string, ranges: readonly string[]): boolean {
  return ranges.some((range) => (range.includes("/") ? subnetContains(range, ip) : range === ip));
}

/** The place of the rule that decides about a packet; -1 if none fits. */
export function ruleFor(rules: readonly Rule[], { source }: Pick<Packet, "source">): number {
  return rules.findIndex(
    ({ from, notFrom }) =>
      (from === undefined || isIn(source, from)) &&
      (notFrom === undefined || !isIn(source, notFrom)),
  );
}

/**
 * A pod may reach itself through its Service. Such a packet is always masqueraded: a pod that got one from its own address would answer itself.
 */
export function isMasqueraded(rule: Rule, { source }: Packet, endpoint: EndpointInfo): boolean {
  return rule.masquerade === true || endpoint.ip === source;
}

/** What chooses one of several endpoints: your Balancer. */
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

  /** Whether a packet belongs to a connection that has begun before. */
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
