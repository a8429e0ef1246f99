/** Why nothing accepted a connection at the address to which it was sent. */
import type { Pod, Service } from "@reconcile/api";
import type { Obstacle } from "@/cluster/basics/protocols/client";
import type { Version, Visit } from "@/cluster/live/causes/facts";
import { previousOf } from "@/cluster/live/causes/ledger";
import type { ObjectSnapshot } from "../archive";
import type { Causes, PendingStep, ExplanationBuilder } from "../explanation-builder";
import { formatNames, say, formatValue, timeText } from "../words";
import { runOf } from "./container-inputs";
import { stillStarting } from "./containers";
import { faultsOn } from "./control-plane";
import { diagnoseNode } from "./nodes";
import { diagnosePod } from "./pods";
import { closedPort, untranslatedPort, wrongProtocol } from "./ports";
import { diagnosePort, diagnoseService } from "./services";

const hasAddress = ({ version }: ObjectSnapshot, ip: string) => version.text!.includes(`"${ip}"`);

const isNodeAddress = (builder: ExplanationBuilder, ip: string) =>
  builder.list("nodes").some((node) => hasAddress(node, ip));

/** The Service with this IP address, or with this node port if the address is a node's. */
export function serviceAt(
  builder: ExplanationBuilder,
  ip: string,
  port: number,
): ObjectSnapshot<Service> | undefined {
  const isNode = isNodeAddress(builder, ip);
  return builder
    .list<Service>("services")
    .find((one) =>
      isNode
        ? one.object.spec?.ports?.some(({ nodePort }) => nodePort === port)
        : hasAddress(one, ip),
    );
}

/** kube-proxy's rules can be behind the Service's endpoints. */
const explainStaleRules = (builder: ExplanationBuilder, time: number) =>
  faultsOn(
    builder,
    builder.live.cluster.processes.filter((one) => one.startsWith("kube-proxy")),
    time,
  ).map((fault) =>
    builder.finding(
      say(
        "A node's kube-proxy was down or cut off, so its rules were not updated.",
        "有节点的 kube-proxy 已停止或失联，它的转发规则没有更新。",
      ),
      { because: [fault], topic: "endpoints" },
    ),
  );

/** Explains a request for which kube-proxy's rules had no endpoint. */
export function atRules(builder: ExplanationBuilder, visit: Visit, ip: string): Causes {
  const service = serviceAt(builder, ip, visit.target.port);
  const problem = service && diagnoseService(builder, service);
  if (problem) return [problem];
  const stale = explainStaleRules(builder, visit.time);
  const isInternal = service?.object.spec?.clusterIP === ip;
  const field = `${isInternal ? "internal" : "external"}TrafficPolicy` as const;
  if (stale.length > 0 || service?.object.spec?.[field] !== "Local") return stale;
  const label = builder.label(service.tracked);
  const text = say(
    `The \`${field}\` of ${label} is Local, and the node that got the request has none of its ready pods.`,
    `${label} 的 \`${field}\` 是 Local，而收到请求的节点上没有它的就绪 Pod。`,
  );
  const because = [builder.field(service, `.spec.${field}`)];
  return [builder.finding(text, { tracked: service.tracked, because, topic: "trafficPolicies" })];
}

function explainMissingPort(
  builder: ExplanationBuilder,
  service: ObjectSnapshot<Service>,
  port: number,
): PendingStep {
  const label = builder.label(service.tracked);
  const ports = formatValue(service.object.spec?.ports?.map((one) => one.port));
  const text = say(
    `${label} has no port ${port}. Its ports are ${ports}.`,
    `${label} 没有端口 ${port}，它的端口是 ${ports}。`,
  );
  const because = [builder.field(service, ".spec.ports")];
  return builder.finding(text, { tracked: service.tracked, because, topic: "refused" });
}

/** The Service that last gave up a node port, because it was changed or deleted. */
function explainFormerHolder(builder: ExplanationBuilder, port: number): PendingStep | undefined {
  const holds = (version: Version | undefined) =>
    builder.item<Service>(version)?.object.spec?.ports?.some(({ nodePort }) => nodePort === port);
  const [loss] = builder.ledger
    .all()
    .flatMap(({ resource, versions }) => (resource === "services" ? versions : []))
    .filter(
      (one) => one.revision <= builder.moment.revision && !holds(one) && holds(previousOf(one)),
    )
    .sort((a, b) => b.revision - a.revision);
  if (!loss) return undefined;
  const { tracked } = loss;
  const label = builder.label(tracked);
  const time = timeText(loss.time);
  const type = builder.get<Service>("services", tracked.namespace, tracked.name)?.object.spec?.type;
  const text = say(
    `${label} had the node port ${port} until ${time}.${type ? ` The Service of that name now has the type ${type}.` : ""}`,
    `在 ${time} 之前，节点端口 ${port} 属于 ${label}。${type ? `现在叫这个名字的 Service 是 ${type} 类型。` : ""}`,
  );
  return builder.finding(text, {
    tracked,
    because: [builder.write(loss, tracked)],
    topic: "serviceTypes",
  });
}

function explainMissingNodePort(builder: ExplanationBuilder, port: number): PendingStep {
  const nodePorts = builder
    .list<Service>("services")
    .flatMap(({ tracked, object }) =>
      (object.spec?.ports ?? []).flatMap(({ nodePort }) =>
        nodePort ? `${nodePort} (${builder.label(tracked)})` : [],
      ),
    );
  const names = formatNames(nodePorts, 10);
  const text = say(
    `No Service has the node port ${port}. ${names ? `The node ports are: ${names}.` : "Only a Service of the type NodePort or LoadBalancer gets one."}`,
    `没有任何 Service 使用节点端口 ${port}。${names ? `现有的节点端口是：${names}。` : "只有 NodePort 和 LoadBalancer 类型的 Service 才有节点端口。"}`,
  );
  return builder.finding(text, {
    because: [explainFormerHolder(builder, port)],
    topic: "serviceTypes",
  });
}

/** Explains an IP address at which no pod runs. A pod or a Service may have had it. */
function explainVacantAddress(
  builder: ExplanationBuilder,
  ip: string,
  service: ObjectSnapshot<Service> | undefined,
): PendingStep {
  const former = builder.ledger
    .all()
    .flatMap((tracked) => (/^(Pod|Service)$/.test(tracked.kind) && builder.last(tracked)) || [])
    .filter(({ tracked }) => tracked.versions[0]!.revision <= builder.moment.revision)
    .findLast(({ version }) =>
      [".status.podIP", ".spec.clusterIP"].some((field) => builder.value(version, field) === ip),
    );
  const label = former && builder.label(former.tracked);
  const text = say(
    `No running pod and no Service has the IP address ${ip}.${label ? ` It was that of ${label}.` : ""}`,
    `没有任何运行中的 Pod 或 Service 使用 IP 地址 ${ip}。${label ? `它曾经属于 ${label}。` : ""}`,
  );
  // Without a selector, a person writes the Service's endpoints.
  const sources = (service && !service.object.spec?.selector ? builder.mentioning(`"${ip}"`) : [])
    .filter(
      ({ tracked }) =>
        tracked.kind.startsWith("Endpoint") && tracked.namespace === service!.tracked.namespace,
    )
    .map((one) => builder.field(one, one.tracked.kind === "Endpoints" ? ".subsets" : ".endpoints"));
  const because = [former && builder.deletion(former.tracked), ...sources];
  return builder.finding(text, { because, topic: "refused" });
}

/** @param named the Service whose name the client has called */
export function atEndpoint(
  builder: ExplanationBuilder,
  visit: Visit,
  { ip, endpoint, pod }: Extract<Obstacle, { at: "endpoint" }>,
  named: ObjectSnapshot<Service> | undefined,
): Causes {
  const { port, datagram } = visit.target;
  const protocol = datagram ? "UDP" : "TCP";

  const service = serviceAt(builder, ip, port);
  const isNode = isNodeAddress(builder, ip);
  const portsWithNumber = (service?.object.spec?.ports ?? []).filter(
    (one) => (isNode ? one.nodePort : one.port) === port,
  );
  const servicePort = portsWithNumber.find((one) => one.protocol === protocol);
  if (service && !servicePort) {
    return [
      portsWithNumber[0]
        ? wrongProtocol(builder, service, portsWithNumber[0], protocol)
        : explainMissingPort(builder, service, port),
    ];
  }

  const targetPod = builder.at<Pod>(builder.ledger.withUid(pod?.metadata?.uid), visit.revision);
  if (!targetPod) {
    if (isNode && !service) return [explainMissingNodePort(builder, port)];
    const knownCauses = service
      ? [diagnoseService(builder, service), ...explainStaleRules(builder, visit.time)]
      : [];
    // The rules of a new Service may not have reached the node yet.
    if (knownCauses.some(Boolean) || (service && endpoint.ip === ip)) return knownCauses;
    return [explainVacantAddress(builder, endpoint.ip, service ?? named)];
  }

  const label = builder.label(targetPod.tracked);
  const unknown = say(
    "The cluster has no record of why the pod did not accept it.",
    "集群没有记录这个 Pod 为什么不接受连接。",
  );
  const reason =
    diagnoseNode(builder, pod?.spec?.nodeName ?? "") ??
    (service
      ? diagnosePort(builder, service, servicePort!, targetPod)
      : named && untranslatedPort(builder, named, endpoint.port, targetPod)) ??
    closedPort(builder, targetPod, endpoint.port) ??
    stillStarting(builder, targetPod) ??
    diagnosePod(builder, targetPod) ??
    builder.unknown(unknown);

  const text = say(
    `The request went to port ${endpoint.port} of ${label}, where nothing accepted it.`,
    `请求被发往 ${label} 的端口 ${endpoint.port}，但那里没有程序接受连接。`,
  );
  return [
    builder.finding(text, { tracked: targetPod.tracked, because: [reason], topic: "refused" }),
  ];
}

/** Explains a failed request to `localhost`, which never leaves its sender. */
export function atLoopback(
  builder: ExplanationBuilder,
  port: number,
  sender: ObjectSnapshot<Pod> | undefined,
): PendingStep {
  const text = sender
    ? say(
        `Inside a pod, localhost is that pod itself, and nothing in ${builder.label(sender.tracked)} accepted a connection on port ${port}.`,
        `在 Pod 里，localhost 指的是这个 Pod 自己，而 ${builder.label(sender.tracked)} 里没有程序在端口 ${port} 上接受连接。`,
      )
    : say(
        `In the terminal, localhost reaches the cluster only through \`kubectl port-forward\`, and port ${port} is not forwarded.`,
        `在终端里，localhost 只有通过 \`kubectl port-forward\` 才能访问集群，而端口 ${port} 没有被转发。`,
      );
  // A client that only runs a script was never meant to listen.
  const isServer = sender?.object.spec?.containers.some(
    ({ name }) => !runOf(builder, sender, name).isScript,
  );
  return builder.finding(text, { because: [isServer && closedPort(builder, sender!, port)] });
}
