import type { Clock, EndpointSlice, KubernetesObject, Pod, Service } from "@reconcile/api";
import type { Netfilter } from "@/labs/kube-proxy/solution/netfilter";
import type { OldBehaviors } from "@/cluster/basics/old-behaviors";
import type { SimulatedNode } from "@/labs/world/network/node";
import { addressesOf } from "../apiserver/registry/core/service";
import type { Ingress } from "../apiserver/registry/networking/ingress";
import { serviceNameLabel } from "@/cluster/basics/objects/service-pods";
import type { DNSCluster } from "../dns/name-service";
import type { Cloud } from "./cloud";
import type { NodeContainers } from "../node/kubelet/containers";
import type { BGPSources } from "./bgp/bgp-routing";
import type { Reply, RequestOutcome, Target } from "@/cluster/basics/protocols/client";
import type { DNSRecords } from "@/cluster/basics/protocols/dns";
import type { GatewayProxies } from "./gateway-proxies";
import { ingressAddress } from "./ingress-routing";
import type { NetworkParts } from "./pod-network";

export interface Machine extends NodeContainers {
  readonly name: string;
  readonly address: string;
  readonly clock: Clock;
  readonly network: SimulatedNode;
  readonly netfilter: Netfilter;
}

export interface NetworkSources {
  readonly cluster: () => DNSCluster & {
    readonly machines: ReadonlyMap<string, Machine>;
    readonly hollowNodes: ReadonlySet<string | undefined>;
    readonly cloud: Cloud;
    readonly oldBehaviors: OldBehaviors;
    readonly parts: Pick<NetworkParts, "syncFirewall" | "WebServer">;
  } & ReturnType<BGPSources["cluster"]>;
  readonly isPoweredOn: (node: string) => boolean;
  readonly isCutOff: (node: string) => boolean;
  /** The stored objects below /registry/PATH. */
  readonly list: <T extends KubernetesObject>(path: string) => T[];
  readonly observer?: () => { noteVisit(visit: RequestOutcome): void } | undefined;
  readonly callApiServer?: (node: string, target: Target) => Promise<Reply>;
}

/** The stored objects and the machines that decide where a request goes. Nothing is cached, so no watch is needed. */
export class NetworkState {
  readonly #sources: NetworkSources;
  readonly records: DNSRecords = {
    service: (namespace, name) =>
      this.services().find(
        ({ metadata }) => metadata?.namespace === namespace && metadata.name === name,
      ),
    slicesOf: ({ metadata: { namespace, name } = {} }) =>
      this.#sources
        .list<EndpointSlice>(`discovery.k8s.io/endpointslices/${namespace}`)
        .filter(({ metadata }) => metadata?.labels?.[serviceNameLabel] === name),
  };

  constructor(sources: NetworkSources) {
    this.#sources = sources;
  }

  services(): Service[] {
    return this.#sources.list("services");
  }

  pods(): Pod[] {
    return this.#sources.list("pods");
  }

  hasNamespace(name: string | undefined): boolean {
    return this.#sources.list("namespaces").some(({ metadata }) => metadata?.name === name);
  }

  /** The Ingresses that the ingress controller has accepted. */
  ingresses(): Ingress[] {
    return this.#sources
      .list<Ingress>("networking.k8s.io/ingresses")
      .filter(({ status }) => addressesOf(status?.loadBalancer).includes(ingressAddress));
  }

  gateways(): GatewayProxies {
    return this.#sources.cluster().cloud.gateways;
  }

  /** The machines that are powered on. */
  machines(): Machine[] {
    const { cluster, isPoweredOn } = this.#sources;
    return [...cluster().machines.values()].filter(({ name }) => isPoweredOn(name));
  }

  machineOf(pod: Pod): Machine | undefined {
    return this.machines().find(({ name }) => name === pod.spec?.nodeName);
  }

  /** The address of a node, even if it is powered off. */
  nodeAddress(name: string): string | undefined {
    return this.#sources.cluster().machines.get(name)?.address;
  }
}
