import {
  getControllerOf,
  newServiceUnavailable,
  RpcError,
  type AsyncComponent,
  type Capabilities,
  type Json,
  type KubernetesObject,
  type ListOptions,
  type ResourceInterface,
} from "@reconcile/api";
import type { ResourcePath } from "@/labs/world/apiserver/client";
import { RpcClient } from "@/labs/world/rpc/rpc";
import { RemoteApi } from "@/labs/world/world";
import type * as solution from "./solution";
import { isFailedRequest } from "./failed-request";
import { ObjectCache } from "./object-cache";
import type { Api, EtcdClient, EtcdCluster } from "./starter/cluster";

export const etcdService = "etcdserverpb.Cluster";

/** What runs in the process: the student's modules, or the reference's. */
export type OperatorModules = Pick<typeof solution, "operator">;

export interface OperatorHooks {
  readonly etcdClusters: ResourcePath;
  readonly now: () => string;
  /** Whether this request, such as `create pods` or `snapshotSave`, fails without reaching its server. */
  readonly refuses: (request: string) => boolean;
  /** Called behind each request that has changed something. */
  readonly onWrite: (write: string) => Promise<void> | void;
  /** Called behind each pass, with why it failed. */
  readonly onPass: (error: string | undefined) => void;
  /** Returns the client that the operator gets in place of this one. */
  readonly guard: <T extends object>(client: T) => T;
}

interface Timer {
  readonly at: number;
  readonly stop: () => void;
}

type Call = (...args: unknown[]) => Promise<unknown>;

/** A failed pass is tried again after so many ms; a work queue would wait longer each time. */
const retryDelay = 500;

const looks = new Set(["get", "list", "watch", "memberList"]);

/**
 * What controller-runtime does around a Reconcile: it watches the clusters and what they own, and calls `reconcile` with the name of the
 * cluster that is concerned, never twice at the same time.
 */
export class OperatorProcess implements AsyncComponent {
  readonly #api: Api;
  readonly #cap: Capabilities;
  readonly #hooks: OperatorHooks;
  readonly #remote: RemoteApi;
  readonly #rpc: RpcClient;
  readonly #reconcile: OperatorModules["operator"]["reconcile"];
  readonly #caches: ObjectCache<KubernetesObject>[] = [];
  readonly #waiting = new Set<string>();
  /** When clusters are due that nobody has told of: one time each, the earliest. */
  readonly #due = new Map<string, Timer>();
  #wake = () => {};
  #last: Json = null;
  /** The clusters that this pass has read since it last wrote a status, and their statuses then. */
  readonly #read = new Map<EtcdCluster, string | undefined>();
  #hasUnwrittenStatus = false;

  constructor(cap: Capabilities, modules: OperatorModules, hooks: OperatorHooks) {
    this.#cap = cap;
    this.#hooks = hooks;
    this.#reconcile = modules.operator.reconcile;
    this.#remote = new RemoteApi(cap);
    this.#rpc = new RpcClient(cap, "etcd", { timeout: 1_000 });
    const { client } = this.#remote;
    const cached = <T extends KubernetesObject>(
      resource: string,
      keyOf: (object: T) => string | undefined,
      path: ResourcePath = { resource },
    ): ResourceInterface<T> => {
      const server = client.resource<T>(path, "default");
      const cache = new ObjectCache<T>(server, cap.clock, (object) => this.#add(keyOf(object)));
      this.#caches.push(cache as unknown as ObjectCache<KubernetesObject>);
      const counted = this.#counted(server, resource, {
        list: (options: ListOptions) => cache.list(options),
      });
      return hooks.guard(counted);
    };
    const ownerOf = (object: KubernetesObject) =>
      getControllerOf(object)?.name ?? object.metadata?.labels?.etcd;
    this.#api = {
      clusters: cached("etcdclusters", ({ metadata }) => metadata?.name, hooks.etcdClusters),
      services: cached("services", ownerOf),
      claims: cached("persistentvolumeclaims", ownerOf),
      pods: cached("pods", ownerOf),
      etcd: this.#counted(this.#rpc.service<EtcdClient>(etcdService), ""),
      now: hooks.now,
    };
  }

  onMessage(from: string, message: Json): void {
    if (!this.#rpc.onMessage(from, message)) this.#remote.onMessage(from, message);
  }

  async start(): Promise<void> {
    await Promise.all([...this.#caches.map((cache) => cache.run()), this.#work()]);
  }

  /** Whether the last pass changed the status of a cluster that it had read, and did not write it. */
  get hasUnwrittenStatus(): boolean {
    return this.#hasUnwrittenStatus;
  }

  show(): Json {
    return { waiting: [...this.#waiting], last: this.#last };
  }

  #add(name: string | undefined): void {
    if (name === undefined) return;
    this.#waiting.add(name);
    this.#wake();
  }

  #addAfter(name: string, delay: number): void {
    const at = this.#cap.clock.now() + delay;
    const known = this.#due.get(name);
    if (known !== undefined && known.at <= at) return;
    known?.stop();
    const timer = this.#cap.clock.setTimer(delay, () => {
      this.#due.delete(name);
      this.#add(name);
    });
    this.#due.set(name, { at, stop: () => timer.stop() });
  }

  async #work(): Promise<void> {
    await Promise.all(this.#caches.map((cache) => cache.synced));
    for (;;) {
      const [name] = this.#waiting;
      if (name === undefined) {
        await new Promise<void>((resolve) => {
          this.#wake = resolve;
        });
        continue;
      }
      this.#waiting.delete(name);
      this.#read.clear();
      await this.#pass(name);
      this.#hasUnwrittenStatus = [...this.#read].some(
        ([cluster, status]) => JSON.stringify(cluster.status) !== status,
      );
    }
  }

  async #pass(name: string): Promise<void> {
    try {
      // A student's function may return nothing yet.
      const result = (await this.#reconcile(this.#api, name)) as
        { requeueAfter?: number } | undefined;
      if (result?.requeueAfter !== undefined) this.#addAfter(name, result.requeueAfter);
      this.#last =
        result?.requeueAfter === undefined ? "done" : `again in ${result.requeueAfter} ms`;
      this.#hooks.onPass(undefined);
    } catch (error) {
      if (!isFailedRequest(error)) throw error;
      this.#addAfter(name, retryDelay);
      this.#last = (error as Error).message;
      this.#hooks.onPass((error as Error).message);
    }
  }

  /** The same client, that tells what it has changed. */
  #counted<T extends object>(client: T, resource: string, instead: object = {}): T {
    const wrappers = new Map<string | symbol, unknown>();
    return new Proxy(client, {
      get: (target, method) => {
        if (method in instead) return instead[method as never];
        let member = wrappers.get(method);
        if (member !== undefined) return member;
        member = target[method as keyof T];
        if (typeof member !== "function") return member;
        const wrapper = this.#wrap(member.bind(target) as Call, String(method), resource);
        wrappers.set(method, wrapper);
        return wrapper;
      },
    });
  }

  /** Wraps one method of a client, so that the test can refuse its calls and sees its writes. */
  #wrap(call: Call, method: string, resource: string): Call {
    const request = `${method} ${resource}`.trim();
    const writes = !looks.has(method);
    return async (...args) => {
      if (request === "updateStatus etcdclusters") this.#read.clear();
      if (this.#hooks.refuses(request)) {
        throw resource === ""
          ? new RpcError("UNAVAILABLE", "etcdserver: request timed out")
          : newServiceUnavailable("the API server is overloaded");
      }
      const result = await call(...args);
      if (request === "get etcdclusters") {
        const cluster = result as EtcdCluster;
        this.#read.set(cluster, JSON.stringify(cluster.status));
      }
      if (!writes) return result;
      const [first] = args;
      const name = typeof first === "string" ? first : nameIn(first);
      await this.#hooks.onWrite(name === "" ? request : `${request} ${name}`);
      return result;
    };
  }
}

const nameIn = (object: unknown): string => (object as KubernetesObject).metadata?.name ?? "";
