import { deepEqual, type EndpointSlice, type Service } from "@reconcile/api";
import { rulesByAddress } from "./addresses";
import type { Chain, RuleTable } from "./netfilter";
import {
  endpointKey,
  endpointsOf,
  servicePortsOf,
  type EndpointInfo,
  type NodeInfo,
  type ServicePortInfo,
} from "./service_info";

/** The label that names an EndpointSlice's Service. */
const serviceNameLabel = "kubernetes.io/service-name";

/**
 * Keeps the kernel's rules in sync with Services and EndpointSlices. Objects are identified by keys
 * of the form `namespace/name`.
 */
export class Proxier {
  readonly #node: NodeInfo;
  readonly #table: RuleTable;
  readonly #services = new Map<string, Service>();
  readonly #slices = new Map<string, EndpointSlice>();
  /** The keys of each Service's slices. */
  readonly #slicesOf = new Map<string, Set<string>>();
  /** The keys of the Services that have changed, or whose slices have. Only your code empties it. */
  readonly #changed = new Set<string>();
  /** For your code: the chains that it last wrote for each Service, by address. */
  readonly #written = new Map<string, ReadonlyMap<string, Chain>>();

  constructor(node: NodeInfo, table: RuleTable) {
    this.#node = node;
    this.#table = table;
  }

  /**
   * Stage 5. Brings the kernel's rules up to date. In stage 6 it writes only what has changed, and in
   * stage 7 it deletes stale UDP flows.
   */
  syncProxyRules(): void {
    throw new Error("not written yet: Proxier.syncProxyRules");
  }

  /** Given. Called when a Service is created or changed, or with `undefined` when it is deleted. */
  onServiceUpdate(key: string, service: Service | undefined): void {
    if (service === undefined) this.#services.delete(key);
    else this.#services.set(key, service);
    this.#changed.add(key);
  }

  /**
   * Given. Called when an EndpointSlice is created or changed, or with `undefined` when it is
   * deleted.
   */
  onEndpointSliceUpdate(key: string, slice: EndpointSlice | undefined): void {
    const before = this.#slices.get(key);
    if (before !== undefined) this.#forget(key, ownerOf(before));
    if (slice === undefined) return;
    const service = ownerOf(slice);
    this.#slices.set(key, slice);
    const keys = this.#slicesOf.get(service) ?? new Set();
    this.#slicesOf.set(service, keys.add(key));
    this.#changed.add(service);
  }

  #forget(slice: string, service: string): void {
    this.#slices.delete(slice);
    const keys = this.#slicesOf.get(service);
    keys?.delete(slice);
    if (keys?.size === 0) this.#slicesOf.delete(service);
    this.#changed.add(service);
  }

  /** Given. Returns the endpoints of one port of a Service, from all its slices. */
  #endpointsOf(service: string, port: ServicePortInfo): EndpointInfo[] {
    const slices = [...(this.#slicesOf.get(service) ?? [])].map((key) => this.#slices.get(key)!);
    return endpointsOf(slices, port, this.#node);
  }
}

function ownerOf({ metadata }: EndpointSlice): string {
  return `${metadata?.namespace}/${metadata?.labels?.[serviceNameLabel]}`;
}
