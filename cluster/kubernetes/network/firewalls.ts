import type { Namespace, Pod } from "@reconcile/api";
import type { syncNode } from "@/labs/network-policy/solution/agent";
import { allows, MemoryFirewall, type RuleSet } from "@/labs/network-policy/solution/firewall";
import { addressOf } from "@/labs/network-policy/solution/objects";
import type { Direction, NetworkPolicy } from "@/labs/network-policy/solution/objects";
import { endsOf, type Connection, type Peer } from "./policy";

export interface FirewallSources {
  readonly policies: () => readonly NetworkPolicy[];
  readonly pods: () => readonly Pod[];
  readonly namespaces: () => readonly Namespace[];
  /** The agent's code, which may be a student's. */
  readonly agent: () => typeof syncNode;
  /** Whether the node can't reach the API server. */
  readonly isCutOff: (node: string) => boolean;
}

/** A node's entries, and the error of its agent's last sync. */
export interface FirewallStatus extends RuleSet {
  readonly error?: string | undefined;
}

interface NodeFirewall {
  readonly firewall: MemoryFirewall;
  /** The code and the objects of the last sync. */
  readonly inputs: readonly object[];
  readonly status: FirewallStatus;
}

const empty: FirewallStatus = { isolated: [], rules: [] };

/**
 * The nodes' firewalls, which the `network-policy` lab's agent fills. An agent is no process: it
 * catches up with the stored objects when its rules are needed, so it sends no requests, and costs
 * nothing in between. On a node that is cut off, the rules stay as they were.
 */
export class Firewalls {
  readonly #sources: FirewallSources;
  readonly #nodes = new Map<string, NodeFirewall>();

  constructor(sources: FirewallSources) {
    this.#sources = sources;
  }

  /** Whether a connection may leave its source (`Egress`), or enter its destination (`Ingress`). */
  allows(direction: Direction, connection: Connection): boolean {
    const { from, to, protocol, port } = connection;
    const node = endsOf(direction, connection)[0].pod?.spec?.nodeName;
    if (!node) return true;
    const packet = { from: from.ip, to: to.ip, protocol, port };
    return allows(this.sync(node, [from, to]), direction, packet);
  }

  /**
   * Runs the node's agent if anything has changed, and returns the result.
   * @param ends pods that are known to run, even if their status doesn't say so yet
   */
  sync(node: string, ends: readonly Peer[] = []): FirewallStatus {
    const sources = this.#sources;
    const last = this.#nodes.get(node);
    const policies = sources.policies();
    if (!last && policies.length === 0) return empty;
    if (sources.isCutOff(node)) return last?.status ?? empty;
    const agent = sources.agent();
    const namespaces = sources.namespaces();
    const pods = ends.reduce(withEnd, sources.pods());
    const inputs = [agent, ...policies, ...namespaces, ...pods];
    if (last?.inputs.length === inputs.length && inputs.every((one, i) => one === last.inputs[i]))
      return last.status;
    const firewall = last?.firewall ?? new MemoryFirewall();
    let error: string | undefined;
    try {
      agent(node, { pods, namespaces, policies }, firewall);
    } catch (thrown) {
      error = String(thrown);
    }
    const status = { ...firewall.list(), error };
    this.#nodes.set(node, { firewall, inputs, status });
    return status;
  }
}

/** A container can send before its kubelet has reported its address, and must be isolated by then. */
function withEnd(pods: readonly Pod[], { ip, pod }: Peer): readonly Pod[] {
  const isSame = (one: Pod) => one.metadata?.uid === pod?.metadata?.uid;
  if (!pod || pods.some((one) => isSame(one) && addressOf(one) === ip)) return pods;
  const others = pods.filter((one) => !isSame(one) && addressOf(one) !== ip);
  return [...others, { ...pod, status: { phase: "Running", podIP: ip } }];
}
