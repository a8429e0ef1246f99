import type { Clock, Container, Pod } from "@reconcile/api";
import type { DNSResponse, Question, Send } from "@/labs/dns/starter/messages";
import { isInDomain, type Zone } from "@/labs/dns/starter/names";
import type {
  Connection,
  DNSClient,
  LookupDelay,
  LookupError,
  Obstacle,
  Peer,
  Reply,
  Target,
} from "@/cluster/basics/protocols/client";
import { clusterDNS, nodeDNS, type DNSAnswer, type Resolver } from "@/cluster/basics/protocols/dns";
import { dnsServerOf } from "../node/applications";
import type { DaemonFactory } from "../node/daemon";
import type { DNSContainers } from "./containers";
import { answerFrom, answerWithAliases, configOf, searchZone } from "./lookups";
import type { DNSParts } from "./parts";
import type { QueryResult } from "./server";

/** The members of `Cluster` that DNS needs. */
export interface DNSCluster {
  readonly sim: { readonly clock: Clock };
  readonly parts: { readonly dns: DNSParts };
  readonly dnsContainers: DNSContainers;
}

/** A pod's end of the network. */
export interface Socket {
  readonly resolver: Resolver;
  peer(): Peer;
  mayLeave(connection: Connection): boolean;
  send(ip: string, target: Target): Promise<Reply>;
}

/** A lookup's result without the wait for it. */
export type Resolution =
  | (DNSAnswer & { readonly delay?: LookupDelay | undefined })
  | (LookupError & { readonly obstacle: Obstacle });

interface Exchange {
  readonly result: DNSResponse | "timeout" | "refused";
  /** The explanation, in case the lookup fails because of this query. */
  readonly obstacle: Obstacle;
}

type TimedExchange = Exchange & Pick<LookupDelay, "name" | "took">;

/** A lookup that takes this many ms is slow. */
const slowLookup = 300;

function delayOf(exchanges: readonly TimedExchange[]): LookupDelay | undefined {
  const total = exchanges.reduce((sum, { took }) => sum + took, 0);
  if (total < slowLookup) return undefined;
  const { result, ...slowest } = exchanges.reduce((a, b) => (b.took > a.took ? b : a));
  const hasFailed = typeof result === "string" || result.rcode === "SERVFAIL";
  return { ...slowest, hasFailed, total, queries: exchanges.length };
}

/** Without CoreDNS pods, this stands for them in NetworkPolicies. */
export const absentServer: Peer = {
  ip: "10.128.0.10",
  pod: {
    metadata: { namespace: "kube-system", labels: { "k8s-app": "kube-dns" } },
    spec: {
      containers: [
        { name: "coredns", ports: [{ name: "dns", containerPort: 53, protocol: "UDP" }] },
      ],
    },
    status: { podIP: "10.128.0.10" },
  },
};

const noSuchName: DNSResponse = { rcode: "NXDOMAIN", answers: [], ttl: 300 };

/** The nodes' name server stands for the internet's, and knows only example.com. */
function outsideAnswer({ name, type }: Question): DNSResponse {
  if (!isInDomain(name, "example.com.")) return noSuchName;
  const answers = type === "A" ? [{ name, type, data: "192.0.2.10" }] : [];
  return { rcode: "NOERROR", answers, ttl: 300 };
}

const targetAt = (host: string, port: number): Target => ({
  host,
  port,
  path: "",
  virtualHost: host,
});

/**
 * Resolves names for pods. Until the first CoreDNS container starts, the zone answers directly from the stored objects. From then on, every
 * query is a packet to the pod's name server.
 */
export class NameService {
  readonly #cluster: () => DNSCluster;
  readonly #zone: Zone;
  #hasPods = false;

  /** @param zone the stored objects */
  constructor(cluster: () => DNSCluster, zone: Zone) {
    this.#cluster = cluster;
    this.#zone = zone;
  }

  get hasPods(): boolean {
    return this.#hasPods;
  }

  /** The program of a container whose image is a DNS server. */
  daemonFor(pod: Pod, container: Container, socket: Socket): DaemonFactory | undefined {
    const { image = "", args = [] } = container;
    const server = dnsServerOf(image);
    if (!server) return undefined;
    const reachesApiServer = async () =>
      (await socket.send("10.96.0.1", targetAt("kubernetes", 443))).failure === "api-server";
    return (context) => {
      this.#hasPods = true;
      const options = { ...context, ...server, pod, image, args, reachesApiServer };
      return this.#cluster().dnsContainers.start(options);
    };
  }

  /** The zone's answer, whatever state the network and the servers are in. */
  search(name: string, resolver: Resolver): DNSAnswer | undefined {
    return searchZone(this.#cluster().parts.dns, name, resolver, this.#zone);
  }

  /** A lookup in a cluster without CoreDNS pods. It takes no time, so the caller waits out a timeout. */
  resolveDirectly(name: string, socket: Socket, resolver: Resolver = socket.resolver): Resolution {
    if (!resolver.nameservers.includes(clusterDNS))
      return { error: "NXDOMAIN", obstacle: { at: "resolver" } };
    const blocked = this.#blocked(socket, absentServer);
    if (blocked) return { error: "timeout", obstacle: blocked };
    return this.search(name, resolver) ?? { error: "NXDOMAIN", obstacle: { at: "name" } };
  }

  async resolve(
    name: string,
    socket: Socket,
    { server, patience = Infinity, withIPv6 }: Parameters<DNSClient["lookUp"]>[1],
  ): Promise<Resolution> {
    const resolver = { ...socket.resolver, ...(server && { nameservers: [server] }) };
    if (!this.#hasPods) return this.resolveDirectly(name, socket, resolver);
    const { sim, parts } = this.#cluster();
    const config = configOf(resolver);
    const deadline = sim.clock.now() + patience;
    const exchanges: TimedExchange[] = [];
    const send: Send = async (ip, question) => {
      const start = sim.clock.now();
      const timeout = Math.min(config.timeout, deadline - start);
      if (timeout <= 0) return undefined;
      // No name has an IPv6 address here, but those queries are half of a server's load.
      const types = withIPv6 ? (["A", "AAAA"] as const) : [question.type];
      const [exchange] = await Promise.all(
        types.map((type) => this.#exchange(socket, ip, { ...question, type }, timeout)),
      );
      exchanges.push({ ...exchange!, name: question.name, took: sim.clock.now() - start });
      const { result } = exchange!;
      return typeof result === "string" ? undefined : result;
    };
    const found = await parts.dns.resolve(name, "A", config, send);
    if (typeof found !== "string") return { ...answerFrom(found), delay: delayOf(exchanges) };
    const last = (matches: (result: Exchange["result"]) => boolean) =>
      exchanges.findLast(({ result }) => matches(result))?.obstacle ?? { at: "resolver" as const };
    if (found === "timeout") {
      const isRefused = exchanges.at(-1)?.result === "refused";
      const obstacle = last((result) => typeof result === "string");
      return { error: isRefused ? "refused" : "timeout", obstacle };
    }
    if (found === "server-failure") {
      const obstacle = last((result) => typeof result !== "string" && result.rcode === "SERVFAIL");
      return { error: "SERVFAIL", obstacle };
    }
    const exists = this.search(name, resolver) !== undefined;
    const usesNode = resolver.nameservers[0] === nodeDNS;
    return { error: "NXDOMAIN", obstacle: exists || usesNode ? last(() => true) : { at: "name" } };
  }

  /** One query, without the search path or a retry. */
  async query(
    socket: Socket,
    ...args: Parameters<DNSClient["query"]>
  ): Promise<Exchange["result"]> {
    return (await this.#exchange(socket, ...args)).result;
  }

  /** @param timeout in ms */
  async #exchange(
    socket: Socket,
    server: string,
    question: Question,
    timeout: number,
  ): Promise<Exchange> {
    const { clock } = this.#cluster().sim;
    const end = clock.now() + timeout;
    const exchange = await this.#deliver(socket, server, question);
    if (clock.now() > end) return { ...exchange, result: "timeout" };
    if (exchange.result === "timeout") await clock.sleep(end - clock.now());
    return exchange;
  }

  async #deliver(socket: Socket, server: string, question: Question): Promise<Exchange> {
    const isDirect = !this.#hasPods && server === clusterDNS;
    if (isDirect || server === nodeDNS) {
      const blocked = this.#blocked(socket, isDirect ? absentServer : { ip: server });
      if (blocked) return { result: "timeout", obstacle: blocked };
      const outside = this.#hasPods ? outsideAnswer(question) : noSuchName;
      const { dns } = this.#cluster().parts;
      const result = isDirect ? answerWithAliases(dns, question, this.#zone) : outside;
      return { result, obstacle: { at: "resolver" } };
    }
    const datagram = { source: socket.peer().ip, payload: JSON.stringify(question) };
    const reply = await socket.send(server, { ...targetAt(server, 53), datagram });
    if (reply.failure) {
      return {
        result: reply.failure === "refused" ? "refused" : "timeout",
        obstacle: { at: "dns-route", server, obstacle: reply.obstacle },
      };
    }
    const { server: uid, response } = JSON.parse(reply.body) as QueryResult;
    const problem = !response ? "overloaded" : response.rcode === "SERVFAIL" ? "failed" : "denied";
    return { result: response ?? "timeout", obstacle: { at: "dns-server", uid, problem } };
  }

  #blocked(socket: Socket, to: Peer): Obstacle | undefined {
    const connection: Connection = { from: socket.peer(), to, protocol: "UDP", port: 53 };
    return socket.mayLeave(connection) ? undefined : { at: "Egress", connection };
  }
}
