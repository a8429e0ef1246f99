import {
  addQuantities,
  parseQuantity,
  podLimits,
  podRequests,
  type Node,
  type Pod,
  type Quantities,
} from "@reconcile/api";
import { conditionsOf, table, unlessBrief, type Describers } from "./fields";
import { taintText } from "./pods";

const sum = (amounts: readonly Quantities[]): Quantities =>
  amounts.reduce((total, one) => addQuantities(total, one), {});

export const nodeDescribers: Describers = {
  async Node(node: Node, call) {
    const pods = await call.api.list<Pod>("/api/v1/pods", {
      fieldSelector: `spec.nodeName=${node.metadata?.name},status.phase!=Succeeded,status.phase!=Failed`,
    });
    /** An amount with its share of what the node can allocate: `250m (12%)`. */
    const share = (amounts: Quantities, resource: string): string => {
      const amount = amounts[resource];
      const allocatable = parseQuantity(node.status?.allocatable?.[resource] ?? "0").milliValue();
      const percent = amount && allocatable ? (100 * amount.milliValue()) / allocatable : 0;
      return `${amount ?? 0} (${Math.floor(percent)}%)`;
    };
    const requests = sum(pods.map((pod) => podRequests(pod)));
    const limits = sum(pods.map((pod) => podLimits(pod)));
    const addresses = (node.status?.addresses ?? []).map(({ type, address }) => [type, address]);
    return {
      Taints: (node.spec?.taints ?? []).map(taintText),
      Unschedulable: node.spec?.unschedulable ?? false,
      Conditions: conditionsOf(node),
      Addresses: unlessBrief(call, Object.fromEntries(addresses)),
      Capacity: node.status?.capacity,
      Allocatable: node.status?.allocatable,
      PodCIDR: node.spec?.podCIDR,
      "Non-terminated Pods": table(
        ["Namespace", "Name", "CPU Requests", "CPU Limits", "Memory Requests", "Memory Limits"],
        pods.map((pod) => [
          pod.metadata?.namespace,
          pod.metadata?.name,
          ...["cpu", "memory"].flatMap((resource) => [
            share(podRequests(pod), resource),
            share(podLimits(pod), resource),
          ]),
        ]),
      ),
      "Allocated resources": table(
        ["Resource", "Requests", "Limits"],
        [...new Set(["cpu", "memory", "ephemeral-storage", ...Object.keys(requests)])].map(
          (resource) => [resource, share(requests, resource), share(limits, resource)],
        ),
      ),
    };
  },
};
