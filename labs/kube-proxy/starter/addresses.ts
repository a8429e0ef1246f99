import { isIPv6 } from "@reconcile/api";
import { addressKey, isIn, type Rule } from "./netfilter";
import { externalRules, internalRules } from "./policies";
import type { EndpointInfo, NodeInfo, ServicePortInfo } from "./service_info";

/**
 * Stage 4. Returns the rules for every address at which this node serves a Service port. Build the
 * keys with `addressKey`.
 */
export function rulesByAddress(
  port: ServicePortInfo,
  endpoints: readonly EndpointInfo[],
  node: NodeInfo,
): Map<string, Rule[]> {
  throw new Error("not written yet: rulesByAddress");
}
