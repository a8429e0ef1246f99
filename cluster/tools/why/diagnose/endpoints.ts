/** Why nothing accepted a connection at the address to which it was sent. */
import type { Pod, Service } from "@reconcile/api";
import type { Obstacle } from "@/cluster/basics/protocols/client";
import type { Version, Visit } from "@/cluster/live/causes/facts";
import { previousOf } from "@/cluster/live/causes/ledger";
import type { Item } from "../archive";
import type { Causes, Draft, Story } from "../story";
import { listed, say, shown, timeText } from "../words";
import { runOf } from "./container-inputs";
import { stillStarting } from "./containers";
import { faultsOn } from "./control-plane";
import { nodeTrouble } from "./nodes";
import { podTrouble } from "./pods";
import { closedPort, untranslatedPort, wrongProtocol } from "./ports";
import { portTrouble, serviceTrouble } from "./services";

const hasAddress = ({ version }: Item, ip: string) => version.text!.includes(`"${ip}"`);

const isNodeAddress = (story: Story, ip: string) =>
  story.list("nodes").some((node) => hasAddress(node, ip));

/** The Service with this IP address, or with this node port if the address is a node's. */
export function serviceAt(story: Story, ip: string, port: number): Item<Service> | undefined {
  const isNode = isNodeAddress(story, ip);
  return story
    .list<Service>("services")
    .find((one) =>
      isNode
        ? one.object.spec?.ports?.some(({ nodePort }) => nodePort === port)
        : hasAddress(one, ip),
    );
}

/** kube-proxy's rules can be behind the Service's endpoints. */
const staleRules = (story: Story, time: number) =>
  faultsOn(
    story,
    story.live.cluster.processes.filter((one) => one.startsWith("kube-proxy")),
    time,
  ).map((fault) =>
    story.finding(
      say(
        "A node's kube-proxy was down or cut off, so its rules were not updated.",
        "有节点的 kube-proxy 已停止或失联，它的转发规则没有更新。",
      ),
      { because: [fault], topic: "endpoints" },
    ),
  );

/** Explains a request for which kube-proxy's rules had no endpoint. */
export function atRules(story: Story, visit: Visit, ip: string): Causes {
  const service = serviceAt(story, ip, visit.target.port);
  const trouble = service && serviceTrouble(story, service);
  if (trouble) return [trouble];
  const stale = staleRules(story, visit.time);
  const isInternal = service?.object.spec?.clusterIP === ip;
  const field = `${isInternal ? "internal" : "external"}TrafficPolicy` as const;
  if (stale.length > 0 || service?.object.spec?.[field] !== "Local") return stale;
  const label = story.label(service.of);
  const text = say(
    `The \`${field}\` of ${label} is Local, and the node that got the request has none of its ready pods.`,
    `${label} 的 \`${field}\` 是 Local，而收到请求的节点上没有它的就绪 Pod。`,
  );
  const because = [story.field(service, `.spec.${field}`)];
  return [story.finding(text, { of: service.of, because, topic: "trafficPolicies" })];
}

function noSuchPort(story: Story, service: Item<Service>, port: number): Draft {
  const label = story.label(service.of);
  const ports = shown(service.object.spec?.ports?.map((one) => one.port));
  const text = say(
    `${label} has no port ${port}. Its ports are ${ports}.`,
    `${label} 没有端口 ${port}，它的端口是 ${ports}。`,
  );
  const because = [story.field(service, ".spec.ports")];
  return story.finding(text, { of: service.of, because, topic: "refused" });
}

/** The Service that last gave up a node port, because it was changed or deleted. */
function formerHolder(story: Story, port: number): Draft | undefined {
  const holds = (version: Version | undefined) =>
    story.item<Service>(version)?.object.spec?.ports?.some(({ nodePort }) => nodePort === port);
  const [loss] = story.ledger
    .all()
    .flatMap(({ resource, versions }) => (resource === "services" ? versions : []))
    .filter((one) => one.revision <= story.moment.revision && !holds(one) && holds(previousOf(one)))
    .sort((a, b) => b.revision - a.revision);
  if (!loss) return undefined;
  const { of } = loss;
  const [label, time] = [story.label(of), timeText(loss.time)];
  const type = story.get<Service>("services", of.namespace, of.name)?.object.spec?.type;
  const text = say(
    `${label} had the node port ${port} until ${time}.${type ? ` The Service of that name now has the type ${type}.` : ""}`,
    `在 ${time} 之前，节点端口 ${port} 属于 ${label}。${type ? `现在叫这个名字的 Service 是 ${type} 类型。` : ""}`,
  );
  return story.finding(text, { of, because: [story.write(loss, of)], topic: "serviceTypes" });
}

function noSuchNodePort(story: Story, port: number): Draft {
  const open = story
    .list<Service>("services")
    .flatMap(({ of, object }) =>
      (object.spec?.ports ?? []).flatMap(({ nodePort }) =>
        nodePort ? `${nodePort} (${story.label(of)})` : [],
      ),
    );
  const names = listed(open, 10);
  const text = say(
    `No Service has the node port ${port}. ${names ? `The node ports are: ${names}.` : "Only a Service of the type NodePort or LoadBalancer gets one."}`,
    `没有任何 Service 使用节点端口 ${port}。${names ? `现有的节点端口是：${names}。` : "只有 NodePort 和 LoadBalancer 类型的 Service 才有节点端口。"}`,
  );
  return story.finding(text, { because: [formerHolder(story, port)], topic: "serviceTypes" });
}

/** Explains an IP address at which no pod runs. A pod or a Service may have had it. */
function vacantAddress(story: Story, ip: string, service: Item<Service> | undefined): Draft {
  const former = story.ledger
    .all()
    .flatMap((of) => (/^(Pod|Service)$/.test(of.kind) && story.last(of)) || [])
    .filter(({ of }) => of.versions[0]!.revision <= story.moment.revision)
    .findLast(({ version }) =>
      [".status.podIP", ".spec.clusterIP"].some((field) => story.value(version, field) === ip),
    );
  const label = former && story.label(former.of);
  const text = say(
    `No running pod and no Service has the IP address ${ip}.${label ? ` It was that of ${label}.` : ""}`,
    `没有任何运行中的 Pod 或 Service 使用 IP 地址 ${ip}。${label ? `它曾经属于 ${label}。` : ""}`,
  );
  // Without a selector, a person writes the Service's endpoints.
  const sources = (service && !service.object.spec?.selector ? story.mentioning(`"${ip}"`) : [])
    .filter(({ of }) => of.kind.startsWith("Endpoint") && of.namespace === service!.of.namespace)
    .map((one) => story.field(one, one.of.kind === "Endpoints" ? ".subsets" : ".endpoints"));
  const because = [former && story.deletion(former.of), ...sources];
  return story.finding(text, { because, topic: "refused" });
}

/** @param named the Service whose name the client has called */
export function atEndpoint(
  story: Story,
  visit: Visit,
  { ip, endpoint, pod }: Extract<Obstacle, { at: "endpoint" }>,
  named: Item<Service> | undefined,
): Causes {
  const { port, datagram } = visit.target;
  const protocol = datagram ? "UDP" : "TCP";
  const [service, isNode] = [serviceAt(story, ip, port), isNodeAddress(story, ip)];
  const numbered = (service?.object.spec?.ports ?? []).filter(
    (one) => (isNode ? one.nodePort : one.port) === port,
  );
  const servicePort = numbered.find((one) => one.protocol === protocol);
  if (service && !servicePort)
    return [
      numbered[0]
        ? wrongProtocol(story, service, numbered[0], protocol)
        : noSuchPort(story, service, port),
    ];
  const item = story.at<Pod>(story.ledger.withUid(pod?.metadata?.uid), visit.revision);
  if (!item) {
    if (isNode && !service) return [noSuchNodePort(story, port)];
    const known = service ? [serviceTrouble(story, service), ...staleRules(story, visit.time)] : [];
    // The rules of a new Service may not have reached the node yet.
    if (known.some(Boolean) || (service && endpoint.ip === ip)) return known;
    return [vacantAddress(story, endpoint.ip, service ?? named)];
  }
  const label = story.label(item.of);
  const unknown = say(
    "The cluster has no record of why the pod did not accept it.",
    "集群没有记录这个 Pod 为什么不接受连接。",
  );
  const reason =
    nodeTrouble(story, pod?.spec?.nodeName ?? "") ??
    (service
      ? portTrouble(story, service, servicePort!, item)
      : named && untranslatedPort(story, named, endpoint.port, item)) ??
    closedPort(story, item, endpoint.port) ??
    stillStarting(story, item) ??
    podTrouble(story, item) ??
    story.unknown(unknown);
  const text = say(
    `The request went to port ${endpoint.port} of ${label}, where nothing accepted it.`,
    `请求被发往 ${label} 的端口 ${endpoint.port}，但那里没有程序接受连接。`,
  );
  return [story.finding(text, { of: item.of, because: [reason], topic: "refused" })];
}

/** Explains a failed request to `localhost`, which never leaves its sender. */
export function atLoopback(story: Story, port: number, sender: Item<Pod> | undefined): Draft {
  const text = sender
    ? say(
        `Inside a pod, localhost is that pod itself, and nothing in ${story.label(sender.of)} accepted a connection on port ${port}.`,
        `在 Pod 里，localhost 指的是这个 Pod 自己，而 ${story.label(sender.of)} 里没有程序在端口 ${port} 上接受连接。`,
      )
    : say(
        `In the terminal, localhost reaches the cluster only through \`kubectl port-forward\`, and port ${port} is not forwarded.`,
        `在终端里，localhost 只有通过 \`kubectl port-forward\` 才能访问集群，而端口 ${port} 没有被转发。`,
      );
  // A client that only runs a script was never meant to listen.
  const isServer = sender?.object.spec?.containers.some(
    ({ name }) => !runOf(story, sender, name).isScript,
  );
  return story.finding(text, { because: [isServer && closedPort(story, sender!, port)] });
}
