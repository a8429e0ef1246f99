import {
  deepEqual,
  isNotFound,
  metaNamespaceKeyFunc,
  splitMetaNamespaceKey,
  type Endpoint,
  type EndpointSlice,
  type EndpointSlicePort,
  type Pod,
  type Service,
  type SharedIndexInformer,
} from "@reconcile/api";
import type { ClusterClient } from "../client/cluster-client";
import { Controller, type ControllerContext } from "./controller";
import { Expectations } from "./expectations";

const serviceNameLabel = "kubernetes.io/service-name";
const managedBy = { "endpointslice.kubernetes.io/managed-by": "endpointslice-controller.k8s.io" };
/** More than so many endpoints are split up, so that a change of one does not send all of them to every node. */
const maxEndpointsPerSlice = 100;
/** Changes of pods are collected for so many ms (`--endpointslice-updates-batch-period`): many pods start at once. */
const batchPeriod = 500;

/** Writes down which pods are behind each Service: pkg/controller/endpointslice, for IPv4 and without hints. */
export class EndpointSliceController extends Controller {
  readonly #client: ClusterClient;
  readonly #services: SharedIndexInformer<Service>;
  readonly #slices: SharedIndexInformer<EndpointSlice>;
  readonly #pods: SharedIndexInformer<Pod>;
  readonly #expectations: Expectations;

  constructor(context: ControllerContext, client: ClusterClient) {
    super(context);
    this.#client = client;
    this.#expectations = new Expectations(context.clock);
    this.#services = context.informers.for("services", () => client.services(""));
    this.#slices = context.informers.for("endpointslices", () => client.endpointSlices(""));
    this.#pods = context.informers.for("pods", () => client.pods(""));
    const changed = (service: Service) => this.enqueue(service);
    this.#services.addEventHandler({
      onAdd: changed,
      onUpdate: (_old, service) => changed(service),
      onDelete: (gone) => this.queue.add("key" in gone ? gone.key : metaNamespaceKeyFunc(gone)),
    });
    this.#slices.addEventHandler({
      onAdd: (slice) => {
        this.#expectations.creationObserved(ownerOf(slice));
        this.queue.add(ownerOf(slice));
      },
      onUpdate: () => {},
      onDelete: (gone) => {
        const slice = "key" in gone ? gone.obj : gone;
        if (slice === undefined) return;
        this.#expectations.deletionObserved(ownerOf(slice), slice.metadata?.uid ?? "");
        this.queue.add(ownerOf(slice));
      },
    });
    this.#pods.addEventHandler({
      onAdd: (pod) => this.#podChanged(pod),
      onUpdate: (old, pod) => {
        if (!deepEqual(endpointOf(old), endpointOf(pod))) this.#podChanged(pod);
        if (!deepEqual(old.metadata?.labels, pod.metadata?.labels)) this.#podChanged(old);
      },
      onDelete: (gone) => {
        const pod = "key" in gone ? gone.obj : gone;
        if (pod !== undefined) this.#podChanged(pod);
      },
    });
  }

  /** New slices come first, and those that are empty go once the new ones have been seen: an endpoint is rather in two slices than in none. */
  protected async reconcile(key: string): Promise<void> {
    if (!this.#expectations.satisfied(key)) return;
    const service = this.#services.getIndexer().getByKey(key);
    const { namespace = "" } = splitMetaNamespaceKey(key);
    const client = this.#client.endpointSlices(namespace);
    const existing = this.#slices
      .getIndexer()
      .list()
      .filter((slice) => ownerOf(slice) === key);
    const { updated, created, obsolete } = planOf(
      existing,
      service?.spec?.selector === undefined ? new Map() : this.#endpointsOf(service),
    );
    for (const slice of updated) await client.update(slice);
    if (created.length > 0 && service !== undefined) {
      this.#expectations.expectCreations(key, created.length);
      for (const [i, slice] of created.entries())
        try {
          await client.create(withOwner(slice, service));
        } catch (error) {
          // Of those that were not tried, no event will come.
          for (let left = i; left < created.length; left++)
            this.#expectations.creationObserved(key);
          throw error;
        }
      return;
    }
    this.#expectations.expectDeletions(
      key,
      obsolete.map(({ metadata }) => metadata?.uid ?? ""),
    );
    for (const { metadata } of obsolete)
      try {
        await client.delete(metadata?.name ?? "");
      } catch (error) {
        this.#expectations.deletionObserved(key, metadata?.uid ?? "");
        if (!isNotFound(error)) throw error;
      }
  }

  /** The Service's endpoints by the ports that they have in common: a port may have a name that means another number in each pod. */
  #endpointsOf({ metadata, spec }: Service): Map<string, Endpoint[]> {
    const found = new Map<string, Endpoint[]>();
    for (const pod of this.#pods.getIndexer().list()) {
      if (pod.metadata?.namespace !== metadata?.namespace || !selects(spec, pod)) continue;
      const endpoint = endpointOf(pod, spec?.publishNotReadyAddresses);
      if (endpoint === undefined) continue;
      const ports = JSON.stringify(portsOf(spec, pod));
      const others = found.get(ports);
      if (others === undefined) found.set(ports, [endpoint]);
      else others.push(endpoint);
    }
    return found;
  }

  #podChanged(pod: Pod): void {
    for (const service of this.#services.getIndexer().list())
      if (service.metadata?.namespace === pod.metadata?.namespace && selects(service.spec, pod))
        this.queue.addAfter(metaNamespaceKeyFunc(service), batchPeriod);
  }
}

interface Plan {
  readonly updated: readonly EndpointSlice[];
  readonly created: readonly EndpointSlice[];
  readonly obsolete: readonly EndpointSlice[];
}

/** Leaves every endpoint in the slice where it is, and fills up slices with new ones before it makes another. */
function planOf(
  existing: readonly EndpointSlice[],
  wanted: ReadonlyMap<string, readonly Endpoint[]>,
): Plan {
  const plan = { updated: [], created: [], obsolete: [] } as Record<keyof Plan, EndpointSlice[]>;
  const slicesOf = new Map<string, EndpointSlice[]>();
  for (const slice of existing) {
    const ports = JSON.stringify(slice.ports ?? []);
    if (wanted.has(ports)) slicesOf.set(ports, [...(slicesOf.get(ports) ?? []), slice]);
    else plan.obsolete.push(slice);
  }
  for (const [ports, endpoints] of wanted) {
    const left = new Map(endpoints.map((endpoint) => [endpoint.targetRef?.uid, endpoint]));
    const kept = (slicesOf.get(ports) ?? []).map((slice) => {
      const here = slice.endpoints.flatMap(({ targetRef }) => {
        const endpoint = left.get(targetRef?.uid);
        left.delete(targetRef?.uid);
        return endpoint ?? [];
      });
      return { slice, here };
    });
    const rest = [...left.values()];
    for (const { slice, here } of kept) {
      here.push(...rest.splice(0, maxEndpointsPerSlice - here.length));
      if (here.length === 0) plan.obsolete.push(slice);
      else if (!deepEqual(here, slice.endpoints)) plan.updated.push({ ...slice, endpoints: here });
    }
    while (rest.length > 0)
      plan.created.push({
        addressType: "IPv4",
        endpoints: rest.splice(0, maxEndpointsPerSlice),
        ports: JSON.parse(ports) as EndpointSlicePort[],
      });
  }
  return plan;
}

function withOwner(slice: EndpointSlice, { metadata }: Service): EndpointSlice {
  const { name = "", namespace = "", uid = "" } = metadata ?? {};
  const owner = { apiVersion: "v1", kind: "Service", name, uid };
  return {
    ...slice,
    metadata: {
      generateName: `${name}-`,
      namespace,
      labels: { ...managedBy, [serviceNameLabel]: name },
      ownerReferences: [{ ...owner, controller: true, blockOwnerDeletion: true }],
    },
  };
}

/** The key of a slice's Service. */
function ownerOf({ metadata }: EndpointSlice): string {
  return `${metadata?.namespace ?? ""}/${metadata?.labels?.[serviceNameLabel] ?? ""}`;
}

function selects(spec: Service["spec"], { metadata }: Pod): boolean {
  const selector = Object.entries(spec?.selector ?? {});
  return selector.length > 0 && selector.every(([key, value]) => metadata?.labels?.[key] === value);
}

/** Undefined for a pod that has no address, or has ended. */
function endpointOf(
  { metadata, spec, status }: Pod,
  publishNotReadyAddresses = false,
): Endpoint | undefined {
  if (!status?.podIP || status.phase === "Succeeded" || status.phase === "Failed") return undefined;
  const serving =
    status.conditions?.some(({ type, status }) => type === "Ready" && status === "True") ?? false;
  const terminating = metadata?.deletionTimestamp !== undefined;
  const { name = "", namespace = "", uid = "" } = metadata ?? {};
  return {
    addresses: [status.podIP],
    conditions: {
      ready: publishNotReadyAddresses || (serving && !terminating),
      serving,
      terminating,
    },
    ...(spec?.nodeName && { nodeName: spec.nodeName }),
    targetRef: { kind: "Pod", namespace, name, uid },
  };
}

/** The Service's ports as numbers of this pod. */
function portsOf(spec: Service["spec"], pod: Pod): EndpointSlicePort[] {
  const named = (pod.spec?.containers ?? []).flatMap(({ ports = [] }) => ports);
  return (spec?.ports ?? []).flatMap(({ name = "", protocol = "TCP", port, targetPort = port }) => {
    const number =
      typeof targetPort === "number"
        ? targetPort
        : named.find((one) => one.name === targetPort && (one.protocol ?? "TCP") === protocol)
            ?.containerPort;
    return number === undefined ? [] : [{ name, port: number, protocol }];
  });
}
