import type { Capabilities, Json, Simulation } from "@/lib/sim";
import type * as solution from "../solution";
import type { CacheOptions, DNSResponse, Question, ResolverConfig } from "../starter/messages";
import { isInDomain } from "../starter/names";
import { cacheDefaults, found, negative, podConfig, resultOf, zoneOf } from "./fixtures";

type Modules = typeof solution;
type Handler = (question: Question) => Promise<DNSResponse | undefined> | DNSResponse;

interface Packet {
  readonly id: number;
  readonly question: Question;
  readonly response?: DNSResponse;
}

/** The wait for a response, in ms. Each hop toward the zone waits less, so that its SERVFAIL arrives in time. */
const podTimeout = 2_000;
const cacheTimeout = 1_000;

/** A process's UDP socket. With a handler it also serves queries, and answers SERVFAIL if the handler has no response. */
class Socket {
  readonly #capabilities: Capabilities;
  readonly #handler: Handler | undefined;
  readonly #waiting = new Map<number, (response?: DNSResponse) => void>();
  #nextId: number;

  constructor(capabilities: Capabilities, handler?: Handler) {
    this.#capabilities = capabilities;
    this.#handler = handler;
    this.#nextId = capabilities.random.int(0, 60_000);
  }

  start(): void {}

  send(server: string, question: Question, timeout: number): Promise<DNSResponse | undefined> {
    const id = this.#nextId++;
    return new Promise((resolve) => {
      const finish = (response?: DNSResponse) => {
        timer.stop();
        this.#waiting.delete(id);
        resolve(response);
      };
      const timer = this.#capabilities.clock.setTimer(timeout, finish);
      this.#waiting.set(id, finish);
      this.#post(server, { id, question });
    });
  }

  async onMessage(from: string, message: Json): Promise<void> {
    const { id, question, response } = message as unknown as Packet;
    if (response) return this.#waiting.get(id)?.(response);
    const answer = (await this.#handler?.(question)) ?? negative("SERVFAIL", 0);
    this.#post(from, { id, question, response: answer });
  }

  #post(to: string, packet: Packet): void {
    this.#capabilities.net.send(to, packet as unknown as Json);
  }
}

export interface SiteOptions {
  /** The caches between the pod and `coredns`, from the pod on. Their processes are `cache` and `cache-2`. */
  readonly caches?: readonly Partial<CacheOptions>[];
  readonly resolver?: Partial<ResolverConfig>;
  /** The TTL of the zone, in seconds. */
  readonly ttl?: number;
}

/** One lookup of the pod. Its times are in ms. */
export interface Visit {
  readonly start: number;
  readonly end: number;
  readonly result: string;
}

/** A pod in the namespace `shop`, perhaps some caches, and the server `coredns`, which also knows api.example.com. */
export class Site {
  /** The queries that have reached `coredns`, with its responses. */
  readonly served: { readonly name: string; readonly response: DNSResponse }[] = [];
  readonly #sim: Simulation;
  readonly #config: ResolverConfig;
  readonly #resolver: Modules["resolver"];
  readonly #pod: Socket;
  #address: string | undefined = "10.96.0.5";

  /** @param load evaluates the modules for one life of a process */
  constructor(sim: Simulation, load: () => Modules, options: SiteOptions = {}) {
    const { caches = [], ttl = 30 } = options;
    const servers = [...caches.map((_, i) => (i === 0 ? "cache" : `cache-${i + 1}`)), "coredns"];
    this.#sim = sim;
    this.#config = { ...podConfig, nameservers: servers.slice(0, 1), ...options.resolver };
    this.#resolver = load().resolver;
    this.#pod = sim.spawn("pod", (capabilities) => new Socket(capabilities)).component!;
    for (const [i, settings] of caches.entries()) {
      sim.spawn(servers[i]!, (capabilities) => {
        const socket: Socket = new Socket(capabilities, (question) => cache.query(question));
        const cache = new (load().cache.Cache)(
          capabilities.clock,
          { ...cacheDefaults, ...settings },
          (question) => socket.send(servers[i + 1]!, question, cacheTimeout / (i + 1)),
        );
        return socket;
      });
    }
    sim.spawn("coredns", (capabilities) => {
      const { zone } = load();
      return new Socket(capabilities, (question) => {
        const { name } = question;
        const web = this.#address ? { spec: { clusterIP: this.#address } } : undefined;
        const outside =
          name === "api.example.com." ? found("192.0.2.10", ttl, name) : negative("NXDOMAIN", ttl);
        const response = isInDomain(name, "cluster.local.")
          ? zone.answer(question, zoneOf({ "shop/web": web }, { ttl }))
          : outside;
        this.served.push({ name, response });
        return response;
      });
    });
  }

  /** Creates the Service `web` again with this address, or deletes it. */
  setAddress(address: string | undefined): void {
    this.#address = address;
    this.#sim.state("coredns", { web: address ?? null });
  }

  /** Cuts `coredns` off. The returned function reconnects it. */
  cut(): () => void {
    return this.#sim.partition(["coredns"], ["pod", "cache"]);
  }

  /** Runs the simulation until one lookup has ended. */
  lookUp(name: string): Promise<Visit> {
    const sim = this.#sim;
    return sim.drive(async () => {
      const start = sim.now;
      const lookup = await this.#resolver.resolve(name, "A", this.#config, (server, question) =>
        this.#pod.send(server, question, podTimeout),
      );
      const result = resultOf(lookup);
      sim.state("pod", { name, result });
      return { start, end: sim.now, result };
    });
  }

  /** Looks a name up at a time in seconds, or at once if that has passed. */
  async lookUpAt(second: number, name = "web"): Promise<Visit> {
    await this.#sim.advance(Math.max(0, second * 1_000 - this.#sim.now));
    return this.lookUp(name);
  }
}
