/** Why an Ingress carries no traffic. Its controller writes no status about that, so the rules are compared with the Services. */
import type { Service } from "@reconcile/api";
import type {
  Ingress,
  IngressBackend,
} from "@/cluster/kubernetes/apiserver/registry/networking/ingress";
import {
  ingressAddress,
  matchesHost,
  portFor,
  routeFor,
} from "@/cluster/kubernetes/network/ingress-routing";
import { provisioningTime } from "@/cluster/kubernetes/controllers/service-lb-controller";
import type { Visit } from "@/cluster/live/causes/facts";
import type { ObjectSnapshot } from "../archive";
import type { PendingStep, ExplanationBuilder } from "../explanation-builder";
import { closestFirst, formatCount, formatNames, say } from "../words";
import { explainMissingObject } from "./missing";
import { noCause } from "./no-cause";
import { diagnoseService } from "./services";

/** A backend of an Ingress. `field` is its path. */
interface Backend {
  readonly ingress: ObjectSnapshot<Ingress>;
  readonly backend: IngressBackend;
  readonly field: string;
}

/** In the order in which the controller lists them, which decides between equal rules. */
const ingressesIn = (builder: ExplanationBuilder) =>
  builder
    .list<Ingress>("networking.k8s.io/ingresses")
    .sort(({ tracked: a }, { tracked: b }) =>
      `${a.namespace}/${a.name}` < `${b.namespace}/${b.name}` ? -1 : 1,
    );

const rulesOf = ({ object }: ObjectSnapshot<Ingress>) => object.spec?.rules ?? [];

/** The controller serves an Ingress only once it has given it an address. */
const hasAddress = ({ object }: ObjectSnapshot<Ingress>) =>
  !!object.status?.loadBalancer?.ingress?.length;

function withoutAddress(
  builder: ExplanationBuilder,
  ingress: ObjectSnapshot<Ingress>,
): PendingStep | undefined {
  if (hasAddress(ingress)) return undefined;
  const label = builder.label(ingress.tracked);
  const age = builder.moment.time - ingress.tracked.versions[0]!.time;
  const seconds = Math.round(age / 1_000);
  const needed = provisioningTime / 1_000;
  const text = say(
    `${label} has no address yet. It was created ${formatCount(seconds, "second")} ago, and an address takes ${needed} seconds.`,
    `${label} 还没有地址。它创建于 ${seconds} 秒前，而分配地址需要 ${needed} 秒。`,
  );
  const because = [age > provisioningTime && noCause(builder, ingress)];
  return builder.finding(text, { tracked: ingress.tracked, because, topic: "serviceTypes" });
}

/** Explains a request that an Ingress would serve if it had an address, and what else is wrong with that Ingress. */
export function pendingIngress(
  builder: ExplanationBuilder,
  { target }: Visit,
): PendingStep | undefined {
  const ingress = ingressesIn(builder).find(
    (one) =>
      !hasAddress(one) &&
      rulesOf(one).some(({ host }) =>
        host ? matchesHost(host, target.virtualHost) : target.host === ingressAddress,
      ),
  );
  return ingress && diagnoseIngress(builder, ingress);
}

export const routedHosts = (builder: ExplanationBuilder): string[] => [
  ...new Set(ingressesIn(builder).flatMap((one) => rulesOf(one).flatMap(({ host }) => host ?? []))),
];

function backendsOf(ingress: ObjectSnapshot<Ingress>): Backend[] {
  const ofRules = rulesOf(ingress).flatMap(({ http }, i) =>
    (http?.paths ?? []).map(({ backend }, j) => ({
      backend,
      field: `.spec.rules[${i}].http.paths[${j}].backend`,
    })),
  );
  const fallback = { backend: ingress.object.spec?.defaultBackend, field: ".spec.defaultBackend" };
  return [...ofRules, fallback].flatMap(({ backend, field }) =>
    backend ? { ingress, backend, field } : [],
  );
}

/** The backend that the controller chooses for a request, with its Service and that Service's port. */
export function backendFor(builder: ExplanationBuilder, { target }: Visit) {
  const all = ingressesIn(builder).filter(hasAddress);
  const objects = all.map(({ object }) => object);
  const route = routeFor(objects, target.virtualHost, target.path);
  const found = all.flatMap(backendsOf).find(({ backend }) => backend === route?.backend);
  return found && { ...found, ...destinationOf(builder, found) };
}

function destinationOf(builder: ExplanationBuilder, { ingress, backend }: Backend) {
  const service = builder.get<Service>(
    "services",
    ingress.tracked.namespace,
    backend.service?.name,
  );
  return { service, port: portFor(service?.object, backend) };
}

export function diagnoseBackend(
  builder: ExplanationBuilder,
  one: Backend,
): PendingStep | undefined {
  const { ingress, backend, field } = one;
  if (!backend.service) return undefined;
  const { name, port: wanted } = backend.service;
  const { service, port } = destinationOf(builder, one);
  const label = builder.label(ingress.tracked);
  if (!service) {
    const { namespace } = ingress.tracked;
    const remark = say(
      `${label} sends requests to it, and can use only the Services of its own namespace.`,
      `${label} 要把请求转发给它，而 Ingress 只能使用同一命名空间里的 Service。`,
    );
    const reference = builder.field(ingress, `${field}.service.name`);
    const absent = { kind: "Service", resource: "services", namespace, name };
    return explainMissingObject(builder, absent, reference, remark);
  }
  if (port) return diagnoseService(builder, service);
  const called = wanted?.name ?? wanted?.number;
  const target = builder.label(service.tracked);
  const ports = (service.object.spec?.ports ?? [])
    .map((each) => (each.name ? `${each.port} (${each.name})` : each.port))
    .join(", ");
  const text = say(
    `${label} sends to port ${called} of ${target}, which has no such port. Its ports are: ${ports || "-"}.`,
    `${label} 把请求转发到 ${target} 的端口 ${called}，而它没有这个端口，它的端口是：${ports || "-"}。`,
  );
  const because = [
    builder.field(ingress, `${field}.service.port`),
    builder.field(service, ".spec.ports"),
  ];
  return builder.finding(text, { tracked: ingress.tracked, because, topic: "serviceTypes" });
}

export function diagnoseIngress(
  builder: ExplanationBuilder,
  ingress: ObjectSnapshot<Ingress>,
): PendingStep | undefined {
  const because = backendsOf(ingress).map((one) => diagnoseBackend(builder, one));
  const pending = withoutAddress(builder, ingress);
  if (!because.some(Boolean)) return pending;
  const label = builder.label(ingress.tracked);
  const text = say(
    `${label} has a backend that cannot serve requests.`,
    `${label} 有后端无法处理请求。`,
  );
  return builder.finding(text, {
    tracked: ingress.tracked,
    because: [...because, pending],
    topic: "serviceTypes",
  });
}

/** The Ingresses that have a rule for a request's host, or else all of them. */
export function ingressesFor(
  builder: ExplanationBuilder,
  { target }: Visit,
): ObjectSnapshot<Ingress>[] {
  const all = ingressesIn(builder);
  const forHost = all.filter((one) =>
    rulesOf(one).some(({ host }) => !host || matchesHost(host, target.virtualHost)),
  );
  return forHost.length > 0 ? forHost : all;
}

/** Explains the controller's own 404. */
export function noRule(builder: ExplanationBuilder, visit: Visit): PendingStep {
  const url = visit.target.virtualHost + visit.target.path;
  const ingresses = ingressesFor(builder, visit);
  const rules = ingresses
    .flatMap(rulesOf)
    .flatMap(({ host = "*", http }) =>
      (http?.paths ?? []).map(({ path = "", pathType }) => `${host}${path} (${pathType})`),
    );
  const names = formatNames(closestFirst(url, rules));
  const text = say(
    `No rule of an Ingress matches ${url}.${names && ` The closest rules are: ${names}.`}`,
    `没有任何 Ingress 规则匹配 ${url}。${names && `最接近的规则是：${names}。`}`,
  );
  const because = [ingresses.length === 1 && builder.field(ingresses[0]!, ".spec.rules")];
  return builder.finding(text, { because, topic: "serviceTypes" });
}
