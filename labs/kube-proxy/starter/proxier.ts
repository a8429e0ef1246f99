import { deepEqual, type EndpointSlice, type Service } from "@reconcile/api";
import { rulesByAddress } from "./addresses";
import type { Chain, RuleTable } from "./netfilter";
import { endpointKey, endpointsOf, servicePortsOf, type NodeInfo } from "./service_info";

/** The label that names an EndpointSlice's Service. */
const serviceNameLabel = "kubernetes.io/service-name";

/**
 * Stage 5. Keeps the kernel's rules in sync with Services and EndpointSlices. Objects are
 * identified by keys of the form `namespace/name`.
 */
export class Proxier {
  readonly #node: NodeInfo;
  readonly #table: RuleTable;

  constructor(node: NodeInfo, table: RuleTable) {
    this.#node = node;
    this.#table = table;
  }

  /** Called when a Service is created or changed, or with `undefined` when it is deleted. */
  onServiceUpdate(key: string, service: Service | undefined): void {
    throw new Error("not written yet: Proxier.onServiceUpdate");
  }

  /** Called when an EndpointSlice is created or changed, or with `undefined` when it is deleted. */
  onEndpointSliceUpdate(key: string, slice: EndpointSlice | undefined): void {
    throw new Error("not written yet: Proxier.onEndpointSliceUpdate");
  }

  /** Writes only the rules that have changed since the last call. */
  syncProxyRules(): void {
    throw new Error("not written yet: Proxier.syncProxyRules");
  }
}
