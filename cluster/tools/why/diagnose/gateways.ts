/** Why a route or a Gateway carries no traffic. The evidence is the status that the controller wrote. */
import type { Condition, Service } from "@reconcile/api";
import type { HTTPRoute, ParentRef } from "@/labs/gateway-api/solution/api";
import { covers, gatewayGroup, hostnamesOf } from "@/labs/gateway-api/solution/objects";
import type { FullGateway } from "@/cluster/kubernetes/controllers/gateway-api/kinds";
import type { Passage } from "@/cluster/basics/protocols/client";
import type { ObjectSnapshot } from "../archive";
import type { Visit } from "@/cluster/live/causes/facts";
import type { Causes, PendingStep, ExplanationBuilder } from "../explanation-builder";
import { say } from "../words";
import { faultsOn } from "./control-plane";
import { explainMissingObject } from "./missing";
import { diagnoseService } from "./services";

const [classes, gateways, routes] = ["gatewayclasses", "gateways", "httproutes"].map(
  (resource) => `${gatewayGroup}/${resource}`,
) as [string, string, string];

const findFailedCondition = (conditions: readonly Condition[] = []) =>
  conditions.find(({ type, status }) => status === "False" && type !== "Conflicted");

const isOutdated = ({ object }: ObjectSnapshot, conditions: readonly Condition[] = []) =>
  conditions[0]?.observedGeneration !== object.metadata?.generation;

function explainCondition(
  builder: ExplanationBuilder,
  { tracked }: ObjectSnapshot,
  condition: Condition,
  because: Causes,
): PendingStep {
  const label = builder.label(tracked);
  const { type, reason, message } = condition;
  const text = say(
    `${label} has ${type}=False, with the reason ${reason}: ${message}`,
    `${label} 的 ${type} 为 False，原因是 ${reason}：${message}`,
  );
  return builder.finding(text, { tracked, because, topic: "gatewayStatus" });
}

function explainUnprocessedSpec(
  builder: ExplanationBuilder,
  { tracked }: ObjectSnapshot,
  because: Causes,
): PendingStep {
  const label = builder.label(tracked);
  const text = say(
    `No controller has processed the current spec of ${label}.`,
    `还没有控制器处理过 ${label} 当前的 spec。`,
  );
  const faults = faultsOn(builder, ["gateway-controller"], builder.moment.time);
  return builder.finding(text, {
    tracked,
    because: [...because, ...faults],
    topic: "gatewayStatus",
  });
}

export function diagnoseGateway(
  builder: ExplanationBuilder,
  gateway: ObjectSnapshot<FullGateway>,
): PendingStep | undefined {
  const { spec, status } = gateway.object;
  const name = spec.gatewayClassName;
  const reference = () => builder.field(gateway, ".spec.gatewayClassName");
  const gatewayClass = builder.get(classes, "", name);
  if (!gatewayClass) {
    return explainMissingObject(
      builder,
      { kind: "GatewayClass", resource: classes, name },
      reference(),
    );
  }
  if (isOutdated(gateway, status?.conditions)) {
    return explainUnprocessedSpec(builder, gateway, [
      builder.field(gatewayClass, ".spec.controllerName"),
    ]);
  }
  const listenerConditions = status?.listeners?.flatMap(({ conditions }) => conditions);
  const condition =
    findFailedCondition(status?.conditions) ?? findFailedCondition(listenerConditions);
  return (
    condition && explainCondition(builder, gateway, condition, [builder.field(gateway, ".spec")])
  );
}

const backendsOf = ({ tracked, object }: ObjectSnapshot<HTTPRoute>) =>
  object.spec.rules
    .flatMap(({ backendRefs = [] }) => backendRefs)
    .map(({ namespace = tracked.namespace, name }) => ({ namespace, name }));

/** The grants in the other namespaces that a route refers to. */
function grantsFor(builder: ExplanationBuilder, route: ObjectSnapshot<HTTPRoute>): Causes {
  const otherNamespaces = new Set(backendsOf(route).map(({ namespace }) => namespace));
  otherNamespaces.delete(route.tracked.namespace);
  return [...otherNamespaces]
    .flatMap((namespace) => builder.list(`${gatewayGroup}/referencegrants`, namespace))
    .slice(0, 4)
    .map((grant) => builder.field(grant, ".spec"));
}

function diagnoseBackend(
  builder: ExplanationBuilder,
  route: ObjectSnapshot<HTTPRoute>,
): PendingStep | undefined {
  for (const { namespace, name } of backendsOf(route)) {
    const service = builder.get<Service>("services", namespace, name);
    const problem = service && diagnoseService(builder, service);
    if (problem) return problem;
  }
  return undefined;
}

function diagnoseParent(
  builder: ExplanationBuilder,
  route: ObjectSnapshot<HTTPRoute>,
  ref: ParentRef,
): PendingStep | undefined {
  const { namespace = route.tracked.namespace, name, sectionName } = ref;
  const field = (path: string) => builder.field(route, path);
  const gateway = builder.get<FullGateway>(gateways, namespace, name);
  if (!gateway) {
    const wanted = { kind: "Gateway", resource: gateways, namespace, name };
    return explainMissingObject(builder, wanted, field(".spec.parentRefs"));
  }
  const { conditions } =
    route.object.status?.parents.find(
      ({ parentRef: one }) =>
        one.namespace === ref.namespace && one.name === name && one.sectionName === sectionName,
    ) ?? {};
  if (isOutdated(route, conditions))
    return explainUnprocessedSpec(builder, route, [diagnoseGateway(builder, gateway)]);
  const condition = findFailedCondition(conditions);
  if (!condition) return diagnoseGateway(builder, gateway) ?? diagnoseBackend(builder, route);
  const listeners = () => builder.field(gateway, ".spec.listeners");
  const labels = () => {
    const routeNamespace = builder.get("namespaces", "", route.tracked.namespace);
    return routeNamespace && builder.field(routeNamespace, ".metadata.labels");
  };
  const causes: Readonly<Record<string, () => Causes>> = {
    NoMatchingParent: () => [field(".spec.parentRefs"), listeners()],
    NotAllowedByListeners: () => [listeners(), labels()],
    RefNotPermitted: () => [field(".spec.rules"), ...grantsFor(builder, route)],
    NoMatchingListenerHostname: () => [field(".spec.hostnames"), listeners()],
  };
  return explainCondition(
    builder,
    route,
    condition,
    causes[condition.reason]?.() ?? [field(".spec.rules")],
  );
}

export function diagnoseRoute(
  builder: ExplanationBuilder,
  route: ObjectSnapshot<HTTPRoute>,
): PendingStep | undefined {
  const { parentRefs = [] } = route.object.spec;
  for (const ref of parentRefs) {
    const problem = diagnoseParent(builder, route, ref);
    if (problem) return problem;
  }
  if (parentRefs.length > 0) return undefined;
  const label = builder.label(route.tracked);
  return builder.finding(say(`${label} names no Gateway.`, `${label} 没有指定任何 Gateway。`), {
    tracked: route.tracked,
    because: [builder.field(route, ".spec.parentRefs")],
    topic: "gatewayStatus",
  });
}

const isAttached = ({ object }: ObjectSnapshot<HTTPRoute>): boolean =>
  object.status?.parents.some(({ conditions }) =>
    conditions.some(({ type, status }) => type === "Accepted" && status === "True"),
  ) ?? false;

/** A regular expression counts as a match. */
const hasPath = ({ object }: ObjectSnapshot<HTTPRoute>, path: string): boolean =>
  object.spec.rules
    .flatMap(({ matches }) => matches)
    .some(({ path: { type, value } }) =>
      type === "PathPrefix"
        ? `${path}/`.startsWith(value.replace(/\/?$/, "/"))
        : type !== "Exact" || value === path,
    );

/** The causes of an error response from a Gateway's proxy. */
export function diagnosePassage(
  builder: ExplanationBuilder,
  { target }: Visit,
  via: Passage,
): Causes {
  if (via.backend) {
    const service = builder.get<Service>("services", via.backend.namespace, via.backend.name);
    return [service && diagnoseService(builder, service)];
  }
  const allRoutes = builder.list<HTTPRoute>(routes);
  const matched = allRoutes.find(
    ({ tracked }) => `${tracked.namespace}/${tracked.name}` === via.route,
  );
  if (matched) return [diagnoseRoute(builder, matched) ?? builder.field(matched, ".spec.rules")];
  const host = target.virtualHost;
  const gateway = `gateway/${via.gateway}`;
  const forHost = allRoutes.filter(({ object }) =>
    hostnamesOf(object).some((one) => covers(one, host)),
  );
  const text = say(
    `No route that is attached to ${gateway} matches ${host}${target.path}.`,
    `挂载到 ${gateway} 的路由都不匹配 ${host}${target.path}。`,
  );
  // A route that is not attached matters only if it would have matched.
  const detached = forHost.filter((route) => !isAttached(route) && hasPath(route, target.path));
  const because =
    detached.length > 0
      ? detached.slice(0, 4).map((route) => diagnoseRoute(builder, route))
      : forHost
          .filter(isAttached)
          .slice(0, 4)
          .map((route) => builder.field(route, ".spec.rules"));
  return [builder.finding(text, { because, topic: "gatewayMatches" })];
}

/** Whether a request went through a Gateway or a route, or was for a host of that route and matched none. */
export function passesThrough(
  { reply, target }: Visit,
  { tracked, object }: ObjectSnapshot,
): boolean {
  const via = reply.failure ? undefined : reply.via;
  const key = `${tracked.namespace}/${tracked.name}`;
  if (tracked.resource === gateways) return via?.gateway === key;
  if (!via || tracked.resource !== routes) return false;
  return via.route
    ? via.route === key
    : hostnamesOf(object as HTTPRoute).some((one) => covers(one, target.virtualHost));
}
