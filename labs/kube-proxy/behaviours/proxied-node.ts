import type { EndpointSlice, Service, ServiceSpec } from "@reconcile/api";
import type { Chain, Flow, RuleTable } from "../starter/netfilter";
import { backend, node, Scene, type Backend } from "./scene";
import type { Context } from "./student";

export const clusterIP = "10.96.0.25";
export const web1 = backend("web-1", "node-1");
export const web2 = backend("web-2", "node-2");
export const web3 = backend("web-3", "node-3");

export function service(name: string, ip = clusterIP, spec: Partial<ServiceSpec> = {}): Service {
  const ports = [{ name: "http", port: 80 }];
  return { metadata: { namespace: "default", name }, spec: { clusterIP: ip, ports, ...spec } };
}

export function slice(
  name: string,
  of: string,
  backends: readonly Backend[],
  annotations: Record<string, string> = {},
): EndpointSlice {
  const labels = { "kubernetes.io/service-name": of };
  return {
    metadata: { namespace: "default", name, labels, annotations },
    addressType: "IPv4",
    ports: [
      { name: "http", port: 8080 },
      { name: "dns", port: 5353, protocol: "UDP" },
    ],
    endpoints: backends.map(({ host, endpoint: { ip, ready, serving, terminating } }) => ({
      addresses: [ip],
      nodeName: host.node!,
      conditions: { ready, serving, terminating },
    })),
  };
}

export function inNamespace<T extends Service | EndpointSlice>(namespace: string, object: T): T {
  return { ...object, metadata: { ...object.metadata, namespace } };
}

/** A node whose rules the student's Proxier writes; what it writes is noted. */
export class ProxiedNode implements RuleTable {
  readonly scene: Scene;
  readonly #proxier: InstanceType<Context["student"]["proxier"]["Proxier"]>;
  /** Called right after the Proxier has deleted a flow. */
  onFlowDeleted: (flow: Flow) => void = () => {};
  #writes: string[] = [];

  constructor(t: Context, backends = [web1, web2, web3]) {
    this.scene = new Scene(t, backends);
    this.#proxier = new t.student.proxier.Proxier(node, this);
  }

  /** Tells the Proxier of objects. */
  hear(...objects: readonly (Service | EndpointSlice)[]): this {
    for (const object of objects) {
      const key = `${object.metadata?.namespace}/${object.metadata?.name}`;
      if ("endpoints" in object) this.#proxier.onEndpointSliceUpdate(key, object);
      else this.#proxier.onServiceUpdate(key, object as Service);
    }
    return this;
  }

  /** Tells the Proxier of a Service or a slice that was deleted. */
  loses(kind: "Service" | "EndpointSlice", name: string, namespace = "default"): this {
    if (kind === "Service") this.#proxier.onServiceUpdate(`${namespace}/${name}`, undefined);
    else this.#proxier.onEndpointSliceUpdate(`${namespace}/${name}`, undefined);
    return this;
  }

  /** Returns what was written. */
  sync(): string[] {
    this.#writes = [];
    this.#proxier.syncProxyRules();
    this.scene.sim.note(`syncProxyRules: ${this.#writes.length}`);
    return this.#writes;
  }

  set(address: string, chain: Chain): void {
    this.#writes.push(`set ${address}`);
    this.scene.kernel.set(address, chain);
  }

  delete(address: string): void {
    this.#writes.push(`delete ${address}`);
    this.scene.kernel.delete(address);
  }

  flows(): readonly Flow[] {
    return this.scene.kernel.flows();
  }

  deleteFlow(flow: Flow): void {
    this.scene.kernel.deleteFlow(flow);
    this.onFlowDeleted(flow);
  }
}
