/** Why a request to a Service or a pod failed. The network recorded where it stopped the request. */
import type { Pod, Service } from "@reconcile/api";
import { isReady } from "@/cluster/basics/objects/pod-state";
import type { Failure, Obstacle } from "@/cluster/basics/protocols/client";
import type { Text } from "@/lib/contract/text";
import type { ObjectSnapshot } from "../archive";
import { targetOf } from "@/cluster/live/causes/attribution";
import { hasFailed, isSlow, type Visit } from "@/cluster/live/causes/facts";
import type { Causes, PendingStep, ExplanationBuilder } from "../explanation-builder";
import { say, shortenText } from "../words";
import { faultsOn, outageAt, recent } from "./control-plane";
import { accessCauses } from "./access";
import { diagnoseDnsServer, slowLookup, wrongAddress } from "./dns";
import { atEndpoint, atLoopback, atRules, serviceAt } from "./endpoints";
import { diagnosePassage } from "./gateways";
import { backendFor, diagnoseBackend, noRule, pendingIngress } from "./ingresses";
import { deadAlias, parseName, explainUnresolvedName } from "./names";
import { explainAllowedConnection, explainBlockedConnection } from "./network-policies";
import { listOverload } from "./overload";
import { numberOf } from "./ports";
import { statusIn, explainThrottledRequest } from "./requests";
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

function obstacleCauses(
  builder: ExplanationBuilder,
  visit: Visit,
  obstacle: Obstacle,
  sender: ObjectSnapshot<Pod> | undefined,
): Causes {
  switch (obstacle.at) {
    case "Ingress":
    case "Egress":
      return [explainBlockedConnection(builder, obstacle.at, obstacle.connection, visit)];
    case "resolver": {
      const text = say(
        "The pod does not use the cluster's DNS server, so it cannot resolve the names of Services.",
        "这个 Pod 没有使用集群的 DNS 服务器，所以解析不了 Service 的名称。",
      );
      const because = sender
        ? [
            builder.field(sender, ".spec.dnsPolicy"),
            sender.object.spec?.hostNetwork && builder.field(sender, ".spec.hostNetwork"),
          ]
        : [];
      return [builder.finding(text, { because, topic: "dns" })];
    }
    case "dns-route": {
      const query = { ...visit, target: { ...visit.target, port: 53 } };
      const because = obstacle.obstacle
        ? obstacleCauses(builder, query, obstacle.obstacle, sender)
        : [];
      const text = say(
        `The query did not reach a name server at ${obstacle.server}.`,
        `查询没有到达 ${obstacle.server} 上的 DNS 服务器。`,
      );
      return [builder.finding(text, { because, topic: "dns" })];
    }
    case "dns-server":
      return [diagnoseDnsServer(builder, obstacle, visit.revision)];
    case "name":
      return explainUnresolvedName(builder, visit, sender);
    case "alias": {
      const [name, namespace = ""] = obstacle.alias.split(".");
      const alias = builder.get<Service>("services", namespace, name);
      return [alias && deadAlias(builder, alias)];
    }
    case "rules":
      return atRules(builder, visit, obstacle.ip);
    case "route":
      return [missingRoute(builder, obstacle.from, obstacle.to)];
    case "endpoint":
      return atEndpoint(builder, visit, obstacle, serviceFor(builder, visit));
  }
}

export const urlOf = ({ target: { host, port, path } }: Visit): string =>
  path ? `${host}:${port}${path.replace(/^\/$/, "")}` : host;

/** The Service that a request names, by its DNS name or its cluster IP. */
export function serviceFor(
  builder: ExplanationBuilder,
  { target, namespace }: Visit,
): ObjectSnapshot<Service> | undefined {
  const wanted = parseName(builder, target.host, namespace);
  return wanted
    ? builder.get<Service>("services", wanted.namespace, wanted.name)
    : builder
        .list<Service>("services")
        .find(({ object }) => object.spec?.clusterIP === target.host);
}

/** Whether a request was meant for a Service, even if it named the wrong namespace or came through a node port or an Ingress. */
export function isMeantFor(
  builder: ExplanationBuilder,
  visit: Visit,
  { tracked }: ObjectSnapshot<Service>,
): boolean {
  const { reply, target, namespace } = visit;
  const named = serviceFor(builder, visit);
  if (named) return named.tracked === tracked;
  if (!reply.failure)
    return !!reply.isFromIngress && backendFor(builder, visit)?.service?.tracked === tracked;
  return reply.obstacle && "ip" in reply.obstacle
    ? serviceAt(builder, reply.obstacle.ip, target.port)?.tracked === tracked
    : parseName(builder, target.host, namespace)?.name === tracked.name;
}

/** Why a pod's request got through to the pods of a Service. */
function explainAllowedRequest(
  builder: ExplanationBuilder,
  visit: Visit,
  sender: ObjectSnapshot<Pod> | undefined,
): PendingStep | undefined {
  const service = serviceFor(builder, visit);
  const readyPod = service && podsOf(builder, service).find(({ object }) => isReady(object));
  const { port: called, path } = visit.target;
  if (!sender || !readyPod || !path) return undefined;
  const { targetPort = called } =
    service.object.spec?.ports?.find((one) => one.port === called) ?? {};
  const port = numberOf(readyPod, targetPort) ?? called;
  const [from, to] = [sender.object, readyPod.object].map((one) => ({
    ip: one.status?.podIP ?? "",
    pod: one,
  }));
  return explainAllowedConnection(builder, { from: from!, to: to!, protocol: "TCP", port });
}

function isForApiServer(builder: ExplanationBuilder, visit: Visit): boolean {
  const { namespace, name } = serviceFor(builder, visit)?.tracked ?? {};
  return namespace === "default" && name === "kubernetes";
}

/** Why the API server did not serve a pod. */
function apiServerCauses(
  builder: ExplanationBuilder,
  visit: Visit,
  sender: ObjectSnapshot<Pod> | undefined,
): Causes {
  const { reply, time, lists } = visit;
  if (!reply.failure && reply.status === 429)
    return [explainThrottledRequest(builder, [listOverload(builder, lists, time)])];
  const cuts = reply.failure ? faultsOn(builder, [sender?.object.spec?.nodeName ?? ""], time) : [];
  return cuts.length > 0 ? cuts : [outageAt(builder, time) ?? listOverload(builder, lists, time)];
}

/** Why RBAC refused a pod's request. The response names the user. */
function forbiddenCauses(
  builder: ExplanationBuilder,
  visit: Visit,
  body: string,
  sender?: ObjectSnapshot<Pod>,
): Causes {
  const user = /User "([^"]+)" cannot/.exec(statusIn({ error: body }).message ?? "")?.[1];
  const target = targetOf(visit.target.path);
  if (!user || !target) return [];
  const request = { method: "GET", url: visit.target.path, target };
  return accessCauses(builder, { request, user, status: 403 }, sender);
}

/** Why the ingress controller responded with an error of its own. @param upstream what stopped its request to the backend */
function ingressCauses(
  builder: ExplanationBuilder,
  visit: Visit,
  upstream: Obstacle | undefined,
): Causes {
  const backend = backendFor(builder, visit);
  if (!backend) return [pendingIngress(builder, visit) ?? noRule(builder, visit)];
  if (!upstream || !backend.port) return [diagnoseBackend(builder, backend)];
  const forwarded = { ...visit, target: { ...visit.target, port: backend.port.port } };
  return obstacleCauses(builder, forwarded, upstream, undefined);
}

function visitCauses(
  builder: ExplanationBuilder,
  visit: Visit,
  sender: ObjectSnapshot<Pod> | undefined,
): Causes {
  const { reply, target } = visit;
  if (reply.failure && /^(localhost|127\.[\d.]+)$/.test(target.host))
    return [atLoopback(builder, target.port, sender)];
  if (reply.failure && reply.obstacle) {
    const { obstacle } = reply;
    const service = "ip" in obstacle && serviceFor(builder, visit);
    const misdirected = service && wrongAddress(builder, service, obstacle.ip, sender);
    return misdirected ? [misdirected] : obstacleCauses(builder, visit, obstacle, sender);
  }
  if (
    isForApiServer(builder, visit) &&
    (reply.failure || reply.status === 429 || reply.status >= 500)
  )
    return reply.failure === "api-server" ? [] : apiServerCauses(builder, visit, sender);
  if (reply.failure) return [];
  if (reply.isFromIngress) return ingressCauses(builder, visit, reply.upstream);
  if (reply.upstream) return obstacleCauses(builder, visit, reply.upstream, undefined);
  if (reply.status === 403 && !reply.via)
    return forbiddenCauses(builder, visit, reply.body, sender);
  if (reply.status >= 400) return reply.via ? diagnosePassage(builder, visit, reply.via) : [];
  const { delay } = reply;
  if (!delay) return [explainAllowedRequest(builder, visit, sender)];
  const unreached = () => obstacleCauses(builder, visit, delay.obstacle, sender);
  return [slowLookup(builder, visit, delay, sender, unreached)];
}

function outcomeOf({ reply, target }: Visit): Text {
  if (reply.failure) return outcomes[reply.failure];
  if (!target.path) return reply.delay ? say("was slow", "很慢") : say("succeeded", "成功了");
  const message = (reply.status >= 400 && statusIn({ error: reply.body })?.message) || reply.body;
  const body = shortenText(String(message).trim().replace(/\.$/, ""), 100);
  return say(`got the response ${reply.status}: ${body}`, `得到了响应 ${reply.status}：${body}`);
}

export function explainVisit(builder: ExplanationBuilder, visit: Visit): PendingStep {
  const { reply, from, time, revision, target } = visit;
  const sender = builder.at<Pod>(builder.ledger.withUid(from), revision);
  const who = sender
    ? say(builder.label(sender.tracked), ` ${builder.label(sender.tracked)} `)
    : say("a client", "客户端");
  const outcome = outcomeOf(visit);
  const what = target.path ? say("request to", "请求") : say("lookup of", "DNS 查询");
  const text = say(
    `The ${what.en} ${urlOf(visit)} from ${who.en} ${outcome.en}.`,
    `${who.zh.trimStart()}对 ${urlOf(visit)} 的${what.zh}${outcome.zh}。`,
  );
  const because = builder.during(visit, () => visitCauses(builder, visit, sender))!;
  const isExplained = because.some(Boolean) || !hasFailed(visit) || reply.failure === "api-server";
  const unknown = reply.failure
    ? say("What stopped it was not recorded.", "阻止这次请求的原因没有被记录。")
    : say(
        "The cluster has no record of why the server gave this response.",
        "集群没有记录服务端为什么给出这个响应。",
      );
  return builder.action(time, undefined, text, {
    because: isExplained ? because : [builder.unknown(unknown, time)],
  });
}

/** The requests that have failed or been slow around a time. The newest is last. */
export const listProblemVisits = (
  { causes, moment }: ExplanationBuilder,
  time = moment.time,
): Visit[] =>
  [...causes.requests.values()].filter(
    (one): one is Visit =>
      "reply" in one && (hasFailed(one) || isSlow(one)) && Math.abs(time - one.time) < recent,
  );

/** The pod's own requests that have failed around a time. */
export function failedVisitsFrom(
  builder: ExplanationBuilder,
  { tracked }: ObjectSnapshot,
  time: number,
): PendingStep[] {
  if (!builder.visitOnce(tracked)) return [];
  return listProblemVisits(builder, time)
    .filter((one) => one.from === tracked.uid && hasFailed(one))
    .slice(-2)
    .map((visit) => explainVisit(builder, visit));
}
