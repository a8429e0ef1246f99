/** Two nodes whose agents follow a changing set of pods, and a judge who knows the real owner of each address. */
import type { Pod } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import type { Capabilities, Json, Simulation } from "@/lib/sim";
import { frozen } from "@/labs/world/testing/given";
import type * as solution from "../solution";
import { allows, MemoryFirewall, type Packet, type RuleSet } from "../starter/firewall";
import { directions, type ClusterState, type Direction } from "../starter/objects";
import * as fixtures from "./fixtures";
import { intercepted, nodeState, podsState, type Mistake } from "./network";

const { app, newPolicy, nodeOf, nodes, podsOf } = fixtures;

const policies = frozen([
  newPolicy("shop/db", app("db"), {
    ingress: [{ from: [podsOf("api")], ports: [{ port: 5432 }] }],
  }),
  newPolicy("shop/guest", app("guest"), { egress: [{ to: [podsOf("web")] }] }),
]);

/** The meaning of those policies, for the apps of the local pod and the other end. */
const isMeant = (direction: Direction, local: string, other: string) =>
  direction === "Ingress"
    ? local !== "db" || other === "api"
    : local !== "guest" || other === "web";

interface Owner {
  readonly name: string;
  readonly app: string;
}

interface Revision {
  readonly cluster: ClusterState;
  /** The pods that really have an address, by that address. */
  readonly owners: ReadonlyMap<string, Owner>;
}

interface Probe {
  readonly direction: Direction;
  readonly packet: Packet;
  readonly from: Owner;
  readonly to: Owner;
  readonly isAllowed: boolean;
}

/** Each connection that the node has to judge. */
function probesOf(node: string, { cluster, owners }: Revision): Probe[] {
  const probes: Probe[] = [];
  for (const [address, local] of owners) {
    for (const [peer, other] of nodeOf(address) === node ? owners : []) {
      for (const direction of peer === address ? [] : directions) {
        const isIngress = direction === "Ingress";
        const [from, to] = isIngress ? [peer, address] : [address, peer];
        probes.push({
          direction,
          packet: { from, to, protocol: "TCP", port: 5432 },
          from: isIngress ? other : local,
          to: isIngress ? local : other,
          isAllowed: cluster.policies.length === 0 || isMeant(direction, local.app, other.app),
        });
      }
    }
  }
  return probes;
}

const isWrong = (ruleSet: RuleSet, { direction, packet, isAllowed }: Probe) =>
  allows(ruleSet, direction, packet) !== isAllowed;

/** `failed` and `crashed` writes have no effect. An `unconfirmed` one has, but it throws too. */
export type WriteFault = "failed" | "unconfirmed" | "crashed";

export interface ClusterOptions {
  /** Whether `update` writes the rules. Otherwise they take effect all at once. */
  readonly usesUpdate: boolean;
  /** Called before each write. */
  readonly fault?: () => WriteFault | undefined;
}

export class Cluster {
  /** A description of the first wrong verdict. The agents stop there. */
  problem: Text | undefined;
  readonly #sim: Simulation;
  readonly #options: ClusterOptions;
  readonly #server: ReturnType<Simulation["client"]>;
  readonly #pods = new Map<string, Pod>();
  readonly #owners = new Map<string, Owner>();
  readonly #history: Revision[] = [];
  #hasPolicies = true;

  constructor(sim: Simulation, modules: () => typeof solution, options: ClusterOptions) {
    this.#sim = sim;
    this.#options = options;
    this.#server = sim.client("apiserver");
    for (const node of nodes) {
      const firewall = new MemoryFirewall();
      sim.spawn(node, (cap) => this.#newAgent(cap, modules().agent, firewall));
    }
  }

  /** Starts a pod. If a terminating pod has the address, that pod's containers have just stopped. */
  start(name: string, appName: string, address: string): void {
    this.#pods.set(name, fixtures.newPod(`shop/${name}`, address, { app: appName }));
    this.#owners.set(address, { name, app: appName });
    this.#publish(`${name} Running ${address}`);
  }

  relabel(name: string, appName: string): void {
    this.#pods.set(name, fixtures.relabeled(this.#pods.get(name)!, { app: appName }));
    const address = this.#addressOf(name);
    if (address) this.#owners.set(address, { name, app: appName });
    this.#publish(`${name} app=${appName}`);
  }

  end(name: string, phase: "Succeeded" | "Failed"): void {
    this.#pods.set(name, fixtures.inPhase(this.#pods.get(name)!, phase));
    this.#owners.delete(this.#addressOf(name));
    this.#publish(`${name} ${phase}`);
  }

  terminate(name: string): void {
    this.#pods.set(name, fixtures.terminating(this.#pods.get(name)!));
    this.#publish(`${name} Terminating`);
  }

  remove(name: string): void {
    this.#pods.delete(name);
    this.#owners.delete(this.#addressOf(name));
    this.#publish(`${name} DELETED`);
  }

  /** Deletes both policies, or creates them again. */
  togglePolicies(): void {
    this.#hasPolicies = !this.#hasPolicies;
    this.#publish(`NetworkPolicies ${this.#hasPolicies ? "ADDED" : "DELETED"}`);
  }

  /** The node misses all changes for a while, and then lists the objects again. */
  cutOff(node: string, ms: number): void {
    const heal = this.#sim.partition([node], ["apiserver"]);
    this.#sim.at(this.#sim.now + ms, () => {
      heal();
      this.#send(node, "LIST");
    });
  }

  #addressOf(name: string): string {
    return [...this.#owners].find(([, owner]) => owner.name === name)?.[0] ?? "";
  }

  #publish(change: string): void {
    const pods = [...this.#pods.values()];
    this.#sim.state("apiserver", podsState(pods));
    // A cache has no order.
    if (this.#history.length % 2 === 1) pods.reverse();
    const { namespaces } = fixtures;
    const cluster = frozen({ pods, namespaces, policies: this.#hasPolicies ? policies : [] });
    this.#history.push({ cluster, owners: new Map(this.#owners) });
    for (const node of nodes) this.#send(node, change);
  }

  #send(node: string, change: string): void {
    this.#server.send(node, { revision: this.#history.length - 1, change });
  }

  #newAgent(
    { name, timers }: Capabilities,
    agent: typeof solution.agent,
    firewall: MemoryFirewall,
  ) {
    let cached: Revision | undefined;
    const sync = () => {
      if (!cached || this.problem) return;
      if (!this.#options.usesUpdate)
        return this.#judge(name, agent.rulesFor(name, cached.cluster), probesOf(name, cached));
      if (!this.#sync(name, agent, firewall, cached)) timers.set("retry", 50);
    };
    return {
      onMessage: (_from: string, message: Json) => {
        cached = this.#history[(message as { revision: number }).revision];
        sync();
      },
      onTimer: sync,
    };
  }

  /** Returns false if an injected fault has ended the sync. */
  #sync(node: string, agent: typeof solution.agent, firewall: MemoryFirewall, revision: Revision) {
    const probes = probesOf(node, revision);
    const before = firewall.list();
    // These connections are handled correctly already, and must be after each write.
    const settled = probes.filter((probe) => !isWrong(before, probe));
    let fault: WriteFault | undefined;
    const watched = intercepted(firewall, (method, entry, write) => {
      if (fault === "crashed") throw new Error("the agent has crashed");
      const next = this.#options.fault?.();
      fault = next ?? fault;
      if (next === undefined || next === "unconfirmed") {
        write();
        this.#judge(node, firewall.list(), settled, `${method}(${entry})`);
      }
      if (next) throw new Error("the write has failed");
    });
    let isDone = true;
    try {
      agent.syncNode(node, revision.cluster, watched);
    } catch (error) {
      if (!fault) throw error;
      isDone = false;
    }
    if (fault === "crashed") this.#restart(node);
    else if (isDone) this.#judge(node, firewall.list(), probes);
    return isDone;
  }

  #restart(node: string): void {
    const sim = this.#sim;
    sim.at(sim.now, () => sim.process(node).crash());
    sim.at(sim.now + 250, () => {
      sim.process(node).restart();
      this.#send(node, "LIST");
    });
  }

  /** @param write the last write, if the sync is still under way */
  #judge(node: string, ruleSet: RuleSet, probes: readonly Probe[], write?: string): void {
    if (this.problem) return;
    const wrong = probes.find((probe) => isWrong(ruleSet, probe));
    const mistake: Mistake | undefined = wrong && {
      from: wrong.from.name,
      to: wrong.to.name,
      wasAllowed: !wrong.isAllowed,
    };
    this.#sim.state(node, nodeState(ruleSet, mistake));
    if (wrong) this.problem = describe(node, wrong, write);
  }
}

function describe(node: string, { from, to, packet, isAllowed }: Probe, write?: string): Text {
  const source = `${from.name} (app=${from.app}, ${packet.from})`;
  const target = `${to.name} (app=${to.app}, ${packet.to})`;
  const verdict = isAllowed ? { en: "dropped", zh: "丢弃" } : { en: "allowed", zh: "放行" };
  return write
    ? {
        en: `In the middle of an update, after \`${write}\`, ${node} ${verdict.en} a connection from ${source} to ${target}. Both the old and the wanted entries ${isAllowed ? "allow" : "drop"} it.`,
        zh: `更新进行到一半、刚执行完 \`${write}\` 时，${node} ${verdict.zh}了从 ${source} 到 ${target} 的连接。而无论按旧条目还是目标条目，它都应当被${isAllowed ? "放行" : "丢弃"}。`,
      }
    : {
        en: `After a complete sync, ${node} ${verdict.en} a connection from ${source} to ${target}, which the policies ${isAllowed ? "allow" : "forbid"}.`,
        zh: `一次同步完成之后，${node} ${verdict.zh}了从 ${source} 到 ${target} 的连接，而策略${isAllowed ? "是允许" : "并不允许"}这条连接${isAllowed ? "的" : ""}。`,
      };
}
