import { deepEqual, splitMetaNamespaceKey } from "@reconcile/api";
import type {
  Endpoint,
  EndpointPort,
  Endpoints,
  EndpointSubset,
  Pod,
  Service,
  SharedIndexInformer,
} from "@reconcile/api";
import type { ClusterClient } from "@/cluster/basics/client/cluster-client";
import { onChange } from "@/cluster/basics/client/on-change";
import { Controller, type ControllerContext } from "@/cluster/basics/client/controller";
import { ignoreNotFound } from "@/cluster/basics/objects/objects";
import {
  endpointsByPorts,
  followServices,
  hasSelector,
  inheritedLabels,
} from "@/cluster/basics/objects/service-pods";

const managerLabel = "endpoints.kubernetes.io/managed-by";
const overCapacity = "endpoints.kubernetes.io/over-capacity";
const maxAddresses = 1_000;

/** Keeps the older Endpoints object of each Service that has a selector (pkg/controller/endpoint). */
export class EndpointsController extends Controller {
  readonly #client: ClusterClient;
  readonly #services: SharedIndexInformer<Service>;
  readonly #endpoints: SharedIndexInformer<Endpoints>;
  readonly #pods: SharedIndexInformer<Pod>;
  /** Services whose deletion also deletes their Endpoints, even hand-made ones. */
  readonly #known = new Set<string>();

  constructor(context: ControllerContext, client: ClusterClient) {
    super(context);
    this.#client = client;
    this.#services = context.informers.for("services", () => client.services(""));
    this.#endpoints = context.informers.for("endpoints", () => client.endpoints(""));
    this.#pods = context.informers.for("pods", () => client.pods(""));
    followServices(this.#services, this.#pods, this.queue);
    onChange(this.#endpoints, (endpoints, old, isDeleted) => {
      if (!old || isDeleted) this.enqueue(endpoints);
    });
  }

  protected async reconcile(key: string): Promise<void> {
    const { namespace = "", name } = splitMetaNamespaceKey(key);
    const client = this.#client.endpoints(namespace);
    const service = this.#services.getIndexer().getByKey(key);
    const current = this.#endpoints.getIndexer().getByKey(key);
    if (!service) {
      if (current && (this.#known.has(key) || current.metadata?.labels?.[managerLabel]))
        await client.delete(name).catch(ignoreNotFound);
      this.#known.delete(key);
      return;
    }
    this.#known.add(key);
    if (!hasSelector(service)) return;
    const { subsets, isTruncated } = subsetsOf(service, this.#pods.getIndexer().list());
    const labels = { ...inheritedLabels(service), [managerLabel]: "endpoint-controller" };
    if (deepEqual([subsets, labels], [current?.subsets ?? [], current?.metadata?.labels])) return;
    const { [overCapacity]: _, ...annotations } = current?.metadata?.annotations ?? {};
    if (isTruncated) annotations[overCapacity] = "truncated";
    const wanted = {
      metadata: {
        ...current?.metadata,
        name,
        labels,
        annotations: Object.keys(annotations).length > 0 ? annotations : undefined,
      },
      ...(subsets.length > 0 && { subsets }),
    };
    await (current ? client.update(wanted) : client.create(wanted));
  }
}

function subsetsOf(service: Service, pods: readonly Pod[]) {
  let room = maxAddresses;
  const subsets: EndpointSubset[] = [];
  const addressesOf = (endpoints: readonly Endpoint[], isReady: boolean) =>
    endpoints
      .filter(({ conditions }) => conditions?.ready === isReady)
      .filter(({ conditions }) => (isReady || !conditions?.terminating) && room-- > 0)
      .map(({ addresses: [ip = ""], hostname, nodeName, targetRef }) => ({
        ip,
        targetRef,
        ...(hostname && { hostname }),
        ...(nodeName && { nodeName }),
      }));
  for (const [json, endpoints] of endpointsByPorts(service, pods)) {
    const ports = (JSON.parse(json) as EndpointPort[]).map(({ name, ...port }) =>
      name ? { name, ...port } : port,
    );
    if (ports.length === 0 && service.spec?.ports?.length) continue;
    const addresses = addressesOf(endpoints, true);
    const notReadyAddresses = addressesOf(endpoints, false);
    if (addresses.length + notReadyAddresses.length > 0) {
      subsets.push({
        ...(addresses.length > 0 && { addresses }),
        ...(notReadyAddresses.length > 0 && { notReadyAddresses }),
        ...(ports.length > 0 && { ports }),
      });
    }
  }
  return { subsets, isTruncated: room < 0 };
}
