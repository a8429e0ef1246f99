/** Runs the lab's table on the cluster's requests, and applies the filters of the rule that matched. */
import type { Entry, Table } from "@/labs/gateway-api/solution/model";
import { covers, keyOf } from "@/labs/gateway-api/solution/objects";
import { backendFor, entryFor } from "@/labs/gateway-api/solution/proxy";
import type { Reply, Target } from "@/cluster/basics/protocols/client";
import type { Decision, ProxyProgram } from "../../network/gateway-proxies";
import { messageOf } from "@/lib/contract/message-of";
import type { Filter, HeaderModifier, PathModifier, Redirect } from "./kinds";

const serverError = { status: 500, body: "500 Internal Server Error" };
const defaultPorts: Readonly<Record<string, number>> = { http: 80, https: 443 };

function modifiedPath(path: string, { match }: Entry, modifier: PathModifier = {}): string {
  const { replaceFullPath, replacePrefixMatch } = modifier;
  if (replacePrefixMatch === undefined) return replaceFullPath ?? path;
  const rest = path.slice(match.path.value.replace(/\/$/, "").length);
  return replacePrefixMatch.replace(/\/$/, "") + rest || "/";
}

function modifiedHeaders(original: Target["headers"], modifier: HeaderModifier): Target["headers"] {
  const headers = new Map(Object.entries(original ?? {}));
  for (const { name, value } of modifier.set ?? []) headers.set(name.toLowerCase(), value);
  for (const { name, value } of modifier.add ?? []) {
    const before = headers.get(name.toLowerCase());
    headers.set(name.toLowerCase(), before === undefined ? value : `${before},${value}`);
  }
  for (const name of modifier.remove ?? []) headers.delete(name.toLowerCase());
  return Object.fromEntries(headers);
}

function redirected(target: Target, entry: Entry, redirect: Redirect): Reply {
  const { scheme = target.isTLS ? "https" : "http", hostname = target.virtualHost } = redirect;
  const port = redirect.port ?? (redirect.scheme ? defaultPorts[scheme] : target.port);
  const authority = port === defaultPorts[scheme] ? hostname : `${hostname}:${port}`;
  const path = modifiedPath(target.path, entry, redirect.path);
  const location = `${scheme}://${authority}${path}${target.query ? `?${target.query}` : ""}`;
  const status = redirect.statusCode;
  return { status, body: `${status} Redirect to ${location}`, location };
}

/** Of several parameters with one name, the first counts. */
function parametersOf(query = ""): Record<string, string> {
  const pairs = query.split("&").map((pair) => /^([^=]*)=?(.*)$/.exec(pair)!.slice(1));
  return Object.fromEntries(pairs.reverse());
}

function decide(table: Table, original: Target, roll: number): Decision {
  const listener = table.gateway.spec.listeners.find(({ port }) => port === original.port);
  if (!listener) return { reply: { failure: "refused" } };
  if ((listener.protocol === "HTTPS") !== Boolean(original.isTLS))
    return { reply: { failure: "closed" } };
  const query = parametersOf(original.query);
  const entry = entryFor(table, { ...original, host: original.virtualHost, query });
  if (!entry) return { reply: { status: 404, body: "404 Not Found" } };

  const route = keyOf(entry.route);
  const filters: Filter[] = entry.route.spec.rules[entry.ruleIndex]?.filters ?? [];
  let target = original;
  for (const { requestRedirect, requestHeaderModifier, urlRewrite } of filters) {
    if (requestRedirect) return { route, reply: redirected(target, entry, requestRedirect) };
    if (requestHeaderModifier)
      target = { ...target, headers: modifiedHeaders(target.headers, requestHeaderModifier) };
    if (urlRewrite) {
      target = {
        ...target,
        virtualHost: urlRewrite.hostname ?? target.virtualHost,
        path: modifiedPath(target.path, entry, urlRewrite.path),
      };
    }
  }
  const backend = backendFor(entry, roll);
  return backend ? { route, backend, target } : { route, reply: serverError };
}

/** @param table its Gateway has only the listeners that are valid */
export function proxyProgram(table: Table, address: string): ProxyProgram {
  const hostnames = [...table.gateway.spec.listeners, ...table.entries].flatMap(({ hostname }) =>
    hostname && hostname !== "*" ? [hostname] : [],
  );
  return {
    gateway: keyOf(table.gateway),
    address,
    names: (host) => hostnames.some((one) => covers(one, host)),
    decide(target, roll) {
      try {
        return decide(table, target, roll);
      } catch (error) {
        // A student's code may throw, and the client must not crash with it.
        return { reply: { ...serverError, body: `${serverError.body}: ${messageOf(error)}` } };
      }
    },
  };
}
