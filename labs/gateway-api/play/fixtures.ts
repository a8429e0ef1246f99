import type { LabelSelector, Namespace, Service } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import type { BackendRef, Gateway, HTTPRoute, HTTPRouteMatch, HTTPRouteRule } from "../starter/api";
import type { Listener, Metadata, ParentRef, ReferenceGrant } from "../starter/api";
import type { Snapshot } from "../starter/model";
import { gatewayGroup } from "../starter/objects";

/** @param key `namespace/name` */
function metadataOf(key: string, day = 1): Metadata {
  const [namespace = "", name = ""] = key.split("/");
  const creationTimestamp = `2026-01-0${day}T00:00:00Z`;
  return { namespace, name, creationTimestamp, generation: 1, resourceVersion: "1" };
}

/** Reads `name` or `namespace/name`. */
function nameIn(text: string): { name: string; namespace?: string } {
  const [name = "", namespace] = text.split("/").reverse();
  return namespace === undefined ? { name } : { namespace, name };
}

export function newListener(
  name: string,
  from: "Same" | "All" | LabelSelector = "All",
  more: Partial<Listener> = {},
): Listener {
  const namespaces =
    typeof from === "string" ? { from } : { from: "Selector" as const, selector: from };
  return { name, port: 80, protocol: "HTTP", allowedRoutes: { namespaces }, ...more };
}

export function newGateway(key: string, ...listeners: Listener[]): Gateway {
  return { metadata: metadataOf(key), spec: { gatewayClassName: "reconcile", listeners } };
}

/** @param text `infra/public`, or `infra/public#https` with a `sectionName` */
export function newParent(text: string, more: Partial<ParentRef> = {}): ParentRef {
  const [name = "", sectionName] = text.split("#");
  const section = sectionName === undefined ? {} : { sectionName };
  return { group: gatewayGroup, kind: "Gateway", ...nameIn(name), ...section, ...more };
}

/** @param text a prefix such as `/cart`, or an exact path such as `=/cart` */
export function newMatch(text: string, more: Partial<HTTPRouteMatch> = {}): HTTPRouteMatch {
  const type = text.startsWith("=") ? "Exact" : "PathPrefix";
  return { path: { type, value: text.replace("=", "") }, ...more };
}

/** @param text `cart` or `pay/api`, with a weight as in `cart*9` */
export function newBackend(text: string, more: Partial<BackendRef> = {}): BackendRef {
  const [name = "", weight = 1] = text.split("*");
  return { group: "", kind: "Service", ...nameIn(name), port: 80, weight: Number(weight), ...more };
}

/** @param text matches and backends, such as `/cart =/basket -> cart*9 next*1` */
export function newRule(text: string): HTTPRouteRule {
  const [matches = [], backends] = text.split("->").map((side) => side.split(" ").filter(Boolean));
  return {
    matches: matches.map((one) => newMatch(one)),
    ...(backends && { backendRefs: backends.map((one) => newBackend(one)) }),
  };
}

export interface RouteOptions {
  /** The default is `infra/public`. */
  readonly parents?: readonly (string | ParentRef)[];
  readonly hostnames?: string[];
  /** The day of its creation, from 1 to 9. */
  readonly day?: number;
}

export function newRoute(
  key: string,
  rules: readonly (string | HTTPRouteRule)[] = ["/"],
  { parents = ["infra/public"], hostnames, day }: RouteOptions = {},
): HTTPRoute {
  const parentRefs = parents.map((one) => (typeof one === "string" ? newParent(one) : one));
  return {
    metadata: metadataOf(key, day),
    spec: {
      ...(parentRefs.length > 0 && { parentRefs }),
      ...(hostnames && { hostnames }),
      rules: rules.map((one) => (typeof one === "string" ? newRule(one) : one)),
    },
  };
}

/** A grant in `namespace` for the HTTPRoutes of `from`. Without a name, it covers all Services. */
export function newGrant(namespace: string, from: string, name?: string): ReferenceGrant {
  return {
    metadata: metadataOf(`${namespace}/from-${from}`),
    spec: {
      from: [{ group: gatewayGroup, kind: "HTTPRoute", namespace: from }],
      to: [{ group: "", kind: "Service", ...(name && { name }) }],
    },
  };
}

export function newServices(...keys: string[]): Service[] {
  const ports = [
    { name: "metrics", port: 9090 },
    { name: "http", port: 80, targetPort: 8080 },
  ];
  return keys.map((key) => ({ metadata: nameIn(key), spec: { ports } }));
}

export function newNamespace(name: string, labels: Record<string, string>): Namespace {
  return { metadata: { name, labels } };
}

/** By default, there is only the Gateway `infra/public`, whose listener `http` admits everybody. */
export function newSnapshot(parts: Partial<Snapshot> = {}): Snapshot {
  const { gateways = [newGateway("infra/public", newListener("http"))] } = parts;
  return frozen({ routes: [], grants: [], services: [], namespaces: [], ...parts, gateways });
}
