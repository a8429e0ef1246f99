import type { Container, Pod, Service } from "@reconcile/api";
import { ping } from "@/labs/world/network/packet";
import { apiServerEndpoint } from "../apiserver/kubernetes-service";
import { isAddress } from "../apiserver/registry/validation/network";
import { directZone } from "../dns/lookups";
import { absentServer, NameService, type Socket } from "../dns/name-service";
import { routerAddress } from "./cloud";
import { hubNameOf } from "../node/applications";
import type { DaemonFactory } from "../node/daemon";
import { isHpaExample, startHpaExample } from "../node/hpa-example";
import { ReportServer } from "../node/report-server";
import { listeningContainer, pageAt } from "../node/kubelet/containers";
import { BGPRouting } from "./bgp/bgp-routing";
import { refused, timedOut } from "@/cluster/basics/protocols/client";
import type { NetworkClient, Reply, Target } from "@/cluster/basics/protocols/client";
import type { PodConnector } from "../node/pod-connector";
import { resolverOf } from "@/cluster/basics/protocols/dns";
import { echo, isEchoServer } from "./echo";
import { Firewalls } from "./firewalls";
import { serveIngress, type IngressBackends } from "./ingress-proxy";
import { ingressAddress } from "./ingress-routing";
import { NetworkState, type Machine, type NetworkSources } from "./network-state";
import { podClient, type PodLink } from "./pod-client";
import type { Peer } from "./policy";
import { addressOfHost, entryFor, internetNotice, outsideAddress } from "./terminal-hosts";

/** A packet's sender, and the node whose kernel sees the packet first. */
interface Sender extends Peer {
  readonly machine: Machine;
}

/** Carries a request to a container: through kube-proxy's rules and the nodes' firewalls, and along the CNI plugin's routes. */
export class ClusterNetwork implements PodConnector {
  readonly bgp: BGPRouting;
  readonly firewalls: Firewalls = new Firewalls({
    policies: () => this.#sources.list("networking.k8s.io/networkpolicies"),
    pods: () =>
      this.#names.hasPods ? this.#state.pods() : [...this.#state.pods(), absentServer.pod!],
    namespaces: () => this.#sources.list("namespaces"),
    agent: () => this.#sources.cluster().parts.syncFirewall,
    isCutOff: (node) => this.#sources.isCutOff(node),
  });
  readonly #sources: NetworkSources;
  readonly #state: NetworkState;
  readonly #names: NameService;

  constructor(sources: NetworkSources) {
    this.#sources = sources;
    this.#state = new NetworkState(sources);
    const zone = directZone(this.#state.records, (name) => this.#state.hasNamespace(name));
    this.#names = new NameService(() => sources.cluster(), zone);
    this.bgp = new BGPRouting(sources);
  }

  services(): Service[] {
    return this.#state.services();
  }

  connect(pod: Pod, address: string): NetworkClient {
    const { namespace = "", uid } = pod.metadata ?? {};
    return podClient({
      address,
      names: this.#names,
      socket: this.#socketOf(pod, address),
      hostAliases: (pod.spec as Partial<PodLink> | undefined)?.hostAliases ?? [],
      isUp: () => this.#state.machineOf(pod) !== undefined,
      noteLookup: (target, reply) =>
        this.#sources.observer?.()?.noteVisit({ target, namespace, from: uid, reply }),
      noteRequest: (target, reply) => this.#reported(reply, target, namespace, uid),
      noticeFor: (host) => this.noticeFor(host),
    });
  }

  daemonFor(pod: Pod, container: Container): DaemonFactory | undefined {
    if (hubNameOf(container.image ?? "") === "report-server") {
      const { parts, sim } = this.#sources.cluster();
      return (context) => new ReportServer(parts.WebServer, sim.clock, context);
    }
    const { hpaExampleIsIdle } = this.#sources.cluster().oldBehaviors;
    if (isHpaExample(container.image ?? "") && !hpaExampleIsIdle) return startHpaExample;
    return this.#names.daemonFor(pod, container, this.#socketOf(pod, pod.status?.podIP ?? ""));
  }

  #socketOf(pod: Pod, address: string): Socket {
    // Policies go by the labels that the pod has now.
    const peer = (): Peer => ({
      ip: address,
      pod: pod.spec?.hostNetwork
        ? undefined
        : (this.#state.pods().find(({ metadata }) => metadata?.uid === pod.metadata?.uid) ?? pod),
    });
    return {
      resolver: resolverOf(pod),
      peer,
      mayLeave: (connection) => this.firewalls.allows("Egress", connection),
      send: (ip, target) => {
        const machine = this.#state.machineOf(pod);
        if (!machine) return Promise.resolve(timedOut);
        if (ip.startsWith("127.")) return this.#serve(pod, machine, target);
        return this.#send({ ...peer(), machine }, ip, target);
      },
    };
  }

  /** Explains a failed request, if its host can only be on the internet. */
  noticeFor(host: string): string | undefined {
    return internetNotice(this.#state, host, this.#sources.cluster().oldBehaviors);
  }

  /**
   * A request from the terminal. It reaches Services and pods from the first node that is up, and resolves names as a pod in `namespace` does.
   * It reaches node ports, load balancers and Ingresses from outside the cluster, and knows the names of nodes and the hosts of Ingresses.
   */
  request(target: Target, namespace = "default"): Promise<Reply> {
    return this.#reported(this.#request(target, namespace), target, namespace);
  }

  /** @param from the uid of the sending pod */
  #reported(
    reply: Promise<Reply>,
    target: Target,
    namespace: string,
    from?: string,
  ): Promise<Reply> {
    const observer = this.#sources.observer?.();
    if (observer) {
      reply.then(
        (one) => observer.noteVisit({ target, namespace, from, reply: one }),
        () => {},
      );
    }
    return reply;
  }

  async #request(target: Target, namespace: string): Promise<Reply> {
    const ip = addressOfHost(this.#state, this.#names, target.host, namespace);
    if (ip === undefined) return { failure: "unknown-host", obstacle: { at: "name" } };
    const entry = entryFor(this.#state, ip);
    const [first] = this.#state.machines();
    if (entry) return this.#send({ ip: outsideAddress, machine: entry }, ip, target);
    return first ? this.#send({ ip: first.address, machine: first }, ip, target) : timedOut;
  }

  async #send(sender: Sender, ip: string, target: Target): Promise<Reply> {
    if (!isAddress(ip)) return { failure: "unknown-host" };

    const { port } = target;
    const protocol = target.datagram ? "UDP" : "TCP";
    const machines = this.#state.machines();
    const gateway = this.#state.gateways().at(ip);
    if ((ip === ingressAddress || gateway) && !target.datagram) {
      const isOpen = this.firewalls.allows("Egress", {
        from: sender,
        to: { ip },
        protocol: "TCP",
        port,
      });
      if (!isOpen) return timedOut;
      const backends = this.#backendsFrom(machines[0]!);
      if (gateway) return this.#state.gateways().serve(gateway, target, backends);
      return serveIngress(this.#state.ingresses(), target, backends);
    }

    // The rules for a node port are in the kernel of the node that has the address.
    const node = machines.find(({ address }) => address === ip);
    const entry = node ?? sender.machine;
    const flow = entry.netfilter.receive({
      protocol,
      source: sender.ip,
      sourcePort: 40_000,
      destination: ip,
      port,
    });
    entry.netfilter.deleteFlow(flow);
    if (flow.verdict === "reject") return { failure: "refused", obstacle: { at: "rules", ip } };
    if (flow.verdict === "drop") return { failure: "timeout", obstacle: { at: "rules", ip } };

    const endpoint = flow.endpoint ?? { ip, port };
    // A hand-made slice may hold a DNS name.
    if (!isAddress(endpoint.ip)) return timedOut;

    const pods = this.#state
      .pods()
      .filter(({ status }) => status?.podIP === endpoint.ip && status.phase === "Running");
    const [pod] = pods;
    const to = { ip: endpoint.ip, pod: pod?.spec?.hostNetwork ? undefined : pod };
    const connection = { from: sender, to, protocol, port: endpoint.port } as const;
    if (!this.firewalls.allows("Egress", connection))
      return { failure: "timeout", obstacle: { at: "Egress", connection } };

    if (endpoint.ip === apiServerEndpoint.ip)
      return this.#sources.callApiServer?.(entry.name, target) ?? { failure: "api-server" };
    const obstacle = { at: "endpoint", ip, endpoint, pod } as const;
    if (!pod) return { failure: node && !flow.endpoint ? "refused" : "timeout", obstacle };

    const isMasqueraded = flow.masquerade && sender.ip !== to.ip;
    const from = isMasqueraded ? { ip: entry.address } : sender;
    const arriving = { ...connection, from };
    if (!this.firewalls.allows("Ingress", arriving))
      return { failure: "timeout", obstacle: { at: "Ingress", connection: arriving } };

    // Pods on the host's network share an address.
    let reply = timedOut;
    for (const one of pods) {
      if (reply.failure)
        reply = await this.#deliver(entry, one, endpoint.ip, { ...target, port: endpoint.port });
    }
    return reply.failure ? { obstacle, ...reply } : reply;
  }

  async #deliver(from: Machine, pod: Pod, ip: string, target: Target): Promise<Reply> {
    const { hollowNodes, cloud } = this.#sources.cluster();
    const { nodeName, hostNetwork } = pod.spec ?? {};
    // A hollow node has no network to cross, and no container to refuse.
    if (hollowNodes.has(nodeName)) return target.datagram ? refused : greeting(pod, "hollow");
    const to = this.#state.machines().find(({ name }) => name === nodeName);
    if (!to) return timedOut;
    const routers = this.bgp.syncRoutes(from) ? [] : [cloud.router];
    const networks = [...new Set([...routers, from.network, to.network])];
    const { ok, request: way } = ping(networks, { node: from.name }, ip);
    if (!ok && routers.length === 0 && way.at === routerAddress)
      return { failure: "timeout", obstacle: { at: "route", from: from.name, to: to.name } };
    if (!ok) return timedOut;
    // The node itself has this address.
    if (!way.hops.at(-1)?.netns && !hostNetwork) return refused;
    return this.#serve(pod, to, target);
  }

  async #serve(pod: Pod, machine: Machine, target: Target): Promise<Reply> {
    const { port, path } = target;
    for (const container of pod.spec?.containers ?? []) {
      const id = await listeningContainer(machine, machine.clock.now(), pod, container, port);
      if (!id) continue;
      const daemon = machine.shells.daemonOf(id);
      if (target.datagram && !daemon) continue;
      machine.shells.cgroupOf(id)?.serve();
      if (daemon) return daemon.serve(target);
      if (isEchoServer(container)) return echo(pod, target);
      const page = await pageAt(machine, pod, container, path);
      if (page === undefined) return greeting(pod, container.image);
      return { status: 200, body: page.replace(/\n$/, "") };
    }
    return refused;
  }

  /** The ingress controller and the Gateways' proxies run on a node's network. */
  #backendsFrom(machine: Machine): IngressBackends {
    return {
      ...this.#state.records,
      addressOf: (host, namespace) => addressOfHost(this.#state, this.#names, host, namespace),
      send: (ip, forwarded) => this.#send({ ip: machine.address, machine }, ip, forwarded),
    };
  }
}

function greeting({ metadata, spec }: Pod, detail: string | undefined): Reply {
  return { status: 200, body: `Hello from ${metadata?.name} on ${spec?.nodeName} (${detail})` };
}
