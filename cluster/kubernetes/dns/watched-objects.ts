import type {
  Capabilities,
  Clock,
  EndpointSlice,
  KubernetesObject,
  ListerWatcher,
  Namespace,
  Service,
  SharedIndexInformer,
} from "@reconcile/api";
import type { ClusterClient } from "@/cluster/basics/client/cluster-client";
import type { ControllerTools } from "@/cluster/basics/client/parts";
import { serviceNameLabel } from "@/cluster/basics/objects/service-pods";
import { messageOf } from "@/lib/contract/message-of";
import type { ClusterObjects } from "./plugins";

export interface WatchOptions {
  readonly capabilities: Pick<Capabilities, "clock" | "random" | "log">;
  readonly informer: ControllerTools["informer"];
  readonly client: ClusterClient;
  /** Whether the pod's packets get to the Service `kubernetes`. */
  readonly reachesApiServer: () => Promise<boolean>;
  /** Whether the server stops answering while its requests to the API server fail. */
  readonly needsApiServer: boolean;
  readonly log: (line: string) => void;
}

/** In ms. */
const dialTimeout = 5_000;
const confirmPeriod = 5_000;

const byService = ({ metadata }: EndpointSlice) => [
  `${metadata?.namespace}/${metadata?.labels?.[serviceNameLabel]}`,
];

/** The informers of one DNS server. They keep their objects when the API server goes away. */
export class WatchedObjects implements ClusterObjects {
  distrust: string | undefined;
  readonly #options: WatchOptions;
  readonly #clock: Clock;
  readonly #services: SharedIndexInformer<Service>;
  readonly #slices: SharedIndexInformer<EndpointSlice>;
  readonly #namespaces: SharedIndexInformer<Namespace>;
  readonly #informers: readonly Pick<SharedIndexInformer<never>, "run" | "stop" | "hasSynced">[];
  #isStopped = false;

  constructor(options: WatchOptions) {
    const { client, informer } = options;
    const { clock, random, log } = options.capabilities;
    this.#options = options;
    this.#clock = clock;
    const watch = <T extends KubernetesObject>(kind: string, resource: ListerWatcher<T>) => ({
      clock,
      random,
      log,
      listerWatcher: {
        list: (list) => this.#call(`list *v1.${kind}`, () => resource.list(list)),
        watch: (list) => this.#call(`watch *v1.${kind}`, () => resource.watch(list)),
      } satisfies ListerWatcher<T>,
    });
    this.#services = informer<Service>(watch("Service", client.services("")));
    this.#slices = informer<EndpointSlice>({
      ...watch("EndpointSlice", client.endpointSlices("")),
      indexers: { byService },
    });
    this.#namespaces = informer<Namespace>(watch("Namespace", client.namespaces()));
    this.#informers = [this.#services, this.#slices, this.#namespaces];
  }

  start(): void {
    for (const informer of this.#informers) void informer.run();
    if (this.#options.needsApiServer) void this.#keepConfirming();
  }

  stop(): void {
    this.#isStopped = true;
    for (const informer of this.#informers) informer.stop();
  }

  hasSynced(): boolean {
    return this.#informers.every((informer) => informer.hasSynced());
  }

  hasNamespace(name: string): boolean {
    return this.#namespaces.getIndexer().getByKey(name) !== undefined;
  }

  service(namespace: string, name: string): Service | undefined {
    return this.#services.getIndexer().getByKey(`${namespace}/${name}`);
  }

  slicesOf({ metadata }: Service): readonly EndpointSlice[] {
    const key = `${metadata?.namespace}/${metadata?.name}`;
    return this.#slices.getIndexer().byIndex("byService", key);
  }

  async #keepConfirming(): Promise<void> {
    const namespaces = this.#options.client.namespaces();
    // The client would retry for a minute.
    const deadline = async () => {
      await this.#clock.sleep(confirmPeriod);
      throw new Error("context deadline exceeded");
    };
    const confirm = () => Promise.race([namespaces.list({ limit: 1 }), deadline()]);
    while (!this.#isStopped) {
      this.distrust = await this.#call("confirm the records", confirm).then(
        () => undefined,
        () => "the API server has not confirmed the records",
      );
      await this.#clock.sleep(confirmPeriod);
    }
  }

  async #call<T>(action: string, request: () => Promise<T>): Promise<T> {
    const { reachesApiServer, log } = this.#options;
    try {
      if (await reachesApiServer()) return await request();
      await this.#clock.sleep(dialTimeout);
      throw new Error("dial tcp 10.96.0.1:443: i/o timeout");
    } catch (error) {
      log(`[ERROR] plugin/kubernetes: failed to ${action}: ${messageOf(error)}`);
      throw error;
    }
  }
}
