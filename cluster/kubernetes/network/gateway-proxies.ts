import type { EndpointSlice, Service } from "@reconcile/api";
import type { Backend } from "@/labs/gateway-api/solution/model";
import { relayed, type Reply, type Target } from "@/cluster/basics/protocols/client";

/** A proxy's own response, or the request that it sends to a backend. `route` is the key of the route that matched. */
export type Decision = { readonly route?: string } & (
  { readonly reply: Reply } | { readonly backend: Backend; readonly target: Target }
);

/** The configuration of one Gateway's proxy. */
export interface ProxyProgram {
  /** The Gateway's `namespace/name`. */
  readonly gateway: string;
  readonly address: string;
  /** Whether a listener or an attached route names this host. */
  names(host: string): boolean;
  /** @param roll at least 0 and less than 1 */
  decide(target: Target, roll: number): Decision;
}

/** A proxy's view of the cluster. */
export interface Backends {
  service(namespace: string, name: string): Service | undefined;
  slicesOf(service: Service): readonly EndpointSlice[];
  send(ip: string, target: Target): Promise<Reply>;
}

/** The multiples of this number spread evenly over [0, 1), so even a few requests show a split's weights. */
const goldenRatio = 0.618033988749895;

const addresses = Array.from({ length: 155 }, (_, i) => `198.51.100.${100 + i}`);

/** The proxies of all Gateways. They belong to the cloud, and keep their last program while the controller is down. */
export class GatewayProxies {
  #programs: readonly ProxyProgram[] = [];
  /** By the Gateway's UID. */
  readonly #addresses = new Map<string, string>();
  /** The number of requests so far, by Gateway and by backend. */
  readonly #counts = new Map<string, number>();

  /** Gives each of these Gateways an address while there are any, and frees the addresses of all others. */
  allocate(uids: readonly string[]): ReadonlyMap<string, string> {
    for (const uid of this.#addresses.keys()) if (!uids.includes(uid)) this.#addresses.delete(uid);
    for (const uid of uids.filter((one) => !this.#addresses.has(one))) {
      const taken = [...this.#addresses.values()];
      const free = addresses.find((one) => !taken.includes(one));
      if (free) this.#addresses.set(uid, free);
    }
    return this.#addresses;
  }

  program(programs: readonly ProxyProgram[]): void {
    this.#programs = programs;
  }

  at(ip: string): ProxyProgram | undefined {
    return this.#programs.find(({ address }) => address === ip);
  }

  /** The stand-in for public DNS. */
  addressFor(host: string): string | undefined {
    return this.#programs.find((one) => one.names(host))?.address;
  }

  async serve(program: ProxyProgram, target: Target, backends: Backends): Promise<Reply> {
    const { gateway } = program;
    const decision = program.decide(target, (this.#count(gateway) * goldenRatio) % 1);
    const reply =
      "reply" in decision
        ? decision.reply
        : await this.#forward(decision.backend, decision.target, backends);
    if (reply.failure) return reply;
    const backend = "backend" in decision ? decision.backend : undefined;
    return { ...reply, via: { gateway, route: decision.route, backend } };
  }

  /** Like real proxies, it connects to the endpoints in turn, and not to the Service's cluster IP. */
  async #forward(backend: Backend, target: Target, backends: Backends): Promise<Reply> {
    const { namespace, name, port } = backend;
    const service = backends.service(namespace, name);
    const portName = service?.spec?.ports?.find((one) => one.port === port)?.name ?? "";
    const endpoints = (service ? backends.slicesOf(service) : []).flatMap((slice) => {
      const number = slice.ports?.find((one) => (one.name ?? "") === portName)?.port;
      if (slice.addressType !== "IPv4" || !number) return [];
      return (slice.endpoints ?? [])
        .filter(({ conditions }) => conditions?.ready !== false)
        .map(({ addresses: [ip = ""] }) => ({ ip, port: number }));
    });
    const endpoint = endpoints[this.#count(`${namespace}/${name}:${port}`) % endpoints.length];
    if (!endpoint) return { status: 503, body: "503 Service Unavailable" };
    // A hand-made slice could otherwise make a request circle forever.
    if (this.at(endpoint.ip)) return { status: 502, body: "502 Bad Gateway" };
    return relayed(await backends.send(endpoint.ip, { ...target, port: endpoint.port }));
  }

  #count(key: string): number {
    const count = this.#counts.get(key) ?? 0;
    this.#counts.set(key, count + 1);
    return count;
  }
}
