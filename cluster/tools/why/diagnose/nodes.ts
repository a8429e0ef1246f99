/** Why a node does not act on its pods, and why they don't move to another one. */
import { getControllerOf, type Node, type Pod } from "@reconcile/api";
import { zonesOf } from "@/labs/node-health/solution/nodes";
import { taintInterval } from "@/labs/node-health/solution/zones";
import {
  noExecute,
  toleratedFor,
} from "@/cluster/kubernetes/controllers/taint-eviction-controller";
import type { ObjectSnapshot } from "../archive";
import type { PendingStep, ExplanationBuilder } from "../explanation-builder";
import { formatNames, say } from "../words";
import { faultsOn, recent, explainStall } from "./control-plane";

const ready = ".status.conditions[Ready].status";

/** Why a node's kubelet does not act on its pods, if it does not. */
export function diagnoseNode(builder: ExplanationBuilder, name: string): PendingStep | undefined {
  const node = builder.get<Node>("nodes", "", name);
  const faults = faultsOn(builder, [name], builder.moment.time);
  if (!node) return builder.finding(say(`There is no node ${name}.`, `不存在节点 ${name}。`));
  const extras = { tracked: node.tracked, topic: "silentNode" } as const;
  if (builder.value(node.version, ready) !== "True") {
    const because = [builder.field(node, ready), ...faults];
    return builder.finding(say(`Node ${name} is not ready.`, `节点 ${name} 未就绪。`), {
      ...extras,
      because,
    });
  }
  if (faults.length === 0) return undefined;
  const text = say(
    `The kubelet on ${name} is down or cut off. The node and its pods still show their last reported status.`,
    `${name} 上的 kubelet 已停止或失联，节点和它的 Pod 显示的仍是最后一次上报的状态。`,
  );
  return builder.finding(text, { ...extras, because: faults });
}

/** The API server's refusal of a kubelet's latest attempt to renew its lease, if that was near a time. */
export function leaseRefusal(
  builder: ExplanationBuilder,
  name: string,
  time: number,
): PendingStep | undefined {
  const refusal = builder.causes.refusals.get(`${name} coordination.k8s.io/leases`);
  // A new node's first attempts can fail, because the cluster is still setting itself up.
  const lease = { resource: "coordination.k8s.io/leases", namespace: "kube-node-lease", name };
  const isRelevant =
    refusal &&
    builder.ledger.find(lease) &&
    ![404, 409].includes(refusal.status ?? 0) &&
    Math.abs(time - refusal.endedAt) < recent;
  return isRelevant ? builder.exchange(refusal) : undefined;
}

/** For a question about the node itself: also what makes a ready node unreliable, or closes it to new pods. */
export function diagnoseNodeItself(
  builder: ExplanationBuilder,
  node: ObjectSnapshot<Node>,
): PendingStep | undefined {
  const { tracked, object } = node;
  const problem = diagnoseNode(builder, tracked.name);
  if (problem) return problem;
  const found = (en: string, zh: string, cause: PendingStep) =>
    builder.finding(say(`Node ${tracked.name} ${en}.`, `节点 ${tracked.name} ${zh}。`), {
      tracked,
      because: [cause],
    });
  const refusal = leaseRefusal(builder, tracked.name, builder.moment.time);
  if (refusal) {
    return found(
      "is ready now, but its kubelet cannot renew its lease",
      "现在是就绪的，但它的 kubelet 无法续约",
      refusal,
    );
  }
  if (!object.spec?.unschedulable) return undefined;
  return found(
    "is cordoned, so it gets no new pods",
    "已被封锁，不会再接收新的 Pod",
    builder.field(node, ".spec.unschedulable"),
  );
}

/** Why a pod stays on a node that does not respond, if that is more than a matter of time. */
export function notEvicted(
  builder: ExplanationBuilder,
  pod: ObjectSnapshot<Pod>,
): PendingStep | undefined {
  const node = builder.get<Node>("nodes", "", pod.object.spec?.nodeName);
  if (!node || getControllerOf(pod.object)?.kind === "DaemonSet") return undefined;
  const manager = explainStall(builder, "controller-manager");
  if (manager || builder.value(node.version, ready) === "True") return manager;
  const taints = noExecute(node.object);
  if (taints.length > 0) {
    const label = builder.label(pod.tracked);
    const seconds = toleratedFor(pod.object, taints) / 1_000;
    if (seconds === Infinity) {
      const text = say(
        `${label} is never evicted, because it tolerates the node's NoExecute taint without a time limit.`,
        `${label} 无限期地容忍节点的 NoExecute 污点，所以永远不会被驱逐。`,
      );
      const because = [builder.field(pod, ".spec.tolerations")];
      return builder.finding(text, { tracked: pod.tracked, because, topic: "nodeTaints" });
    }
    const text = say(
      `${label} is evicted ${seconds} s after the node got its NoExecute taint.`,
      `节点被加上 NoExecute 污点 ${seconds} 秒之后，${label} 才会被驱逐。`,
    );
    return builder.finding(text, { tracked: pod.tracked, topic: "nodeTaints" });
  }
  const nodes = builder.list<Node>("nodes");
  const zone = zonesOf(nodes.map(({ object }) => object)).find((one) =>
    one.nodes.includes(node.object),
  );
  if (!zone || taintInterval(zone) !== Infinity) return undefined;
  const down = nodes.filter(
    (one) => zone.nodes.includes(one.object) && builder.value(one.version, ready) !== "True",
  );
  const names = formatNames(down.map(({ tracked }) => tracked.name));
  const text = say(
    `The node lifecycle controller has stopped evicting pods, because ${zone.notReady} of the zone's ${zone.ready + zone.notReady} nodes are not ready: ${names}.`,
    `这个可用区的 ${zone.ready + zone.notReady} 个节点中有 ${zone.notReady} 个未就绪（${names}），所以节点生命周期控制器停止了驱逐。`,
  );
  const because = down.slice(0, 4).map((one) => builder.field(one, ready));
  return builder.finding(text, { because, topic: "nodeTaints" });
}
