import {
  addQuantities,
  parseQuantity,
  podLimits,
  podRequests,
  type Lease,
  type Node,
  type Pod,
  type Quantities,
} from "@reconcile/api";
import type { Invocation } from "../command";
import {
  conditionsOf,
  dateText,
  detailedConditionsOf,
  stateFields,
  table,
  unlessBrief,
  unlessUnavailable,
  type Describers,
  type Fields,
} from "./fields";
import { taintText } from "./pods";

const sum = (amounts: readonly Quantities[]): Quantities =>
  amounts.reduce((total, one) => addQuantities(total, one), {});

async function healthFields(node: Node, call: Invocation): Promise<Fields> {
  if (call.oldBehaviors.describeOmitsState) return { Conditions: conditionsOf(node) };

  const path = `/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/${node.metadata?.name}`;
  const lease = await call.api.json<Lease>("GET", path).catch(unlessUnavailable);

  return {
    Lease: lease && {
      HolderIdentity: lease.spec?.holderIdentity,
      RenewTime: dateText(lease.spec?.renewTime),
    },
    Conditions: detailedConditionsOf(node, ["lastHeartbeatTime", "lastTransitionTime"]),
  };
}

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
    const info = node.status?.nodeInfo;
    return {
      Taints: (node.spec?.taints ?? []).map(taintText),
      Unschedulable: node.spec?.unschedulable ?? false,
      ...(await healthFields(node, call)),
      Addresses: unlessBrief(call, Object.fromEntries(addresses)),
      Capacity: node.status?.capacity,
      Allocatable: node.status?.allocatable,
      ...stateFields(call, {
        "System Info": info && {
          "Container Runtime Version": info.containerRuntimeVersion || undefined,
          "Kubelet Version": info.kubeletVersion,
        },
      }),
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
