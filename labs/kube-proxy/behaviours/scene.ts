import type { Simulation } from "@/lib/sim";
import { frozen } from "@/labs/world/testing/given";
import { Network, type Ending, type Host } from "../network";
import {
  Netfilter,
  isMasqueraded,
  type Chooser,
  type Flow,
  type Packet,
  type Rule,
} from "../starter/netfilter";
import type { EndpointInfo, NodeInfo, ServicePortInfo } from "../starter/service_info";
import type { Context } from "./student";

/** The node on which the student's kube-proxy runs. */
export const node: NodeInfo = frozen({
  name: "node-1",
  zone: "zone-a",
  addresses: ["192.168.0.1", "127.0.0.1"],
  podCIDRs: ["10.244.0.0/16"],
  masqueradeAll: false,
  nodePortAddresses: [],
  localhostNodePorts: true,
});

export const client: Host = { name: "client", ip: "203.0.113.7" };
/** A pod on node-1 that is no endpoint. */
export const caller: Host = { name: "shop", ip: "10.244.1.99", node: "node-1" };

/** `ending`: its pod is being deleted and still serves. `ended`: it no longer does. */
export type Condition = "ready" | "not ready" | "ending" | "ended";

/** A pod behind the Service. */
export interface Backend {
  readonly name: string;
  readonly host: Host;
  readonly endpoint: EndpointInfo;
}

/** `web-2` on `node-3` has the address 10.244.3.2. */
export function backend(
  name: string,
  on: string,
  condition: Condition = "ready",
  hints: Partial<EndpointInfo> = {},
): Backend {
  const ip = `10.244.${on.split("-")[1]}.${name.split("-")[1]}`;
  const endpoint: EndpointInfo = frozen({
    ip,
    port: 8080,
    ready: condition === "ready",
    serving: condition === "ready" || condition === "ending",
    terminating: condition === "ending" || condition === "ended",
    isLocal: on === node.name,
    nodeHints: [],
    zoneHints: [],
    ...hints,
  });
  return { name, host: { name, ip, node: on, condition }, endpoint };
}

/** A Service's port as kube-proxy sees it. */
export function servicePort(fields: Partial<ServicePortInfo> = {}): ServicePortInfo {
  return frozen({
    name: "default/web:http",
    protocol: "TCP",
    clusterIP: "10.96.0.25",
    port: 80,
    nodePort: 0,
    externalIPs: [],
    loadBalancerIPs: [],
    loadBalancerSourceRanges: [],
    healthCheckNodePort: 0,
    internalPolicyLocal: false,
    externalPolicyLocal: false,
    affinityTimeout: 0,
    ...fields,
  });
}

interface SceneOptions {
  readonly on?: NodeInfo;
  /** What chooses endpoints; chance unless given. */
  readonly balancer?: (sim: Simulation) => Chooser;
}

const anyOf = ({ random }: Simulation): Chooser => ({
  choose: (_port, _client, endpoints) => random.pick(endpoints),
});

/** A node with the student's rules, a client outside, and pods. */
export class Scene {
  readonly sim: Simulation;
  readonly kernel: Netfilter;
  readonly backends: readonly Backend[];
  readonly endpoints: readonly EndpointInfo[];
  readonly #network: Network;

  constructor(
    t: Context,
    backends: readonly Backend[],
    { on = node, balancer }: SceneOptions = {},
  ) {
    this.sim = t.sim();
    this.backends = backends;
    this.endpoints = backends.map(({ endpoint }) => endpoint);
    this.kernel = new Netfilter(balancer?.(this.sim) ?? anyOf(this.sim));
    const hosts = [client, caller, ...backends.map(({ host }) => host)];
    this.#network = new Network(this.sim, on, this.kernel, hosts);
  }

  names(endpoints: readonly EndpointInfo[]): string[] {
    return endpoints.map(({ ip }) => this.nameOf(ip)).sort();
  }

  nameOf(ip: string): string {
    return this.backends.find(({ endpoint }) => endpoint.ip === ip)?.name ?? ip;
  }

  /** Gives an address its rules, as kube-proxy would. */
  rules(address: string, rules: readonly Rule[], port = servicePort()): void {
    this.kernel.set(address, { port, rules });
  }

  /** Sends a packet, so that the trace shows which endpoints were chosen. */
  show(endpoints: readonly EndpointInfo[]): void {
    this.rules("TCP 10.96.0.25:80", [{ verdict: "forward", to: endpoints }]);
    if (endpoints.length > 0) this.connect("shop", "10.96.0.25");
  }

  /** A pod is in another condition from now on, or `gone`. What kube-proxy hears of it is another matter. */
  become(name: string, condition: Condition | "gone"): void {
    this.#network.become(name, condition);
  }

  /** With a `sourcePort` that was used before, it is a further packet of that connection. */
  connect(
    from: string,
    to: string,
    port = 80,
    packet?: Partial<Packet>,
  ): { flow: Flow; ending: Ending } {
    return this.#network.send(from, to, port, packet);
  }

  /** All that may become of such a packet: `to web-1, web-2`, `to web-1, masqueraded`, `reject`, `drop`, `accept`, `none`. */
  fate(from: string, to: string, port = 80, packet?: Partial<Packet>): string {
    const { flow } = this.connect(from, to, port, packet);
    if (flow.verdict !== "forward") return flow.verdict;
    const rule = this.kernel.chains.get(flow.address)!.rules[flow.rule]!;
    const endpoints = rule.to ?? [];
    const masquerade = endpoints.some((endpoint) => isMasqueraded(rule, flow.packet, endpoint));
    return `to ${this.names(endpoints).join(", ")}${masquerade ? ", masqueraded" : ""}`;
  }
}
