/** The reason why a node's firewall dropped a connection, or let it in. */
import type { Namespace, Pod } from "@reconcile/api";
import { isolatingPolicies } from "@/labs/network-policy/solution/compile";
import { namespaceOf } from "@/labs/network-policy/solution/objects";
import type { Direction, NetworkPolicy } from "@/labs/network-policy/solution/objects";
import { endsOf, isAllowed, type Connection } from "@/cluster/kubernetes/network/policy";
import type { Visit } from "@/cluster/live/causes/facts";
import type { ObjectSnapshot } from "../archive";
import type { PendingStep, ExplanationBuilder } from "../explanation-builder";
import { labelsText, formatNames, say } from "../words";
import { faultsOn } from "./control-plane";

/** The node's rules differ from the policies, because they are stale or were compiled wrongly. */
function wrongRules(builder: ExplanationBuilder, node: string, time: number): PendingStep {
  const text = say(
    `The NetworkPolicies allow this connection, but the rules on ${node} dropped it. Compare them with "ssh ${node} nft list ruleset".`,
    `NetworkPolicy 允许这条连接，但 ${node} 上的规则把它丢弃了。可以用 ssh ${node} nft list ruleset 对照查看。`,
  );
  return builder.finding(text, { because: faultsOn(builder, [node], time), topic: "firewall" });
}

export function explainBlockedConnection(
  builder: ExplanationBuilder,
  direction: Direction,
  connection: Connection,
  { revision, time }: Visit,
): PendingStep {
  const { protocol, port } = connection;
  const [{ pod = {} }, other] = endsOf(direction, connection);
  const policies = builder.ledger
    .all()
    .filter((one) => one.kind === "NetworkPolicy")
    .flatMap((one) => builder.at<NetworkPolicy>(one, revision) ?? [])
    .filter(({ object }) => isolatingPolicies(pod, direction, [object]).length > 0);
  const objects = policies.map(({ object }) => object);
  const homeOf = (one: Pod) => builder.get<Namespace>("namespaces", "", namespaceOf(one))?.object;
  if (isAllowed(direction, connection, objects, homeOf))
    return wrongRules(builder, pod.spec?.nodeName ?? "", time);
  const { namespace, labels } = other.pod?.metadata ?? {};
  const peer = other.pod
    ? say(
        `a pod in namespace ${namespace} with the labels {${labelsText(labels)}}`,
        `命名空间 ${namespace} 中标签为 {${labelsText(labels)}} 的 Pod`,
      )
    : say(other.ip, other.ip);
  const label = builder.label({
    kind: "Pod",
    name: pod.metadata?.name ?? "",
    namespace: pod.metadata?.namespace,
  });
  const names = policies.map(({ tracked }) => builder.label(tracked)).join(", ");
  const way = direction === "Ingress" ? say("from", "来自") : say("to", "发往");
  const text = say(
    `${label} is isolated by ${names}, and no ${direction.toLowerCase()} rule allows a connection ${way.en} ${peer.en} on ${protocol} port ${port}.`,
    `${label} 被 ${names} 隔离，而没有任何 ${direction.toLowerCase()} 规则允许${way.zh} ${peer.zh}、目标端口为 ${protocol} ${port} 的连接。`,
  );
  const because = policies
    .slice(0, 4)
    .map((one) => builder.field(one, `.spec.${direction.toLowerCase()}`));
  return builder.finding(text, { because, topic: "network" });
}

/** Explains why the policies let a connection into a pod. Undefined in a namespace without policies. */
export function explainAllowedConnection(
  builder: ExplanationBuilder,
  connection: Connection,
): PendingStep | undefined {
  const { pod = {} } = connection.to;
  const namespace = namespaceOf(pod);
  const all = builder.list<NetworkPolicy>("networking.k8s.io/networkpolicies", namespace);
  if (all.length === 0) return undefined;
  const isolates = (
    one: Pod,
    { object }: ObjectSnapshot<NetworkPolicy>,
    direction: Direction = "Ingress",
  ) => isolatingPolicies(one, direction, [object]).length > 0;
  const label = builder.label({ kind: "Pod", name: pod.metadata?.name ?? "", namespace });
  const selecting = all.filter((policy) => isolates(pod, policy));
  if (selecting.length === 0) {
    const pods = builder.list<Pod>("pods", namespace);
    const idle = all.filter((policy) =>
      pods.every(({ object }) => !isolates(object, policy) && !isolates(object, policy, "Egress")),
    );
    const names = formatNames(idle.map(({ tracked }) => builder.label(tracked)));
    const more = say(
      names && ` These select no pod at all: ${names}.`,
      names && `${names} 没有选中任何 Pod。`,
    );
    const text = say(
      `No NetworkPolicy isolates ${label} for ingress, so it accepts every connection.${more.en}`,
      `没有 NetworkPolicy 对 ${label} 做入站隔离，所以它接受所有连接。${more.zh}`,
    );
    const because = idle.slice(0, 4).map((one) => builder.field(one, ".spec.podSelector"));
    return builder.finding(text, { because, topic: "network" });
  }
  const homeOf = (one: Pod) => builder.get<Namespace>("namespaces", "", namespaceOf(one))?.object;
  const allowing = selecting.filter(({ object }) =>
    isAllowed("Ingress", connection, [object], homeOf),
  );
  if (allowing.length === 0) return undefined;
  const names = formatNames(allowing.map(({ tracked }) => builder.label(tracked)));
  const text = say(
    `An ingress rule of ${names} allows this connection to port ${connection.port} of ${label}.`,
    `${names} 的 ingress 规则允许这条发往 ${label} 端口 ${connection.port} 的连接。`,
  );
  const because = allowing.slice(0, 4).map((one) => builder.field(one, ".spec.ingress"));
  return builder.finding(text, { because, topic: "network" });
}
