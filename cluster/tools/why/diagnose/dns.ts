/** The reasons why a CoreDNS pod gave no address or a wrong one, and why a lookup was slow. */
import type { ClusterRoleBinding, Pod, Service } from "@reconcile/api";
import type { LookupDelay, Obstacle } from "@/cluster/basics/protocols/client";
import type { Visit } from "@/cluster/live/causes/facts";
import type { ObjectSnapshot } from "../archive";
import type { Causes, PendingStep, ExplanationBuilder } from "../explanation-builder";
import { say, shortenText, verbatim } from "../words";
import { outageAt } from "./control-plane";
import { listOverload, lookupSources } from "./overload";

function configOf(
  builder: ExplanationBuilder,
  { tracked, object }: ObjectSnapshot<Pod>,
): ObjectSnapshot | undefined {
  const name = object.spec?.volumes?.find(({ configMap }) => configMap)?.configMap?.name;
  return builder.get("configmaps", tracked.namespace, name);
}

function traceCorefile(
  builder: ExplanationBuilder,
  server: ObjectSnapshot<Pod>,
): PendingStep | undefined {
  const config = configOf(builder, server);
  return config && builder.field(config, ".data.Corefile");
}

function explainCpuLimit(
  builder: ExplanationBuilder,
  server: ObjectSnapshot<Pod>,
): PendingStep | undefined {
  const { name, resources } = server.object.spec?.containers[0] ?? {};
  if (resources?.limits?.cpu === undefined) return undefined;
  const label = builder.label(server.tracked);
  const limit = resources.limits.cpu;
  const text = say(
    `The CPU limit of ${label} is ${limit}, which caps how fast it can answer.`,
    `${label} 的 CPU limit 是 ${limit}，这限制了它的应答速度。`,
  );
  const because = [builder.field(server, `.spec.containers[${name}].resources.limits`)];
  return builder.finding(text, { tracked: server.tracked, because, topic: "cgroups" });
}

/** The changes that took a pod's service account out of a ClusterRoleBinding. */
function traceLostBindings(
  builder: ExplanationBuilder,
  { tracked, object }: ObjectSnapshot<Pod>,
): PendingStep[] {
  const binds = (binding: ObjectSnapshot<ClusterRoleBinding> | undefined) =>
    binding?.object.subjects?.some(
      ({ name, namespace }) =>
        name === object.spec?.serviceAccountName && namespace === tracked.namespace,
    );
  return builder.ledger
    .all()
    .filter((one) => one.kind === "ClusterRoleBinding" && !binds(builder.at(one)))
    .flatMap((one) => {
      const index = one.versions.findLastIndex((version) => binds(builder.item(version)));
      const loss = index < 0 ? undefined : one.versions[index + 1];
      return loss ? builder.write(loss, one) : [];
    });
}

/** A server whose informers fail logs that again and again, so its last lines show it. */
function explainStaleInformers(
  builder: ExplanationBuilder,
  server: ObjectSnapshot<Pod>,
): PendingStep | undefined {
  const { spec, status } = server.object;
  const id = status?.containerStatuses?.[0]?.containerID?.replace(/^.*:\/\//, "") ?? "";
  const { live, moment, causes } = builder;
  const log = live.cluster.machines.get(spec?.nodeName ?? "")?.shells.logOf(id)?.lines ?? [];
  const [, line] =
    log.findLast(
      ([time, text]) =>
        text.includes("plugin/kubernetes: failed") &&
        Math.abs(live.sim.now - time - (causes.moment.time - moment.time)) < 60_000,
    ) ?? [];
  if (!line) return undefined;
  const label = builder.label(server.tracked);
  const text = say(
    `${label} cannot read from the API server, so its records are not updated.`,
    `${label} 无法从 API Server 读取数据，所以它的记录不再更新。`,
  );
  const knownCauses: Causes = line.includes("forbidden")
    ? traceLostBindings(builder, server)
    : [outageAt(builder, moment.time) ?? listOverload(builder, causes.lists, moment.time)];
  const unknown = say(
    "The cluster has no record of why those reads fail.",
    "集群没有记录这些读取为什么失败。",
  );
  return builder.finding(text, {
    tracked: server.tracked,
    because: knownCauses.some(Boolean) ? knownCauses : [builder.unknown(unknown)],
    details: [verbatim(shortenText(line, 300))],
    topic: "dns",
  });
}

export function diagnoseDnsServer(
  builder: ExplanationBuilder,
  { uid, problem }: Extract<Obstacle, { at: "dns-server" }>,
  revision: number,
): PendingStep | undefined {
  const pod = builder.at<Pod>(builder.ledger.withUid(uid), revision);
  if (!pod) return undefined;
  const label = builder.label(pod.tracked);
  const report = (en: string, zh: string, because: Causes) =>
    builder.finding(say(en, zh), { tracked: pod.tracked, because, topic: "dns" });
  if (problem === "overloaded") {
    return report(
      `${label} dropped the query, because it gets more queries than its CPU can answer.`,
      `${label} 丢弃了这次查询：它收到的查询超出了其 CPU 的处理能力。`,
      [explainCpuLimit(builder, pod), ...lookupSources(builder)],
    );
  }
  const stale = explainStaleInformers(builder, pod);
  if (stale) return stale;
  return problem === "failed"
    ? report(
        `${label} answered SERVFAIL. Its Corefile decides where such a query goes, and its log has the error.`,
        `${label} 返回了 SERVFAIL。这类查询发往哪里由 Corefile 决定，具体的错误在它的日志里。`,
        [traceCorefile(builder, pod)],
      )
    : report(
        `${label} gave no address, although the name exists. Its Corefile leaves the name out, or lets it cache an earlier denial.`,
        `这个名称存在，但 ${label} 没有返回地址。要么 Corefile 没有涵盖它，要么 Corefile 允许缓存早先的否定应答。`,
        [traceCorefile(builder, pod)],
      );
}

/** Explains a request for a Service's name that went to an address that the Service does not have. */
export function wrongAddress(
  builder: ExplanationBuilder,
  service: ObjectSnapshot<Service>,
  ip: string,
  sender: ObjectSnapshot<Pod> | undefined,
): PendingStep | undefined {
  const { clusterIP = "None" } = service.object.spec ?? {};
  if (clusterIP === "None" || clusterIP === ip) return undefined;
  const label = builder.label(service.tracked);
  const text = say(
    `The name resolved to ${ip}, but the address of ${label} is ${clusterIP}.`,
    `这个名称被解析成了 ${ip}，而 ${label} 的地址是 ${clusterIP}。`,
  );
  const hasAddress = (item: ObjectSnapshot, field: string) =>
    (JSON.stringify(builder.value(item.version, field)) ?? "")
      .match(/\d+(\.\d+){3}/g)
      ?.includes(ip);
  const hardCodedIn = [
    ...(sender ? [[sender, ".spec.hostAliases"] as const] : []),
    ...builder.list("configmaps").map((one) => [one, ".data.Corefile"] as const),
  ].flatMap(([item, field]) => (hasAddress(item, field) ? builder.field(item, field) : []));
  const unknown = say(
    "The cluster has no record of where that address came from. A cache may have kept an older one.",
    "集群没有记录这个地址的来源，它可能是缓存里的旧地址。",
  );
  const because = hardCodedIn.length > 0 ? hardCodedIn : [builder.unknown(unknown)];
  return builder.finding(text, { tracked: service.tracked, because, topic: "dns" });
}

/** @param unreached explains a query that did not get to its name server */
export function slowLookup(
  builder: ExplanationBuilder,
  { revision }: Visit,
  { total, queries, name, took, hasFailed, obstacle }: LookupDelay,
  sender: ObjectSnapshot<Pod> | undefined,
  unreached: () => Causes,
): PendingStep {
  const dnsConfigList = (field: string) =>
    (builder.value(sender?.version, `.spec.dnsConfig.${field}`) ?? []) as readonly string[];
  const nameservers = dnsConfigList("nameservers");
  const searches = dnsConfigList("searches");
  const server =
    obstacle.at === "dns-server" && builder.at<Pod>(builder.ledger.withUid(obstacle.uid), revision);
  const causes = (): Causes => {
    if (obstacle.at === "dns-route" && nameservers.includes(obstacle.server)) {
      const text = say(
        `The pod's own \`dnsConfig\` names the server ${obstacle.server}, which did not respond.`,
        `Pod 自己的 \`dnsConfig\` 指定了 DNS 服务器 ${obstacle.server}，而它没有响应。`,
      );
      const because = [builder.field(sender!, ".spec.dnsConfig.nameservers")];
      return [builder.finding(text, { because, topic: "dns" })];
    }
    if (!server) return hasFailed ? unreached() : [];
    if (!hasFailed) return [explainCpuLimit(builder, server), ...lookupSources(builder)];
    const isSearched = searches.some((domain) => name.endsWith(`.${domain.replace(/\.$/, "")}.`));
    return [
      isSearched && builder.field(sender!, ".spec.dnsConfig.searches"),
      obstacle.problem === "overloaded"
        ? diagnoseDnsServer(builder, obstacle, revision)
        : traceCorefile(builder, server),
    ];
  };
  const because = causes();
  const end = hasFailed ? say(", and failed", "，而且失败了") : verbatim("");
  const text = say(
    `The lookup took ${Math.round(total)} ms and ${queries === 1 ? "1 query" : `${queries} queries`}. The slowest, for ${name}, took ${Math.round(took)} ms${end.en}.`,
    `这次解析发出了 ${queries} 个查询，共用时 ${Math.round(total)} 毫秒。最慢的是对 ${name} 的查询，用了 ${Math.round(took)} 毫秒${end.zh}。`,
  );
  const unknown = say(
    "What delayed that query was not recorded.",
    "这个查询变慢的原因没有被记录。",
  );
  return builder.finding(text, {
    because: because.some(Boolean) ? because : [builder.unknown(unknown)],
    topic: "dns",
  });
}
