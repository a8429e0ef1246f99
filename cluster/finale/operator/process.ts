/** The operator's process. Like controller-runtime's manager, it runs informers and a queue for a student's `reconcile`. */
import {
  deepCopy,
  getControllerOf,
  parseLabelSelector,
  type AsyncComponent,
  type Capabilities,
  type Json,
  type KubernetesObject,
  type ListOptions,
  type ResourceInterface,
} from "@reconcile/api";
import { RESTClusterClient } from "@/cluster/basics/client/client";
import type { ClusterClient } from "@/cluster/basics/client/cluster-client";
import { Controller, type ControllerContext } from "@/cluster/basics/client/controller";
import { InformerFactory } from "@/cluster/basics/client/informer-factory";
import { onChange } from "@/cluster/basics/client/on-change";
import type { ClientParts } from "@/cluster/basics/client/parts";
import { linkModule, type ModuleTable, type Replacements } from "@/cluster/live/linker/link";
import { moduleId } from "@/cluster/live/linker/module-id";
import { createForwarder } from "@/cluster/session/demonstration/watch";
import {
  etcdClusterKind,
  nameOf,
  type Api,
  type EtcdClient,
} from "@/labs/operator/solution/cluster";
import type { reconcile } from "@/labs/operator/solution/operator";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import { RpcClient } from "@/labs/world/rpc/rpc";

/** The operator's process, and the one that stands for all of etcd's members. */
export const processNames = { operator: "etcd-operator", etcd: "db" };
export const etcdService = "etcdserverpb.Cluster";

const identity = { commonName: "system:serviceaccount:default:etcd-operator", organizations: [] };

type Reconcile = typeof reconcile;

/** Each call evaluates the student's modules again, so their variables don't survive a restart. */
export function linkReconcile(table: ModuleTable, replacements: Replacements): Reconcile {
  const linked = linkModule(table, replacements, moduleId("operator", "operator"));
  return (linked as { readonly reconcile: Reconcile }).reconcile;
}

export class OperatorProcess implements AsyncComponent {
  readonly #client: ClusterClient;
  readonly #etcd: RpcClient;
  readonly #informers: InformerFactory;
  readonly #controller: EtcdClusterController;

  constructor(capabilities: Capabilities, parts: ClientParts, reconcile: Reconcile) {
    const { clock, log } = capabilities;
    this.#client = new RESTClusterClient(capabilities, identity, parts.probe);
    this.#etcd = new RpcClient(capabilities, processNames.etcd, { timeout: 1_000 });
    this.#informers = new InformerFactory(capabilities, parts);
    this.#controller = new EtcdClusterController(
      { clock, log, parts, informers: this.#informers },
      this.#client.for(EtcdClusterController),
      this.#etcd.service<EtcdClient>(etcdService),
      reconcile,
    );
  }

  async start(): Promise<void> {
    await Promise.all([this.#informers.run(), this.#controller.run(1)]);
  }

  onMessage(from: string, message: Json): void {
    if (!this.#etcd.onMessage(from, message)) this.#client.onMessage(from, message);
  }
}

/** Queues an EtcdCluster when it changes, or an object that it owns. */
class EtcdClusterController extends Controller {
  readonly #api: Api;
  readonly #reconcile: Reconcile;

  constructor(
    context: ControllerContext,
    client: ClusterClient,
    etcd: EtcdClient,
    reconcile: Reconcile,
  ) {
    super(context);
    const { group, version } = etcdClusterKind;
    const ownerOf = (object: KubernetesObject) => getControllerOf(object)?.name;
    this.#reconcile = reconcile;
    this.#api = {
      clusters: this.#watch(
        "etcdclusters",
        client.resource(group, version, "etcdclusters", "default"),
        nameOf,
      ),
      services: this.#watch("services", client.services("default"), ownerOf),
      claims: this.#watch("persistentvolumeclaims", client.claims("default"), ownerOf),
      pods: this.#watch("pods", client.pods("default"), ownerOf),
      etcd,
      now: () => timestamp(context.clock.now()),
    };
  }

  protected async reconcile(key: string): Promise<void> {
    const name = key.slice(key.indexOf("/") + 1);
    // A draft may return nothing.
    const delay = (await this.#reconcile(this.#api, name))?.requeueAfter;
    if (delay !== undefined) this.queue.addAfter(key, delay);
  }

  /** Starts an informer for a resource, and returns a client whose lists come from its cache. */
  #watch<T extends KubernetesObject>(
    resource: string,
    server: ResourceInterface<T>,
    findCluster: (object: T) => string | undefined,
  ): ResourceInterface<T> {
    const informer = this.context.informers.for(resource, () => server);
    onChange(informer, (object) => {
      const name = findCluster(object);
      if (name !== undefined) this.queue.add(`default/${name}`);
    });
    const list = async ({ labelSelector = "" }: ListOptions) => {
      const selector = parseLabelSelector(labelSelector);
      const all = informer.getIndexer().list();
      const selected = all.filter(({ metadata }) => selector.matches(metadata?.labels));
      const items = selected.toSorted((a, b) => (nameOf(a) < nameOf(b) ? -1 : 1));
      return { metadata: {}, items: deepCopy(items) };
    };
    return Object.defineProperty(createForwarder(server), "list", {
      value: list,
      configurable: true,
    });
  }
}
