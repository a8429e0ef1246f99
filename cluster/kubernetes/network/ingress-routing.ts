import type { Service, ServicePort } from "@reconcile/api";
import type {
  Ingress,
  IngressBackend,
  IngressPath,
} from "../apiserver/registry/networking/ingress";

/** Where the built-in ingress controller listens. */
export const ingressAddress = "203.0.113.1";

export interface Route {
  readonly namespace: string;
  readonly backend: IngressBackend;
}

/** A wildcard stands for exactly one label. */
export const matchesHost = (pattern: string | undefined, host: string): boolean =>
  pattern === host || pattern === host.replace(/^[^.]+/, "*");

/** `Prefix` compares whole path elements. `ImplementationSpecific` is treated the same. */
function matchesPath({ path = "", pathType }: IngressPath, requested: string): boolean {
  if (pathType === "Exact") return requested === path;
  return `${requested}/`.startsWith(`${path.replace(/\/$/, "")}/`);
}

/** The most specific host wins, then the longest path, then an exact match. */
export function routeFor(
  ingresses: readonly Ingress[],
  host: string,
  path: string,
): Route | undefined {
  const rules = ingresses.flatMap(({ metadata, spec }) =>
    (spec?.rules ?? []).map((rule) => ({ ...rule, namespace: metadata?.namespace ?? "" })),
  );
  const forHost = [
    rules.filter((rule) => rule.host === host),
    rules.filter((rule) => matchesHost(rule.host, host)),
    rules.filter((rule) => !rule.host),
  ].find((some) => some.length > 0);
  const rank = (one: IngressPath) => 2 * (one.path?.length ?? 0) + Number(one.pathType === "Exact");
  const [best] = (forHost ?? [])
    .flatMap(({ http, namespace }) => (http?.paths ?? []).map((one) => ({ ...one, namespace })))
    .filter((one) => matchesPath(one, path))
    .sort((a, b) => rank(b) - rank(a));
  if (best?.backend) return { namespace: best.namespace, backend: best.backend };
  const fallbacks = ingresses.filter(({ spec }) => spec?.defaultBackend);
  const { metadata, spec } =
    fallbacks.find((one) => one.spec?.rules?.some((rule) => matchesHost(rule.host, host))) ??
    fallbacks[0] ??
    {};
  return (
    spec?.defaultBackend && { namespace: metadata?.namespace ?? "", backend: spec.defaultBackend }
  );
}

/** The port of a Service that a backend names, by its name or its number. */
export function portFor(
  service: Service | undefined,
  backend: IngressBackend,
): ServicePort | undefined {
  const wanted = backend.service?.port;
  return service?.spec?.ports?.find((one) =>
    wanted?.name ? one.name === wanted.name : one.port === wanted?.number,
  );
}
