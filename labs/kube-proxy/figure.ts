import { Simulation, type Json } from "@/lib/sim";
import { Network, type Ending, type Host } from "./network";
import { rulesByAddress } from "./solution/addresses";
import { Balancer } from "./solution/balancer";
import { Netfilter, type Flow } from "./starter/netfilter";
import type { EndpointInfo, NodeInfo, ServicePortInfo } from "./starter/service_info";

export const senders = ["pod", "node", "client"] as const;
export const addresses = ["cluster-ip", "node-port", "load-balancer"] as const;
export const policies = ["Cluster", "Local"] as const;
export const conditions = ["ready", "ending", "not ready"] as const;

/** What a reader of the lesson can choose. */
export interface Choice {
  readonly sender: (typeof senders)[number];
  readonly address: (typeof addresses)[number];
  /** Of the traffic policy that applies to the address. */
  readonly policy: (typeof policies)[number];
  /** Of web-1 on node-1, web-2 on node-2 and web-3 on node-2. */
  readonly pods: readonly (typeof conditions)[number][];
}

export interface Way {
  /** As a trace would show the processes. */
  readonly states: ReadonlyMap<string, Json>;
  readonly flow: Flow;
  readonly ending: Ending;
}

const node: NodeInfo = {
  name: "node-1",
  zone: "",
  addresses: ["192.168.0.1", "127.0.0.1"],
  podCIDRs: ["10.244.0.0/16"],
  masqueradeAll: false,
  nodePortAddresses: [],
  localhostNodePorts: true,
};
const destinations = {
  "cluster-ip": { ip: "10.96.0.25", port: 80 },
  "node-port": { ip: "192.168.0.1", port: 30080 },
  "load-balancer": { ip: "198.51.100.5", port: 80 },
} as const;
const names = { pod: "shop", node: node.name, client: "client" } as const;

/** Sends one packet through the lab's own kube-proxy. `attempt` makes chance differ. */
export function packetWay({ sender, address, policy, pods }: Choice, attempt: number): Way {
  const sim = new Simulation({ seed: attempt });
  const kernel = new Netfilter(new Balancer(sim.clock, sim.random));
  const web: Host[] = pods.map((condition, i) => {
    const on = i === 0 ? 1 : 2;
    return {
      name: `web-${i + 1}`,
      ip: `10.244.${on}.${i + 1}`,
      node: `node-${on}`,
      condition,
    };
  });
  const port: ServicePortInfo = {
    name: "default/web:http",
    protocol: "TCP",
    clusterIP: destinations["cluster-ip"].ip,
    port: 80,
    nodePort: destinations["node-port"].port,
    externalIPs: [],
    loadBalancerIPs: [destinations["load-balancer"].ip],
    loadBalancerSourceRanges: [],
    healthCheckNodePort: 0,
    internalPolicyLocal: policy === "Local",
    externalPolicyLocal: policy === "Local",
    affinityTimeout: 0,
  };
  for (const [key, rules] of rulesByAddress(port, web.map(endpointOf), node))
    kernel.set(key, { port, rules });
  const network = new Network(sim, node, kernel, [
    sender === "client"
      ? { name: names.client, ip: "203.0.113.7" }
      : { name: names.pod, ip: "10.244.1.9", node: node.name },
    ...web,
  ]);
  const to = destinations[address];
  const { flow, ending } = network.send(names[sender], to.ip, to.port);
  return { states: network.states(), flow, ending };
}

function endpointOf({ ip, node: on, condition }: Host): EndpointInfo {
  return {
    ip,
    port: 8080,
    ready: condition === "ready",
    serving: condition !== "not ready",
    terminating: condition === "ending",
    isLocal: on === node.name,
    nodeHints: [],
    zoneHints: [],
  };
}
