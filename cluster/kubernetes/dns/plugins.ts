/** The CoreDNS plugins that handle queries. */
import type { Clock, Random } from "@reconcile/api";
import type { DNSResponse, Upstream } from "@/labs/dns/starter/messages";
import { isInDomain, parseName, type Zone } from "@/labs/dns/starter/names";
import type { DNSClient } from "@/cluster/basics/protocols/client";
import { isIPv4 } from "@/cluster/basics/protocols/dns";
import { checkOptions, CorefileError, numberAt, optionOf, secondsOf, zoneOf } from "./corefile";
import type { Directive, ServerBlock } from "./corefile";
import { aliasQuestion, answerWithAliases } from "./lookups";
import type { DNSParts } from "./parts";

/** The cluster's objects as one server knows them. */
export interface ClusterObjects extends Omit<Zone, "domain" | "ttl"> {
  /** The reason why the server does not trust them now, if it has one. */
  readonly distrust: string | undefined;
}

export interface PluginContext {
  readonly parts: DNSParts;
  readonly clock: Clock;
  readonly random: Random;
  /** The name servers in the container's /etc/resolv.conf. */
  readonly nameservers: readonly string[];
  readonly query: DNSClient["query"];
  /** The whole server, for the targets of aliases. */
  readonly server: Upstream;
  /** The first call asks for the objects to be watched. */
  objects(): ClusterObjects;
  count(metric: string): void;
  /** Reports why a plugin has no response. The client then gets a SERVFAIL, which no cache of this server keeps. */
  fail(reason: string): undefined;
}

type Plugin = (
  directive: Directive,
  next: Upstream,
  context: PluginContext & { readonly zone: string },
) => Upstream;

/** In ms. */
const forwardTimeout = 2_000;
/** It ends a forwarding loop before the simulation is swamped. */
const mostForwarded = 64;

const zonesOf = (names: readonly string[], own: string) =>
  names.length > 0 ? names.map(zoneOf) : [own];
const isInAny = (name: string, zones: readonly string[]) =>
  zones.some((zone) => isInDomain(name, zone));

/** Whether a name that the plugin doesn't know goes on to the next plugin. */
function fallsThrough(directive: Directive, name: string): boolean {
  const option = optionOf(directive, "fallthrough");
  return option !== undefined && isInAny(name, zonesOf(option.args, "."));
}

const loadbalance: Plugin = (_directive, next, { random }) => {
  return async (question) => {
    const response = await next(question);
    const addresses = response?.answers.filter(({ type }) => type !== "CNAME") ?? [];
    if (!response || addresses.length < 2) return response;
    const aliases = response.answers.filter(({ type }) => type === "CNAME");
    const moved = addresses.splice(0, random.int(0, addresses.length - 1));
    return { ...response, answers: [...aliases, ...addresses, ...moved] };
  };
};

const cache: Plugin = (directive, next, { parts, clock, count, zone }) => {
  checkOptions(directive, ["success", "denial", "serve_stale", "disable"]);
  const hasTtl = /^\d+$/.test(directive.args[0] ?? "");
  const zones = zonesOf(directive.args.slice(hasTtl ? 1 : 0), zone);
  const [success, denial, stale] = ["success", "denial", "serve_stale"].map((name) =>
    optionOf(directive, name),
  );
  if (stale?.args[1] === "verify")
    throw new CorefileError(stale, "plugin/cache: the refresh mode 'verify' is not simulated");
  const limitOf = (option: Directive | undefined, fallback: number) => {
    const limit = numberAt(option, 1, hasTtl ? Number(directive.args[0]) : fallback);
    if (limit > 0) return limit;
    throw new CorefileError(directive, "plugin/cache: cache TTL can not be zero or negative: 0");
  };
  const options = {
    minTtl: numberAt(success, 2, 5),
    maxTtl: limitOf(success, 3_600),
    maxNegativeTtl: limitOf(denial, 1_800),
    serveStale: stale ? secondsOf(stale, 3_600) : 0,
  };
  if (denial && numberAt(denial, 2, options.minTtl) !== options.minTtl) {
    throw new CorefileError(
      denial,
      "plugin/cache: a separate minimum TTL for 'denial' is not simulated",
    );
  }
  const isDisabled = (name: string, { answers }: DNSResponse) =>
    directive.block.some(
      ({ name: option, args: [kind, ...names] }) =>
        option === "disable" &&
        kind === (answers.length > 0 ? "success" : "denial") &&
        isInAny(name, zonesOf(names, ".")),
    );
  // The lab's cache stores every response that it gets, so one that must not be stored is passed around it.
  const unstored = new WeakMap<object, DNSResponse>();
  const entries = new parts.Cache(clock, options, async (question) => {
    count("coredns_cache_misses_total");
    const response = await next(question);
    if (!response || !isDisabled(question.name, response)) return response;
    unstored.set(question, response);
    return undefined;
  });
  return async (question) => {
    if (!isInAny(question.name, zones)) return next(question);
    count("coredns_cache_requests_total");
    return (await entries.query(question)) ?? unstored.get(question);
  };
};

const rewrite: Plugin = (directive, next) => {
  const words = directive.args.filter((word) => word !== "stop" && word !== "exact");
  if (words.length !== 3 || words[0] !== "name" || directive.block.length > 0)
    throw new CorefileError(directive, "plugin/rewrite: only 'rewrite name FROM TO' is simulated");
  const [, from, to] = words.map(zoneOf) as [string, string, string];
  return async (question) => {
    if (question.name.toLowerCase() !== from) return next(question);
    const response = await next({ ...question, name: to });
    const answers = response?.answers.map((one) =>
      one.name === to ? { ...one, name: from } : one,
    );
    return response && { ...response, answers: answers! };
  };
};

const hosts: Plugin = (directive, next, { fail, zone }) => {
  const entries = directive.block.filter(({ name }) => isIPv4(name));
  checkOptions(directive, ["ttl", "fallthrough", ...entries.map(({ name }) => name)]);
  const zones = zonesOf(directive.args.slice(1), zone);
  const ttl = numberAt(optionOf(directive, "ttl"), 0, 3_600);
  return async (question) => {
    const { name, type } = question;
    if (!isInAny(name, zones)) return next(question);
    const found = entries.filter(({ args }) => args.map(zoneOf).includes(name.toLowerCase()));
    if (found.length === 0)
      return fallsThrough(directive, name) ? next(question) : fail("plugin/hosts: no such host");
    const answers = type === "A" ? found.map((one) => ({ name, type, data: one.name })) : [];
    return { rcode: "NOERROR", answers, ttl };
  };
};

const kubernetes: Plugin = (directive, next, context) => {
  checkOptions(directive, ["pods", "ttl", "fallthrough"]);
  const domains = zonesOf(directive.args, context.zone);
  const ttl = numberAt(optionOf(directive, "ttl"), 0, 5);
  if (ttl > 3_600)
    throw new CorefileError(directive, `plugin/kubernetes: ttl must be in range [0, 3600]: ${ttl}`);
  const [pods = "disabled"] = optionOf(directive, "pods")?.args ?? [];
  if (pods !== "disabled" && pods !== "insecure")
    throw new CorefileError(directive, `plugin/kubernetes: 'pods ${pods}' is not simulated`);
  const objects = context.objects();
  const lookups: Omit<Zone, "domain"> = {
    ttl,
    hasSynced: () => objects.hasSynced(),
    hasNamespace: (name) => objects.hasNamespace(name),
    service: (namespace, name) => objects.service(namespace, name),
    slicesOf: (service) => objects.slicesOf(service),
  };
  return async (question) => {
    const domain = domains.find((one) => isInDomain(question.name, one));
    if (!domain) return next(question);
    if (objects.distrust) return context.fail(`plugin/kubernetes: ${objects.distrust}`);
    const response: DNSResponse =
      pods === "disabled" && parseName(question.name, domain)?.kind === "pod"
        ? { rcode: "NXDOMAIN", answers: [], ttl }
        : answerWithAliases(context.parts, question, { ...lookups, domain });
    if (response.rcode === "NXDOMAIN" && fallsThrough(directive, question.name))
      return next(question);
    const target = aliasQuestion(question, response);
    if (!target || isInAny(target.name, domains)) return response;
    const outside = await context.server(target);
    return { ...response, answers: [...response.answers, ...(outside?.answers ?? [])] };
  };
};

const forward: Plugin = (directive, next, { nameservers, query, fail }) => {
  checkOptions(directive, ["max_concurrent", "except", "prefer_udp"]);
  const [from = "", ...targets] = directive.args;
  const servers = targets.flatMap((one) =>
    one === "/etc/resolv.conf" ? nameservers : one.replace(/^dns:\/\/|:53$/g, ""),
  );
  if (servers.length === 0 || !servers.every(isIPv4))
    throw new CorefileError(directive, `plugin/forward: not an IP address or file: "${targets}"`);
  const excepted = optionOf(directive, "except")?.args.map(zoneOf) ?? [];
  const limit = numberAt(optionOf(directive, "max_concurrent"), 0, Infinity);
  let inFlight = 0;
  return async (question) => {
    if (!isInDomain(question.name, zoneOf(from)) || isInAny(question.name, excepted))
      return next(question);
    if (inFlight >= Math.min(limit, mostForwarded))
      return fail("concurrent queries exceeded maximum");
    let reason = "";
    for (const server of servers) {
      inFlight++;
      const response = await query(server, question, forwardTimeout).finally(() => inFlight--);
      if (typeof response !== "string") return response;
      reason = `read udp ${server}:53: ${response === "refused" ? "connection refused" : "i/o timeout"}`;
    }
    return fail(reason);
  };
};

/** In the order in which a query passes them, which the Corefile can't change. */
const plugins: Readonly<Record<string, Plugin>> = {
  loadbalance,
  cache,
  rewrite,
  hosts,
  kubernetes,
  forward,
};

/** The plugins that the server itself implements. */
const ofServer = ["errors", "log", "health", "ready", "prometheus", "reload", "loop"];

/** The rest of CoreDNS 1.12's plugin.cfg, and `import`. */
const notSimulated = `acl any auto autopath azure bind bufsize cancel chaos clouddns debug dns64
  dnssec dnstap erratic etcd file geoip grpc header import k8s_external local metadata minimal
  multisocket nsid on pprof root route53 secondary sign template timeouts tls trace transfer tsig
  view whoami`.split(/\s+/);

/** @throws CorefileError */
export function chainOf({ zone, directives }: ServerBlock, context: PluginContext): Upstream {
  for (const directive of directives) {
    const { name } = directive;
    if (notSimulated.includes(name))
      throw new CorefileError(directive, `the plugin '${name}' is not simulated`);
    if (!Object.hasOwn(plugins, name) && !ofServer.includes(name))
      throw new CorefileError(directive, `Unknown directive '${name}'`);
  }
  return Object.entries(plugins)
    .flatMap(([name, plugin]) =>
      directives.filter((one) => one.name === name).map((directive) => ({ plugin, directive })),
    )
    .reduceRight<Upstream>(
      (next, { plugin, directive }) => plugin(directive, next, { ...context, zone }),
      async () => context.fail("no next plugin found"),
    );
}
