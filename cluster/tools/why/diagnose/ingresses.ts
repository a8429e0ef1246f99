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
import type { Item } from "../archive";
import type { Draft, Story } from "../story";
import { closestFirst, counted, listed, say } from "../words";
import { missing } from "./missing";
import { noCause } from "./no-cause";
import { serviceTrouble } from "./services";

/** A backend of an Ingress. `field` is its path. */
interface Backend {
  readonly ingress: Item<Ingress>;
  readonly backend: IngressBackend;
  readonly field: string;
}

/** In the order in which the controller lists them, which decides between equal rules. */
const ingressesIn = (story: Story) =>
  story
    .list<Ingress>("networking.k8s.io/ingresses")
    .sort(({ of: a }, { of: b }) =>
      `${a.namespace}/${a.name}` < `${b.namespace}/${b.name}` ? -1 : 1,
    );

const rulesOf = ({ object }: Item<Ingress>) => object.spec?.rules ?? [];

/** The controller serves an Ingress only once it has given it an address. */
const hasAddress = ({ object }: Item<Ingress>) => !!object.status?.loadBalancer?.ingress?.length;

function withoutAddress(story: Story, ingress: Item<Ingress>): Draft | undefined {
  if (hasAddress(ingress)) return undefined;
  const [label, age] = [story.label(ingress.of), story.moment.time - ingress.of.versions[0]!.time];
  const [seconds, needed] = [Math.round(age / 1_000), provisioningTime / 1_000];
  const text = say(
    `${label} has no address yet. It was created ${counted(seconds, "second")} ago, and an address takes ${needed} seconds.`,
    `${label} 还没有地址。它创建于 ${seconds} 秒前，而分配地址需要 ${needed} 秒。`,
  );
  const because = [age > provisioningTime && noCause(story, ingress)];
  return story.finding(text, { of: ingress.of, because, topic: "serviceTypes" });
}

/** Explains a request that an Ingress would serve if it had an address, and what else is wrong with that Ingress. */
export function pendingIngress(story: Story, { target }: Visit): Draft | undefined {
  const ingress = ingressesIn(story).find(
    (one) =>
      !hasAddress(one) &&
      rulesOf(one).some(({ host }) =>
        host ? matchesHost(host, target.virtualHost) : target.host === ingressAddress,
      ),
  );
  return ingress && ingressTrouble(story, ingress);
}

export const routedHosts = (story: Story): string[] => [
  ...new Set(ingressesIn(story).flatMap((one) => rulesOf(one).flatMap(({ host }) => host ?? []))),
];

function backendsOf(ingress: Item<Ingress>): Backend[] {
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
export function backendFor(story: Story, { target }: Visit) {
  const all = ingressesIn(story).filter(hasAddress);
  const objects = all.map(({ object }) => object);
  const route = routeFor(objects, target.virtualHost, target.path);
  const found = all.flatMap(backendsOf).find(({ backend }) => backend === route?.backend);
  return found && { ...found, ...destinationOf(story, found) };
}

function destinationOf(story: Story, { ingress, backend }: Backend) {
  const service = story.get<Service>("services", ingress.of.namespace, backend.service?.name);
  return { service, port: portFor(service?.object, backend) };
}

export function backendTrouble(story: Story, one: Backend): Draft | undefined {
  const { ingress, backend, field } = one;
  if (!backend.service) return undefined;
  const { name, port: wanted } = backend.service;
  const { service, port } = destinationOf(story, one);
  const label = story.label(ingress.of);
  if (!service) {
    const { namespace } = ingress.of;
    const remark = say(
      `${label} sends requests to it, and can use only the Services of its own namespace.`,
      `${label} 要把请求转发给它，而 Ingress 只能使用同一命名空间里的 Service。`,
    );
    const reference = story.field(ingress, `${field}.service.name`);
    const absent = { kind: "Service", resource: "services", namespace, name };
    return missing(story, absent, reference, remark);
  }
  if (port) return serviceTrouble(story, service);
  const [called, target] = [wanted?.name ?? wanted?.number, story.label(service.of)];
  const ports = (service.object.spec?.ports ?? [])
    .map((each) => (each.name ? `${each.port} (${each.name})` : each.port))
    .join(", ");
  const text = say(
    `${label} sends to port ${called} of ${target}, which has no such port. Its ports are: ${ports || "-"}.`,
    `${label} 把请求转发到 ${target} 的端口 ${called}，而它没有这个端口，它的端口是：${ports || "-"}。`,
  );
  const because = [
    story.field(ingress, `${field}.service.port`),
    story.field(service, ".spec.ports"),
  ];
  return story.finding(text, { of: ingress.of, because, topic: "serviceTypes" });
}

export function ingressTrouble(story: Story, ingress: Item<Ingress>): Draft | undefined {
  const because = backendsOf(ingress).map((one) => backendTrouble(story, one));
  const pending = withoutAddress(story, ingress);
  if (!because.some(Boolean)) return pending;
  const label = story.label(ingress.of);
  const text = say(
    `${label} has a backend that cannot serve requests.`,
    `${label} 有后端无法处理请求。`,
  );
  return story.finding(text, {
    of: ingress.of,
    because: [...because, pending],
    topic: "serviceTypes",
  });
}

/** The Ingresses that have a rule for a request's host, or else all of them. */
export function ingressesFor(story: Story, { target }: Visit): Item<Ingress>[] {
  const all = ingressesIn(story);
  const forHost = all.filter((one) =>
    rulesOf(one).some(({ host }) => !host || matchesHost(host, target.virtualHost)),
  );
  return forHost.length > 0 ? forHost : all;
}

/** Explains the controller's own 404. */
export function noRule(story: Story, visit: Visit): Draft {
  const url = visit.target.virtualHost + visit.target.path;
  const ingresses = ingressesFor(story, visit);
  const rules = ingresses
    .flatMap(rulesOf)
    .flatMap(({ host = "*", http }) =>
      (http?.paths ?? []).map(({ path = "", pathType }) => `${host}${path} (${pathType})`),
    );
  const names = listed(closestFirst(url, rules));
  const text = say(
    `No rule of an Ingress matches ${url}.${names && ` The closest rules are: ${names}.`}`,
    `没有任何 Ingress 规则匹配 ${url}。${names && `最接近的规则是：${names}。`}`,
  );
  const because = [ingresses.length === 1 && story.field(ingresses[0]!, ".spec.rules")];
  return story.finding(text, { because, topic: "serviceTypes" });
}
