import type { ProcessHandle, Simulation } from "@/lib/sim";
import type { Capabilities, Json, KubernetesObject, PeerCertificate } from "@reconcile/api";
import { ApiServer, type ApiServerOptions } from "./apiserver/api-server";
import { ApiClient } from "./apiserver/client";
import { FaultPlan } from "./apiserver/faults";
import { ObjectStore } from "./apiserver/object-store";
import type { ApiRequest } from "./apiserver/request";
import { standardResources, type ResourceDefinition } from "./apiserver/resources/definitions";
import { ServerView } from "./apiserver/server-view";
import { prefixOf } from "./apiserver/strategy";
import { GarbageCollector } from "./garbage-collector";
import { HollowNodes, type HollowNodesOptions } from "./hollow-nodes";
import { HttpClient } from "./http/client";
import { HttpServer } from "./http/server";

export interface WorldOptions extends Pick<ApiServerOptions, "resources" | "admission"> {
  readonly store?: ObjectStore;
  /** Whether objects are deleted that have lost their owners, as the controller manager does it; a moment after each change. */
  readonly collectsGarbage?: boolean;
  /** Nodes on which pods start, get ready and end; without them, nothing happens to pods. */
  readonly runsPods?: HollowNodesOptions;
  /** What the trace shows of the world, besides the server's last requests. */
  readonly show?: () => Json;
}

/** So many ms after a change it is looked whether something has lost its owners. */
const collectionDelay = 50;

/** How soon a component gives up on a request, and notices that its watch is dead, in ms. */
const timeouts = { timeout: 5_000, readIdleTimeout: 3_000, pingTimeout: 1_500 };

/**
 * An API server as the process `apiserver` of a simulation, for components that are to be tested. It can crash and be cut off like any other
 * process; what is stored stays.
 */
export class World {
  readonly store: ObjectStore;
  /** What is to go wrong with the next requests that come over the network. */
  readonly faults = new FaultPlan();
  /** The test's own client, of a server of its own: no network, no time passes, and nothing goes wrong unless {@link hand} does it. */
  readonly client: ApiClient;
  /** That server's watches, and how far it has come. */
  readonly hand: ServerView;
  /** All requests that came over the network. */
  readonly requests: ApiRequest[] = [];
  readonly process: ProcessHandle<ApiServerLife>;
  readonly #sim: Simulation;
  readonly #shows: () => Json;

  constructor(
    sim: Simulation,
    {
      store = new ObjectStore(),
      collectsGarbage = false,
      runsPods,
      show = () => null,
      ...options
    }: WorldOptions = {},
  ) {
    this.#sim = sim;
    this.#shows = show;
    this.store = store;
    this.hand = new ServerView(store, "test");
    this.client = new ApiClient(new ApiServer(sim, this.hand, options).handle);
    if (runsPods !== undefined) new HollowNodes(this.client, store, sim.clock, runsPods);
    if (collectsGarbage) this.#collectGarbage(sim, options.resources ?? standardResources);
    this.process = sim.spawn(
      "apiserver",
      (capabilities) =>
        new ApiServerLife(capabilities, new ServerView(store), {
          ...options,
          faults: this.faults,
          onRequest: (request) => this.requests.push(request),
        }),
      {
        observe: ({ view }) => this.#stateOf(view),
      },
    );
  }

  /** Shows in the trace what the test's own {@link client} has changed; a change by a process shows itself. */
  show(): void {
    const { server } = this;
    this.#sim.state("apiserver", this.#sim.keepsTrace ? this.#stateOf(server) : null);
  }

  #stateOf(view: ServerView): Json {
    return {
      revision: view.revision,
      watches: view.watches,
      requests: this.requests.slice(-8).map(lineOf),
      shows: this.#shows(),
    };
  }

  /** The server's present life: how far it has come, and its watches. */
  get server(): ServerView {
    if (this.process.component === undefined) throw new Error("the API server is down");
    return this.process.component.view;
  }

  /** What is stored of a resource, in the order of namespaces and names. */
  objects<T extends KubernetesObject>(resource: string, group = ""): T[] {
    return this.store
      .range(prefixOf({ group, resource }))
      .map(({ value }) => JSON.parse(value) as T);
  }

  #collectGarbage({ clock }: Simulation, resources: readonly ResourceDefinition[]): void {
    const collector = new GarbageCollector(this.client, this.store, resources);
    let due = false;
    this.store.follow("garbage-collector", {
      revision: Infinity,
      tell: () => {
        if (due) return;
        due = true;
        clock.setTimer(collectionDelay, () => {
          due = false;
          return collector.collect();
        });
      },
    });
  }
}

/** `update deployments/status default/web` */
export function lineOf({ verb, resource, namespace, name }: ApiRequest): string {
  const where = namespace && name ? `${namespace}/${name}` : namespace || name;
  return where === "" ? `${verb} ${resource}` : `${verb} ${resource} ${where}`;
}

class ApiServerLife {
  readonly view: ServerView;
  readonly #http: HttpServer;

  constructor(capabilities: Capabilities, view: ServerView, options: ApiServerOptions) {
    this.view = view;
    this.#http = new HttpServer(capabilities, new ApiServer(capabilities, view, options).handle);
  }

  start(): void {}

  onMessage(from: string, message: Json): void {
    this.#http.onMessage(from, message);
  }
}

/** A component's way to the API server over the network. Hand every message that its process gets to {@link onMessage}. */
export class RemoteApi {
  readonly client: ApiClient;
  readonly #http: HttpClient;

  /** @param peer what the client certificate says */
  constructor(capabilities: Capabilities, peer?: PeerCertificate, server = "apiserver") {
    this.#http = new HttpClient(capabilities, server, timeouts);
    this.client = new ApiClient(this.#http.roundTrip, peer);
  }

  onMessage(from: string, message: Json): boolean {
    return this.#http.onMessage(from, message);
  }
}
