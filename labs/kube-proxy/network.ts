import { isIPv6, type Capabilities, type Json, type StepComponent } from "@reconcile/api";
import type { ProcessHandle, Simulation } from "@/lib/sim";
import type { Flow, Netfilter, Packet } from "./starter/netfilter";
import { endpointKey, type NodeInfo } from "./starter/service_info";

/** Somebody with an address: a pod, or a client outside of the cluster. */
export interface Host {
  readonly name: string;
  readonly ip: string;
  /** The node that a pod runs on. */
  readonly node?: string;
  /** How its endpoint is: `ready`, `ending` (it still serves), `not ready`, `gone` (it answers no more). Absent: it is none. */
  readonly condition?: string;
}

/** What two processes say to each other. An answer and a refusal carry the packet that they belong to. */
interface Frame {
  readonly kind: "packet" | "answer" | "refused";
  readonly packet: Packet;
}

/** How a connection ended for the client. */
export type Ending = "answered" | "refused" | "no answer" | "answer from a stranger";

/**
 * One node whose kernel follows kube-proxy's rules, and what is around it: pods there and on other nodes, and clients outside. Packets are the
 * messages between these processes, so a trace shows their way.
 */
export class Network {
  readonly #sim: Simulation;
  readonly #node: NodeInfo;
  readonly #router: Router;
  readonly #hosts = new Map<string, ProcessHandle<HostProcess>>();
  #ports = 40_000;

  constructor(sim: Simulation, node: NodeInfo, kernel: Netfilter, hosts: readonly Host[]) {
    this.#sim = sim;
    this.#node = node;
    const nameOf = (ip: string) => hosts.find((host) => host.ip === ip)?.name;
    this.#router = sim.spawn(node.name, (cap) => new Router(cap, node, kernel, nameOf), {
      observe: (router) => router.show(),
    }).component!;
    const isHere = (ip: string) =>
      node.addresses.includes(ip) ||
      hosts.some((host) => host.ip === ip && host.node === node.name);
    for (const host of hosts) {
      // An answer comes through this node only if it begins or ends there.
      const wayTo = (ip: string) =>
        isHere(host.ip) || isHere(ip) ? node.name : (nameOf(ip) ?? node.name);
      const process = sim.spawn(host.name, (cap) => new HostProcess(cap, host, node.name, wayTo), {
        observe: (component) => component.show(),
      });
      this.#hosts.set(host.name, process);
    }
  }

  /** Opens a connection, or sends the next packet of one if `sourcePort` is given, and waits until all is quiet. */
  send(
    from: string,
    destination: string,
    port: number,
    { protocol = "TCP", source, sourcePort = ++this.#ports }: Partial<Packet> = {},
  ): { readonly flow: Flow; readonly ending: Ending } {
    const host = this.#hosts.get(from)?.component;
    const own = this.#node.addresses.find((ip) => isIPv6(ip) === isIPv6(destination)) ?? "";
    const packet = {
      protocol,
      source: source ?? host?.host.ip ?? own,
      sourcePort,
      destination,
      port,
    };
    const sender = host ?? this.#router;
    this.#sim.at(this.#sim.now, () => sender.begin(packet));
    this.#sim.runSync();
    return { flow: this.#router.last!, ending: sender.ending };
  }

  /** From now on a pod is in another condition. */
  become(name: string, condition: string): void {
    const host = this.#hosts.get(name);
    if (host?.component === undefined) return;
    host.component.condition = condition;
    host.observe();
  }

  /** What each process shows in a trace, as of now. */
  states(): Map<string, Json> {
    const hosts = [...this.#hosts].map(([name, host]) => [name, host.component!.show()] as const);
    return new Map([[this.#node.name, this.#router.show()], ...hosts]);
  }
}

/** The node: its kernel changes packets on their way out, and the answers on their way back. */
class Router implements StepComponent {
  last: Flow | undefined;
  ending: Ending = "no answer";
  readonly #cap: Capabilities;
  readonly #node: NodeInfo;
  readonly #kernel: Netfilter;
  readonly #nameOf: (ip: string) => string | undefined;
  /** The last packet belonged to a connection that had begun before, so that no rule was asked. */
  #known = false;
  /** How an answer looks, to the connection that it belongs to. */
  readonly #answers = new Map<string, Flow>();

  constructor(
    cap: Capabilities,
    node: NodeInfo,
    kernel: Netfilter,
    nameOf: (ip: string) => string | undefined,
  ) {
    this.#cap = cap;
    this.#node = node;
    this.#kernel = kernel;
    this.#nameOf = nameOf;
  }

  /** The node itself is the client. */
  begin(packet: Packet): void {
    this.ending = "no answer";
    this.#forward(packet);
  }

  onMessage(_from: string, message: Json): void {
    const { kind, packet } = message as unknown as Frame;
    if (kind === "packet") this.#forward(packet);
    else this.#back(packet);
  }

  #forward(packet: Packet): void {
    this.#known = this.#kernel.knows(packet);
    const flow = this.#kernel.receive(packet);
    this.last = flow;
    const { verdict, endpoint } = flow;
    if (verdict === "reject") return this.#deliver({ kind: "refused", packet });
    if (verdict === "accept") return this.#deliver({ kind: "answer", packet });
    if (endpoint === undefined) return;
    const own = this.#node.addresses.find((ip) => isIPv6(ip) === isIPv6(endpoint.ip));
    const source = flow.masquerade ? (own ?? packet.source) : packet.source;
    const changed = { ...packet, source, destination: endpoint.ip, port: endpoint.port };
    this.#answers.set(keyOf(changed), flow);
    send(this.#cap, this.#nameOf(endpoint.ip), { kind: "packet", packet: changed });
  }

  /** Puts the addresses back that the client knows. */
  #back(packet: Packet): void {
    const known = this.#answers.get(keyOf(packet));
    if (known !== undefined) this.#deliver({ kind: "answer", packet: known.packet });
  }

  #deliver(frame: Frame): void {
    const { source } = frame.packet;
    if (this.#node.addresses.includes(source))
      this.ending = frame.kind === "answer" ? "answered" : "refused";
    else send(this.#cap, this.#nameOf(source), frame);
  }

  show(): Json {
    const { addresses, podCIDRs } = this.#node;
    if (this.last === undefined) return { addresses, podCIDRs, rules: [] };
    const { packet, address, verdict, rule, endpoint, masquerade } = this.last;
    const rules = this.#kernel.chains.get(address)?.rules ?? [];
    return {
      addresses,
      podCIDRs,
      source: packet.source,
      address,
      rules: rules.map(({ to, ...fields }) => ({
        ...fields,
        ...(to === undefined ? {} : { to: to.map(endpointKey) }),
      })) as unknown as Json,
      rule: this.#known ? -1 : rule,
      known: this.#known,
      verdict,
      masquerade,
      endpoint: endpoint === undefined ? "" : endpointKey(endpoint),
      ending: this.ending,
    };
  }
}

/** A pod or a client: it opens connections, and answers whoever seems to call. */
class HostProcess implements StepComponent {
  ending: Ending = "no answer";
  readonly host: Host;
  condition: string;
  readonly #cap: Capabilities;
  readonly #router: string;
  readonly #wayTo: (ip: string) => string;
  #sees = "";
  #called: Packet | undefined;

  constructor(cap: Capabilities, host: Host, router: string, wayTo: (ip: string) => string) {
    this.#cap = cap;
    this.host = host;
    this.condition = host.condition ?? "";
    this.#router = router;
    this.#wayTo = wayTo;
  }

  begin(packet: Packet): void {
    this.ending = "no answer";
    this.#called = packet;
    send(this.#cap, this.#router, { kind: "packet", packet });
  }

  onMessage(_from: string, message: Json): void {
    const { kind, packet } = message as unknown as Frame;
    if (this.condition === "gone") return;
    if (kind === "packet") {
      this.#sees = packet.source;
      // What a pod sends to its own address never leaves it.
      if (packet.source !== this.host.ip)
        send(this.#cap, this.#wayTo(packet.source), { kind: "answer", packet });
    } else if (kind === "refused") {
      this.ending = "refused";
    } else {
      this.ending =
        packet.destination === this.#called?.destination ? "answered" : "answer from a stranger";
    }
  }

  show(): Json {
    const { ip, node = "" } = this.host;
    return {
      ip,
      node,
      condition: this.condition,
      sees: this.#sees,
      ending: this.#called ? this.ending : "",
    };
  }
}

function send(cap: Capabilities, to: string | undefined, frame: Frame): void {
  if (to !== undefined) cap.net.send(to, frame as unknown as Json);
}

function keyOf({ protocol, source, sourcePort, destination, port }: Packet): string {
  return [protocol, source, sourcePort, destination, port].join(" ");
}
