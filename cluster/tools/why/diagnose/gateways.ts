/** Why a route or a Gateway carries no traffic. The evidence is the status that the controller wrote. */
import type { Condition, Service } from "@reconcile/api";
import type { HTTPRoute, ParentRef } from "@/labs/gateway-api/solution/api";
import { covers, gatewayGroup, hostnamesOf } from "@/labs/gateway-api/solution/objects";
import type { FullGateway } from "@/cluster/kubernetes/controllers/gateway-api/kinds";
import type { Passage } from "@/cluster/basics/protocols/client";
import type { Item } from "../archive";
import type { Visit } from "@/cluster/live/causes/facts";
import type { Causes, Draft, Story } from "../story";
import { say } from "../words";
import { faultsOn } from "./control-plane";
import { missing } from "./missing";
import { serviceTrouble } from "./services";

const [classes, gateways, routes] = ["gatewayclasses", "gateways", "httproutes"].map(
  (resource) => `${gatewayGroup}/${resource}`,
) as [string, string, string];

const failed = (conditions: readonly Condition[] = []) =>
  conditions.find(({ type, status }) => status === "False" && type !== "Conflicted");

const isOutdated = ({ object }: Item, conditions: readonly Condition[] = []) =>
  conditions[0]?.observedGeneration !== object.metadata?.generation;

function reported(story: Story, { of }: Item, condition: Condition, because: Causes): Draft {
  const [label, { type, reason, message }] = [story.label(of), condition];
  const text = say(
    `${label} has ${type}=False, with the reason ${reason}: ${message}`,
    `${label} 的 ${type} 为 False，原因是 ${reason}：${message}`,
  );
  return story.finding(text, { of, because, topic: "gatewayStatus" });
}

function unprocessed(story: Story, { of }: Item, because: Causes): Draft {
  const label = story.label(of);
  const text = say(
    `No controller has processed the current spec of ${label}.`,
    `还没有控制器处理过 ${label} 当前的 spec。`,
  );
  const faults = faultsOn(story, ["gateway-controller"], story.moment.time);
  return story.finding(text, { of, because: [...because, ...faults], topic: "gatewayStatus" });
}

export function gatewayTrouble(story: Story, gateway: Item<FullGateway>): Draft | undefined {
  const { spec, status } = gateway.object;
  const name = spec.gatewayClassName;
  const reference = () => story.field(gateway, ".spec.gatewayClassName");
  const gatewayClass = story.get(classes, "", name);
  if (!gatewayClass)
    return missing(story, { kind: "GatewayClass", resource: classes, name }, reference());
  if (isOutdated(gateway, status?.conditions))
    return unprocessed(story, gateway, [story.field(gatewayClass, ".spec.controllerName")]);
  const ofListeners = status?.listeners?.flatMap(({ conditions }) => conditions);
  const condition = failed(status?.conditions) ?? failed(ofListeners);
  return condition && reported(story, gateway, condition, [story.field(gateway, ".spec")]);
}

const backendsOf = ({ of, object }: Item<HTTPRoute>) =>
  object.spec.rules
    .flatMap(({ backendRefs = [] }) => backendRefs)
    .map(({ namespace = of.namespace, name }) => ({ namespace, name }));

/** The grants in the other namespaces that a route refers to. */
function grantsFor(story: Story, route: Item<HTTPRoute>): Causes {
  const others = new Set(backendsOf(route).map(({ namespace }) => namespace));
  others.delete(route.of.namespace);
  return [...others]
    .flatMap((namespace) => story.list(`${gatewayGroup}/referencegrants`, namespace))
    .slice(0, 4)
    .map((grant) => story.field(grant, ".spec"));
}

function backendTrouble(story: Story, route: Item<HTTPRoute>): Draft | undefined {
  for (const { namespace, name } of backendsOf(route)) {
    const service = story.get<Service>("services", namespace, name);
    const trouble = service && serviceTrouble(story, service);
    if (trouble) return trouble;
  }
  return undefined;
}

function parentTrouble(story: Story, route: Item<HTTPRoute>, ref: ParentRef): Draft | undefined {
  const { namespace = route.of.namespace, name, sectionName } = ref;
  const field = (path: string) => story.field(route, path);
  const gateway = story.get<FullGateway>(gateways, namespace, name);
  if (!gateway) {
    const wanted = { kind: "Gateway", resource: gateways, namespace, name };
    return missing(story, wanted, field(".spec.parentRefs"));
  }
  const { conditions } =
    route.object.status?.parents.find(
      ({ parentRef: one }) =>
        one.namespace === ref.namespace && one.name === name && one.sectionName === sectionName,
    ) ?? {};
  if (isOutdated(route, conditions))
    return unprocessed(story, route, [gatewayTrouble(story, gateway)]);
  const condition = failed(conditions);
  if (!condition) return gatewayTrouble(story, gateway) ?? backendTrouble(story, route);
  const listeners = () => story.field(gateway, ".spec.listeners");
  const labels = () => {
    const home = story.get("namespaces", "", route.of.namespace);
    return home && story.field(home, ".metadata.labels");
  };
  const causes: Readonly<Record<string, () => Causes>> = {
    NoMatchingParent: () => [field(".spec.parentRefs"), listeners()],
    NotAllowedByListeners: () => [listeners(), labels()],
    RefNotPermitted: () => [field(".spec.rules"), ...grantsFor(story, route)],
    NoMatchingListenerHostname: () => [field(".spec.hostnames"), listeners()],
  };
  return reported(story, route, condition, causes[condition.reason]?.() ?? [field(".spec.rules")]);
}

export function routeTrouble(story: Story, route: Item<HTTPRoute>): Draft | undefined {
  const { parentRefs = [] } = route.object.spec;
  for (const ref of parentRefs) {
    const trouble = parentTrouble(story, route, ref);
    if (trouble) return trouble;
  }
  if (parentRefs.length > 0) return undefined;
  const label = story.label(route.of);
  return story.finding(say(`${label} names no Gateway.`, `${label} 没有指定任何 Gateway。`), {
    of: route.of,
    because: [story.field(route, ".spec.parentRefs")],
    topic: "gatewayStatus",
  });
}

const isAttached = ({ object }: Item<HTTPRoute>): boolean =>
  object.status?.parents.some(({ conditions }) =>
    conditions.some(({ type, status }) => type === "Accepted" && status === "True"),
  ) ?? false;

/** A regular expression counts as a match. */
const hasPath = ({ object }: Item<HTTPRoute>, path: string): boolean =>
  object.spec.rules
    .flatMap(({ matches }) => matches)
    .some(({ path: { type, value } }) =>
      type === "PathPrefix"
        ? `${path}/`.startsWith(value.replace(/\/?$/, "/"))
        : type !== "Exact" || value === path,
    );

/** The causes of an error response from a Gateway's proxy. */
export function passageTrouble(story: Story, { target }: Visit, via: Passage): Causes {
  if (via.backend) {
    const service = story.get<Service>("services", via.backend.namespace, via.backend.name);
    return [service && serviceTrouble(story, service)];
  }
  const all = story.list<HTTPRoute>(routes);
  const matched = all.find(({ of }) => `${of.namespace}/${of.name}` === via.route);
  if (matched) return [routeTrouble(story, matched) ?? story.field(matched, ".spec.rules")];
  const [host, gateway] = [target.virtualHost, `gateway/${via.gateway}`];
  const forHost = all.filter(({ object }) => hostnamesOf(object).some((one) => covers(one, host)));
  const text = say(
    `No route that is attached to ${gateway} matches ${host}${target.path}.`,
    `挂载到 ${gateway} 的路由都不匹配 ${host}${target.path}。`,
  );
  // A route that is not attached matters only if it would have matched.
  const detached = forHost.filter((route) => !isAttached(route) && hasPath(route, target.path));
  const because =
    detached.length > 0
      ? detached.slice(0, 4).map((route) => routeTrouble(story, route))
      : forHost
          .filter(isAttached)
          .slice(0, 4)
          .map((route) => story.field(route, ".spec.rules"));
  return [story.finding(text, { because, topic: "gatewayMatches" })];
}

/** Whether a request went through a Gateway or a route, or was for a host of that route and matched none. */
export function passesThrough({ reply, target }: Visit, { of, object }: Item): boolean {
  const [via, key] = [reply.failure ? undefined : reply.via, `${of.namespace}/${of.name}`];
  if (of.resource === gateways) return via?.gateway === key;
  if (!via || of.resource !== routes) return false;
  return via.route
    ? via.route === key
    : hostnamesOf(object as HTTPRoute).some((one) => covers(one, target.virtualHost));
}
