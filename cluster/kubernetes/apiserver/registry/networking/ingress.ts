import { isDNS1035Label, isDNS1123Subdomain, isValidPortName } from "@reconcile/api";
import type { KubernetesObject, LoadBalancerStatus } from "@reconcile/api";
import { age, at, computed, name } from "@/cluster/basics/printers/columns";
import { addressesOf } from "../core/service";
import { checkLoadBalancerStatus } from "../core/service-validation";
import { abbreviated } from "../discovery/endpoint-slice";
import { defineKind } from "../kind";
import { validator, type Field } from "../validation/field";
import { checkPortNumber } from "../validation/formats";
import { isAddress } from "../validation/network";
import { checkReference, type ObjectParameters } from "./ingress-class";

export interface IngressBackend {
  service?: { name: string; port?: { name?: string; number?: number } };
  resource?: ObjectParameters;
}

export interface IngressPath {
  path?: string;
  pathType?: string;
  backend?: IngressBackend;
}

interface IngressRule {
  host?: string;
  http?: { paths?: IngressPath[] };
}

export interface Ingress extends KubernetesObject {
  spec?: {
    ingressClassName?: string;
    defaultBackend?: IngressBackend;
    tls?: { hosts?: string[]; secretName?: string }[];
    rules?: IngressRule[];
  };
  status?: { loadBalancer?: LoadBalancerStatus };
}

export const classAnnotation = "kubernetes.io/ingress.class";

/** The annotations that configure well-known ingress controllers and cert-manager. */
const controllerAnnotation =
  /(^|\.)(ingress\.kubernetes\.io|nginx\.org|haproxy\.org|konghq\.com|cert-manager\.io)\//;

export const ingresses = defineKind<Ingress>({
  group: "networking.k8s.io",
  kind: "Ingress",
  resource: "ingresses",
  subresources: ["status"],
  shortNames: ["ing"],
  watchCache: false,
  prepareForCreate(ingress) {
    ingress.status = { loadBalancer: {} };
  },
  validate: validator<Ingress>((ingress) => {
    const spec = ingress.at("spec");
    if (!spec.at("defaultBackend").isSet && spec.at("rules").isEmpty)
      spec.invalid("either `defaultBackend` or `rules` must be specified", null);
    spec.at("defaultBackend").ifSet(checkBackend);
    spec.at("rules").items().forEach(checkRule);
    for (const tls of spec.at("tls").items()) {
      for (const host of tls.at("hosts").items()) host.check(isHost);
      tls.at("secretName").checkUnlessEmpty(isDNS1123Subdomain);
    }
    spec.at("ingressClassName").ifSet((name) => name.check(isDNS1123Subdomain));
  }),
  validateCreate: validator<Ingress>((ingress) => {
    const { metadata, spec } = ingress.value!;
    const annotated = metadata?.annotations?.[classAnnotation];
    if (annotated !== undefined && (spec?.ingressClassName ?? annotated) !== annotated) {
      ingress
        .child(`annotations.${classAnnotation}`, annotated)
        .invalid("must match `ingressClassName` when both are specified");
    }
  }),
  validateStatusUpdate: validator<Ingress>((ingress) =>
    checkLoadBalancerStatus(ingress.at("status").at("loadBalancer")),
  ),
  warnings,

  columns: [
    name,
    at("Class", ".spec.ingressClassName"),
    computed<Ingress>(
      "Hosts",
      ({ spec }) => abbreviated((spec?.rules ?? []).flatMap(({ host }) => host || [])) || "*",
    ),
    computed<Ingress>("Address", ({ status }) => addressesOf(status?.loadBalancer).join(",")),
    computed<Ingress>("Ports", ({ spec }) => (spec?.tls?.length ? "80, 443" : "80")),
    age,
  ],
});

function warnings({ metadata, spec = {} }: Ingress, old: Ingress | undefined): string[] {
  const { annotations = {} } = metadata ?? {};
  const found: string[] = [];
  if (!old && annotations[classAnnotation] !== undefined && !spec.ingressClassName) {
    found.push(
      `annotation "${classAnnotation}" is deprecated, please use 'spec.ingressClassName' instead`,
    );
  }
  for (const key of Object.keys(annotations)) {
    if (controllerAnnotation.test(key) && old?.metadata?.annotations?.[key] !== annotations[key])
      found.push(`annotation "${key}" is not simulated: the ingress controller ignores it`);
  }
  const paths = (spec.rules ?? []).flatMap(({ http }) => http?.paths ?? []);
  if (spec.defaultBackend?.resource || paths.some(({ backend }) => backend?.resource))
    found.push("resource backends are not simulated: their requests are answered with 503");
  return found;
}

function isHost(host: string): string[] {
  if (!host.includes("*")) return isDNS1123Subdomain(host);
  if (host.startsWith("*.") && isDNS1123Subdomain(host.slice(2)).length === 0) return [];
  return [
    String.raw`a wildcard DNS-1123 subdomain must start with '*.', followed by a valid DNS subdomain, which must consist of lower case alphanumeric characters, '-' or '.' and end with an alphanumeric character (e.g. '*.example.com', regex used for validation is '\*\.[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')`,
  ];
}

function checkRule(rule: Field<IngressRule>): void {
  const host = rule.at("host");
  if (isAddress(host.value ?? "")) host.invalid("must be a DNS name, not an IP address");
  host.checkUnlessEmpty(isHost);
  const paths = rule.at("http").at("paths");
  if (rule.at("http").isSet) paths.require();
  paths.items().forEach(checkPath);
}

function checkPath(field: Field<IngressPath>): void {
  const { path = "", pathType } = field.value ?? {};
  if (pathType === undefined) return field.at("pathType").required("pathType must be specified");
  const invalid = (detail: string) => field.at("path").invalid(detail);
  field.at("pathType").oneOf(["Exact", "ImplementationSpecific", "Prefix"]);
  const isStrict = pathType === "Exact" || pathType === "Prefix";
  if (!path.startsWith("/") && (isStrict || path)) invalid("must be an absolute path");
  for (const part of ["//", "/./", "/../", "%2f", "%2F"])
    if (isStrict && path.includes(part)) invalid(`must not contain '${part}'`);
  for (const end of ["/..", "/."])
    if (isStrict && path.endsWith(end)) invalid(`cannot end with '${end}'`);
  checkBackend(field.at("backend"));
}

function checkBackend(backend: Field<IngressBackend>): void {
  const service = backend.at("service");
  const resource = backend.at("resource");
  const invalid = (detail: string) => backend.invalid(detail, "");
  if (service.isSet && resource.isSet)
    return invalid("cannot set both resource and service backends");
  if (resource.isSet) return checkReference(resource);
  if (!service.isSet) return invalid("resource or service backend is required");
  if (service.at("name").require()) service.at("name").check(isDNS1035Label);
  const port = service.at("port");
  const { name, number } = port.value ?? {};
  if (name && number) invalid("cannot set both port name & port number");
  else if (name) port.at("name").check(isValidPortName);
  else if (number) checkPortNumber(port.at("number"));
  else backend.required("port name or number is required");
}
