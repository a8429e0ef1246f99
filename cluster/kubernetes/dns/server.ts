import type { DNSResponse, Question } from "@/labs/dns/starter/messages";
import type { Reply, Target } from "@/cluster/basics/protocols/client";
import type { Daemon, DaemonContext } from "../node/daemon";
import { RequestQueue } from "../node/request-queue";
import { messageOf } from "@/lib/contract/message-of";
import { absolutePath } from "@/cluster/shell/file-system";
import { CorefileError } from "./corefile";
import { Instance } from "./instance";
import type { DNSParts } from "./parts";
import type { WatchedObjects } from "./watched-objects";

/** The body of the reply to a query. */
export interface QueryResult {
  /** The uid of the server's pod. */
  readonly server: string;
  /** Absent if the server dropped the packet. */
  readonly response?: DNSResponse;
}

export interface ServerOptions extends DaemonContext {
  readonly uid: string;
  readonly image: string;
  readonly args: readonly string[];
  readonly parts: DNSParts;
  newObjects(): WatchedObjects;
}

/** The CPU time of one query, in ms. A real one takes a hundredth of it, but a flood of those would be too slow to simulate. */
const queryCost = 10;
/** The backlog at which the socket's buffer is full, in ms. */
const longestBacklog = 1_000;
/** The longest wait for the informers before the server starts without them, in ms. */
const syncTimeout = 5_000;
/** The period over which the CPU usage is averaged, in ms. */
const usagePeriod = 5_000;

/** The program of a CoreDNS container. */
export class DNSServer implements Daemon {
  readonly #options: ServerOptions;
  readonly #path: string;
  readonly #queue: RequestQueue;
  readonly #metrics = new Map<string, number>();
  /** The names that the `loop` plugin has asked for, and how often each has arrived. */
  readonly #probes = new Map<string, number>();
  #instance: Instance | undefined;
  /** The instance that waits for its informers. */
  #starting: Instance | undefined;
  #isStopped = false;

  constructor(options: ServerOptions) {
    this.#options = options;
    this.#queue = new RequestQueue(options, { cpuTime: queryCost, usagePeriod });
    const at = options.args.indexOf("-conf");
    this.#path = absolutePath("", (at >= 0 && options.args[at + 1]) || "Corefile");
  }

  /** Starts to serve, and then reloads the Corefile whenever it has changed. */
  async run(): Promise<void> {
    const { host, log, exit, image } = this.#options;
    let corefile = host.files.read(this.#path);
    const error =
      corefile === undefined
        ? `loading Caddyfile via flag: open ${this.#path}: no such file or directory`
        : await this.#load(corefile);
    if (error) {
      log(error);
      return exit(1);
    }
    log(image.replace(/^.*\//, "").replace(/^coredns:v?/, "CoreDNS-"));
    void this.#queue.reportUsage();
    for (let period; (period = this.#instance?.reloadPeriod);) {
      await host.clock.sleep(period);
      if (this.#isStopped) return;
      const latest = host.files.read(this.#path);
      if (latest === undefined || latest === corefile) continue;
      log("[INFO] Reloading");
      const failure = await this.#load((corefile = latest));
      log(
        failure
          ? `[ERROR] plugin/reload: Corefile changed but reload failed: ${failure}`
          : "[INFO] Reloading complete",
      );
    }
  }

  stop(): void {
    this.#isStopped = true;
    this.#queue.stop();
    for (const instance of [this.#instance, this.#starting]) instance?.objects?.stop();
    this.#instance = this.#starting = undefined;
  }

  listens(port: number): boolean {
    const servesDNS = this.#instance?.blocks.some((block) => block.port === port);
    return servesDNS || (this.#instance ?? this.#starting)?.httpPluginAt(port) !== undefined;
  }

  async serve({ port, path, datagram }: Target): Promise<Reply> {
    if (datagram) {
      if (!this.#instance?.blocks.some((one) => one.port === port)) return { failure: "refused" };
      const response = await this.#query(JSON.parse(datagram.payload), port, datagram.source);
      const result: QueryResult = { server: this.#options.uid, response };
      return { status: 200, body: JSON.stringify(result) };
    }
    const instance = this.#instance ?? this.#starting;
    const plugin = instance?.httpPluginAt(port);
    if (!plugin) return { failure: "closed" };
    if (path !== (plugin === "prometheus" ? "/metrics" : `/${plugin}`))
      return { status: 404, body: "404 page not found" };
    if (plugin === "prometheus") {
      const lines = [...this.#metrics].map(([name, value]) => `${name} ${value}`);
      return { status: 200, body: lines.sort().join("\n") };
    }
    if (plugin === "health" || instance!.isReady) return { status: 200, body: "OK" };
    this.#options.log('[INFO] plugin/ready: Plugins not ready: "kubernetes"');
    return { status: 503, body: "kubernetes" };
  }

  /** Returns an error if the Corefile is invalid. The previous instance then keeps serving. */
  async #load(corefile: string): Promise<string | undefined> {
    const { host, log, parts, newObjects } = this.#options;
    const { clock, random, network } = host;
    let instance: Instance;
    try {
      instance = this.#starting = new Instance(corefile, {
        parts,
        clock,
        random,
        log,
        newObjects,
        nameservers: network.resolver.nameservers,
        query: (...args) => network.dns!.query(...args),
        count: (name) => void this.#metrics.set(name, (this.#metrics.get(name) ?? 0) + 1),
      });
    } catch (error) {
      // The constructor of a student's cache may throw.
      if (!(error instanceof CorefileError)) return messageOf(error);
      return `${this.#path}:${error.line} - Error during parsing: ${error.message}`;
    }
    instance.objects?.start();
    for (let waited = 0; !instance.isReady && waited < syncTimeout; waited += 100)
      await clock.sleep(100);
    if (this.#isStopped) return undefined;
    if (!instance.isReady)
      log("[WARNING] plugin/kubernetes: starting server with unsynced Kubernetes API");
    this.#instance?.objects?.stop();
    [this.#instance, this.#starting] = [instance, undefined];
    for (const { zone, port } of instance.blocks) log(`${zone}:${port}`);
    for (const { zone, port } of instance.loopChecked) void this.#checkForLoop(zone, port);
    return undefined;
  }

  /** The `loop` plugin asks its own server for a random name, and ends the program if that query keeps coming back. */
  async #checkForLoop(zone: string, port: number): Promise<void> {
    const { host, log, exit } = this.#options;
    const name = `${host.random.int(1e9, 9e9)}.${zone === "." ? "" : zone}`;
    this.#probes.set(name, 0);
    await this.#query({ name, type: "A" }, port, "127.0.0.1");
    if (this.#probes.get(name)! <= 2) return;
    log(
      `[FATAL] plugin/loop: Loop (127.0.0.1 -> :${port}) detected for zone "${zone}", see https://coredns.io/plugins/loop#troubleshooting. Query: "A ${name}"`,
    );
    exit(1);
  }

  async #query(question: Question, port: number, client: string): Promise<DNSResponse | undefined> {
    if (this.#queue.backlog > longestBacklog) return undefined;
    await this.#queue.process();
    const seen = this.#probes.get(question.name);
    if (seen !== undefined) this.#probes.set(question.name, seen + 1);
    if (seen !== undefined && seen >= 2) return { rcode: "SERVFAIL", answers: [], ttl: 0 };
    return this.#instance?.respond(question, port, client);
  }
}
