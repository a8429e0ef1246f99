import {
  deepEqual,
  isNotFound,
  splitMetaNamespaceKey,
  type Endpoint,
  type EndpointSlice,
  type EndpointSlicePort,
  type Pod,
  type Service,
  type SharedIndexInformer,
} from "@reconcile/api";
import type { ClusterClient } from "@/cluster/basics/client/cluster-client";
import { onChange } from "@/cluster/basics/client/on-change";
import { Controller, type ControllerContext } from "@/cluster/basics/client/controller";
import { Expectations } from "./expectations";
import {
  endpointsByPorts,
  followServices,
  hasSelector,
  inheritedLabels,
  serviceNameLabel,
  sliceManagerLabel,
} from "@/cluster/basics/objects/service-pods";

const manager = "endpointslice-controller.k8s.io";
/** More than so many endpoints are split up, so that a change of one does not send all of them to every node. */
const maxEndpointsPerSlice = 100;

/** Writes down which pods are behind each Service: pkg/controller/endpointslice, for IPv4. */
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
    followServices(this.#services, this.#pods, this.queue);
    onChange(this.#slices, (slice, old, isDeleted) => {
      const key = ownerOf(slice);
      if (key === undefined || (old && !isDeleted)) return;
      if (isDeleted) this.#expectations.deletionObserved(key, slice.metadata?.uid ?? "");
      else this.#expectations.creationObserved(key);
      this.queue.add(key);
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
    const isManaged = service !== undefined && hasSelector(service);
    const wanted = isManaged
      ? endpointsByPorts(service, this.#pods.getIndexer().list())
      : new Map();
    // A Service without pods has one empty slice.
    if (isManaged && wanted.size === 0) wanted.set("[]", []);
    const { updated, created, obsolete } = planOf(existing, wanted, service && labelsFor(service));
    for (const slice of updated) await client.update(slice);
    if (created.length > 0 && service !== undefined) {
      this.#expectations.expectCreations(key, created.length);
      for (const [i, slice] of created.entries()) {
        try {
          await client.create(withOwner(slice, service));
        } catch (error) {
          // Of those that were not tried, no event will come.
          for (let left = i; left < created.length; left++)
            this.#expectations.creationObserved(key);
          throw error;
        }
      }
      return;
    }
    this.#expectations.expectDeletions(
      key,
      obsolete.map(({ metadata }) => metadata?.uid ?? ""),
    );
    for (const { metadata } of obsolete) {
      try {
        await client.delete(metadata?.name ?? "");
      } catch (error) {
        this.#expectations.deletionObserved(key, metadata?.uid ?? "");
        if (!isNotFound(error)) throw error;
      }
    }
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
  labels: Record<string, string> | undefined,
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
      const isPlaceholder = endpoints.length === 0 && slice === kept[0]?.slice;
      if (here.length === 0 && !isPlaceholder) plan.obsolete.push(slice);
      else if (!deepEqual([here, labels], [slice.endpoints, slice.metadata?.labels]))
        plan.updated.push({ ...slice, metadata: { ...slice.metadata, labels }, endpoints: here });
    }
    for (let count = kept.length; rest.length > 0 || count === 0; count++) {
      plan.created.push({
        addressType: "IPv4",
        endpoints: rest.splice(0, maxEndpointsPerSlice),
        ports: JSON.parse(ports) as EndpointSlicePort[],
      });
    }
  }
  // As upstream does, it reuses a slice rather than create one and delete another.
  while (plan.created.length > 0 && plan.obsolete.length > 0) {
    plan.updated.push({
      ...plan.created.pop()!,
      metadata: { ...plan.obsolete.pop()!.metadata, labels },
    });
  }
  return plan;
}

function labelsFor(service: Service): Record<string, string> {
  const name = service.metadata?.name ?? "";
  return { ...inheritedLabels(service), [sliceManagerLabel]: manager, [serviceNameLabel]: name };
}

function withOwner(slice: EndpointSlice, service: Service): EndpointSlice {
  const { name = "", namespace = "", uid = "" } = service.metadata ?? {};
  const owner = { apiVersion: "v1", kind: "Service", name, uid };
  return {
    ...slice,
    metadata: {
      generateName: `${name}-`,
      namespace,
      labels: labelsFor(service),
      ownerReferences: [{ ...owner, controller: true, blockOwnerDeletion: true }],
    },
  };
}

/** The key of a slice's Service. Undefined for a slice that somebody else manages. */
function ownerOf({ metadata }: EndpointSlice): string | undefined {
  if (metadata?.labels?.[sliceManagerLabel] !== manager) return undefined;
  return `${metadata?.namespace ?? ""}/${metadata?.labels?.[serviceNameLabel] ?? ""}`;
}
