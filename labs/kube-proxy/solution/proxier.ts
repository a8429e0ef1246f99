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
  /** The Services whose rules may have changed. */
  readonly #changed = new Set<string>();
  /** The chains that were last written for each Service. */
  readonly #written = new Map<string, ReadonlyMap<string, Chain>>();

  constructor(node: NodeInfo, table: RuleTable) {
    this.#node = node;
    this.#table = table;
  }

  onServiceUpdate(key: string, service: Service | undefined): void {
    if (service === undefined) this.#services.delete(key);
    else this.#services.set(key, service);
    this.#changed.add(key);
  }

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

  /** Writes only the rules that have changed since the last call. */
  syncProxyRules(): void {
    const services = [...this.#changed];
    this.#changed.clear();
    const wanted = services.map((service) => [service, this.#chainsOf(service)] as const);
    // Delete first, because an address may have moved from one Service to another.
    for (const [service, chains] of wanted)
      for (const address of this.#written.get(service)?.keys() ?? [])
        if (!chains.has(address)) this.#table.delete(address);
    for (const [service, chains] of wanted) {
      const written = this.#written.get(service);
      for (const [address, chain] of chains)
        // Stage 6: an unchanged address is not written again.
        if (!deepEqual(chain, written?.get(address))) this.#table.set(address, chain);
      if (chains.size > 0) this.#written.set(service, chains);
      else this.#written.delete(service);
    }
    // Stage 7: the new rules must be in place before a flow is deleted.
    this.#cleanStaleFlows(services);
  }

  #forget(slice: string, service: string): void {
    this.#slices.delete(slice);
    const keys = this.#slicesOf.get(service);
    keys?.delete(slice);
    if (keys?.size === 0) this.#slicesOf.delete(service);
    this.#changed.add(service);
  }

  #chainsOf(key: string): Map<string, Chain> {
    const service = this.#services.get(key);
    const chains = new Map<string, Chain>();
    for (const port of service === undefined ? [] : servicePortsOf(service))
      for (const [address, rules] of rulesByAddress(port, this.#endpointsOf(key, port), this.#node))
        chains.set(address, { port, rules });
    return chains;
  }

  #endpointsOf(service: string, port: ServicePortInfo): EndpointInfo[] {
    const slices = [...(this.#slicesOf.get(service) ?? [])].map((key) => this.#slices.get(key)!);
    return endpointsOf(slices, port, this.#node);
  }

  /**
   * Deletes stale UDP flows. UDP has no end-of-connection signal, so the kernel would otherwise
   * keep sending an active client's packets to a deleted pod (pkg/proxy/conntrack/cleanup.go).
   */
  #cleanStaleFlows(services: readonly string[]): void {
    const serving = new Map<string, ReadonlySet<string>>();
    for (const service of services)
      for (const [address, { port }] of this.#written.get(service) ?? []) {
        if (port.protocol !== "UDP") continue;
        const endpoints = this.#endpointsOf(service, port).filter((endpoint) => endpoint.serving);
        if (endpoints.length > 0) serving.set(address, new Set(endpoints.map(endpointKey)));
      }
    if (serving.size === 0) return;
    for (const flow of this.#table.flows()) {
      const endpoint = flow.endpoint === undefined ? "" : endpointKey(flow.endpoint);
      if (serving.get(flow.address)?.has(endpoint) === false) this.#table.deleteFlow(flow);
    }
  }
}

function ownerOf({ metadata }: EndpointSlice): string {
  return `${metadata?.namespace}/${metadata?.labels?.[serviceNameLabel]}`;
}
