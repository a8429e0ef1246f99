/** Why a request to a Service or a pod failed. The network recorded where it stopped the request. */
import type { Pod, Service } from "@reconcile/api";
import { isReady } from "@/cluster/basics/objects/pod-state";
import type { Failure, Obstacle } from "@/cluster/basics/protocols/client";
import type { Text } from "@/lib/contract/text";
import type { Item } from "../archive";
import { targetOf } from "@/cluster/live/causes/attribution";
import { hasFailed, isSlow, type Visit } from "@/cluster/live/causes/facts";
import type { Causes, Draft, Story } from "../story";
import { say, shortened } from "../words";
import { faultsOn, outageAt, recent } from "./control-plane";
import { accessCauses } from "./access";
import { dnsServerTrouble, slowLookup, wrongAddress } from "./dns";
import { atEndpoint, atLoopback, atRules, serviceAt } from "./endpoints";
import { passageTrouble } from "./gateways";
import { backendFor, backendTrouble, noRule, pendingIngress } from "./ingresses";
import { deadAlias, parseName, unresolved } from "./names";
import { admitted, blocked } from "./network-policies";
import { listOverload } from "./overload";
import { numberOf } from "./ports";
import { statusIn, throttled } from "./requests";
import { missingRoute } from "./routes";
import { podsOf } from "./services";

const outcomes: Readonly<Record<Failure, Text>> = {
  "unknown-host": say("failed, because the name did not resolve", "失败了：名称无法解析"),
  "dns-timeout": say("failed, because DNS did not respond", "失败了：DNS 没有响应"),
  refused: say("was refused", "被拒绝了"),
  closed: say("was closed without a response", "没有得到响应，连接就被关闭了"),
  timeout: say("timed out", "超时了"),
  "api-server": say(
    "reached the API server, from which containers can only get and list here, and only with a token",
    "到达了 API Server，但这里的容器必须携带令牌才能访问它，且只能执行 get 和 list",
  ),
};

function causesOf(
  story: Story,
  visit: Visit,
  obstacle: Obstacle,
  sender: Item<Pod> | undefined,
): Causes {
  switch (obstacle.at) {
    case "Ingress":
    case "Egress":
      return [blocked(story, obstacle.at, obstacle.connection, visit)];
    case "resolver": {
      const text = say(
        "The pod does not use the cluster's DNS server, so it cannot resolve the names of Services.",
        "这个 Pod 没有使用集群的 DNS 服务器，所以解析不了 Service 的名称。",
      );
      const because = sender
        ? [
            story.field(sender, ".spec.dnsPolicy"),
            sender.object.spec?.hostNetwork && story.field(sender, ".spec.hostNetwork"),
          ]
        : [];
      return [story.finding(text, { because, topic: "dns" })];
    }
    case "dns-route": {
      const query = { ...visit, target: { ...visit.target, port: 53 } };
      const because = obstacle.obstacle ? causesOf(story, query, obstacle.obstacle, sender) : [];
      const text = say(
        `The query did not reach a name server at ${obstacle.server}.`,
        `查询没有到达 ${obstacle.server} 上的 DNS 服务器。`,
      );
      return [story.finding(text, { because, topic: "dns" })];
    }
    case "dns-server":
      return [dnsServerTrouble(story, obstacle, visit.revision)];
    case "name":
      return unresolved(story, visit, sender);
    case "alias": {
      const [name, namespace = ""] = obstacle.alias.split(".");
      const alias = story.get<Service>("services", namespace, name);
      return [alias && deadAlias(story, alias)];
    }
    case "rules":
      return atRules(story, visit, obstacle.ip);
    case "route":
      return [missingRoute(story, obstacle.from, obstacle.to)];
    case "endpoint":
      return atEndpoint(story, visit, obstacle, serviceFor(story, visit));
  }
}

export const urlOf = ({ target: { host, port, path } }: Visit): string =>
  path ? `${host}:${port}${path.replace(/^\/$/, "")}` : host;

/** The Service that a request names, by its DNS name or its cluster IP. */
export function serviceFor(story: Story, { target, namespace }: Visit): Item<Service> | undefined {
  const wanted = parseName(story, target.host, namespace);
  return wanted
    ? story.get<Service>("services", wanted.namespace, wanted.name)
    : story.list<Service>("services").find(({ object }) => object.spec?.clusterIP === target.host);
}

/** Whether a request was meant for a Service, even if it named the wrong namespace or came through a node port or an Ingress. */
export function isMeantFor(story: Story, visit: Visit, { of }: Item<Service>): boolean {
  const { reply, target, namespace } = visit;
  const named = serviceFor(story, visit);
  if (named) return named.of === of;
  if (!reply.failure) return !!reply.isFromIngress && backendFor(story, visit)?.service?.of === of;
  return reply.obstacle && "ip" in reply.obstacle
    ? serviceAt(story, reply.obstacle.ip, target.port)?.of === of
    : parseName(story, target.host, namespace)?.name === of.name;
}

/** Why a pod's request got through to the pods of a Service. */
function admission(story: Story, visit: Visit, sender: Item<Pod> | undefined): Draft | undefined {
  const service = serviceFor(story, visit);
  const ready = service && podsOf(story, service).find(({ object }) => isReady(object));
  const { port: called, path } = visit.target;
  if (!sender || !ready || !path) return undefined;
  const { targetPort = called } =
    service.object.spec?.ports?.find((one) => one.port === called) ?? {};
  const port = numberOf(ready, targetPort) ?? called;
  const [from, to] = [sender.object, ready.object].map((one) => ({
    ip: one.status?.podIP ?? "",
    pod: one,
  }));
  return admitted(story, { from: from!, to: to!, protocol: "TCP", port });
}

function isForApiServer(story: Story, visit: Visit): boolean {
  const { namespace, name } = serviceFor(story, visit)?.of ?? {};
  return namespace === "default" && name === "kubernetes";
}

/** Why the API server did not serve a pod. */
function atApiServer(story: Story, visit: Visit, sender: Item<Pod> | undefined): Causes {
  const { reply, time, lists } = visit;
  if (!reply.failure && reply.status === 429)
    return [throttled(story, [listOverload(story, lists, time)])];
  const cuts = reply.failure ? faultsOn(story, [sender?.object.spec?.nodeName ?? ""], time) : [];
  return cuts.length > 0 ? cuts : [outageAt(story, time) ?? listOverload(story, lists, time)];
}

/** Why RBAC refused a pod's request. The response names the user. */
function forbidden(story: Story, visit: Visit, body: string, sender?: Item<Pod>): Causes {
  const user = /User "([^"]+)" cannot/.exec(statusIn({ error: body }).message ?? "")?.[1];
  const target = targetOf(visit.target.path);
  if (!user || !target) return [];
  return accessCauses(story, { request: { method: "GET", target }, user, status: 403 }, sender);
}

/** Why the ingress controller responded with an error of its own. @param upstream what stopped its request to the backend */
function atIngress(story: Story, visit: Visit, upstream: Obstacle | undefined): Causes {
  const backend = backendFor(story, visit);
  if (!backend) return [pendingIngress(story, visit) ?? noRule(story, visit)];
  if (!upstream || !backend.port) return [backendTrouble(story, backend)];
  const forwarded = { ...visit, target: { ...visit.target, port: backend.port.port } };
  return causesOf(story, forwarded, upstream, undefined);
}

function reasonsFor(story: Story, visit: Visit, sender: Item<Pod> | undefined): Causes {
  const { reply, target } = visit;
  if (reply.failure && /^(localhost|127\.[\d.]+)$/.test(target.host))
    return [atLoopback(story, target.port, sender)];
  if (reply.failure && reply.obstacle) {
    const { obstacle } = reply;
    const service = "ip" in obstacle && serviceFor(story, visit);
    const misdirected = service && wrongAddress(story, service, obstacle.ip, sender);
    return misdirected ? [misdirected] : causesOf(story, visit, obstacle, sender);
  }
  if (
    isForApiServer(story, visit) &&
    (reply.failure || reply.status === 429 || reply.status >= 500)
  )
    return reply.failure === "api-server" ? [] : atApiServer(story, visit, sender);
  if (reply.failure) return [];
  if (reply.isFromIngress) return atIngress(story, visit, reply.upstream);
  if (reply.upstream) return causesOf(story, visit, reply.upstream, undefined);
  if (reply.status === 403 && !reply.via) return forbidden(story, visit, reply.body, sender);
  if (reply.status >= 400) return reply.via ? passageTrouble(story, visit, reply.via) : [];
  const { delay } = reply;
  if (!delay) return [admission(story, visit, sender)];
  const unreached = () => causesOf(story, visit, delay.obstacle, sender);
  return [slowLookup(story, visit, delay, sender, unreached)];
}

function outcomeOf({ reply, target }: Visit): Text {
  if (reply.failure) return outcomes[reply.failure];
  if (!target.path) return reply.delay ? say("was slow", "很慢") : say("succeeded", "成功了");
  const message = (reply.status >= 400 && statusIn({ error: reply.body })?.message) || reply.body;
  const body = shortened(String(message).trim().replace(/\.$/, ""), 100);
  return say(`got the response ${reply.status}: ${body}`, `得到了响应 ${reply.status}：${body}`);
}

export function explainVisit(story: Story, visit: Visit): Draft {
  const { reply, from, time, revision, target } = visit;
  const sender = story.at<Pod>(story.ledger.withUid(from), revision);
  const who = sender
    ? say(story.label(sender.of), ` ${story.label(sender.of)} `)
    : say("a client", "客户端");
  const outcome = outcomeOf(visit);
  const what = target.path ? say("request to", "请求") : say("lookup of", "DNS 查询");
  const text = say(
    `The ${what.en} ${urlOf(visit)} from ${who.en} ${outcome.en}.`,
    `${who.zh.trimStart()}对 ${urlOf(visit)} 的${what.zh}${outcome.zh}。`,
  );
  const because = story.during(visit, () => reasonsFor(story, visit, sender))!;
  const isExplained = because.some(Boolean) || !hasFailed(visit) || reply.failure === "api-server";
  const unknown = reply.failure
    ? say("What stopped it was not recorded.", "阻止这次请求的原因没有被记录。")
    : say(
        "The cluster has no record of why the server gave this response.",
        "集群没有记录服务端为什么给出这个响应。",
      );
  return story.action(time, undefined, text, {
    because: isExplained ? because : [story.unknown(unknown, time)],
  });
}

/** The requests that have failed or been slow around a time. The newest is last. */
export const troubledVisits = ({ causes, moment }: Story, time = moment.time): Visit[] =>
  [...causes.requests.values()].filter(
    (one): one is Visit =>
      "reply" in one && (hasFailed(one) || isSlow(one)) && Math.abs(time - one.time) < recent,
  );

/** The pod's own requests that have failed around a time. */
export function failedVisitsFrom(story: Story, { of }: Item, time: number): Draft[] {
  if (!story.visitOnce(of)) return [];
  return troubledVisits(story, time)
    .filter((one) => one.from === of.uid && hasFailed(one))
    .slice(-2)
    .map((visit) => explainVisit(story, visit));
}
