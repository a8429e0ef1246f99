/** Finds the policy behind a refusal of the API server's admission. The refusal's message names it. */
import type { Container, Pod, Service } from "@reconcile/api";
import { hasEnded } from "@/cluster/basics/objects/pod-state";
import type { ObjectSnapshot } from "../archive";
import type { Exchange } from "@/cluster/live/causes/facts";
import { segment } from "../fields";
import type { Causes, ExplanationBuilder } from "../explanation-builder";
import { formatCount, groupedBy, say, formatValue } from "../words";
import { diagnoseDeletion } from "./deletion";
import { explainMissingObject } from "./missing";
import { diagnoseService } from "./services";

interface Webhook {
  readonly name: string;
  readonly clientConfig?: {
    readonly service?: { readonly namespace: string; readonly name: string };
  };
}

/** A field of each container in the template that the refused pod was made from. */
function templateFields(
  builder: ExplanationBuilder,
  { request }: Exchange,
  field: string,
  includesUnset = false,
): Causes {
  const owner = builder.read(request.task?.subject);
  const containers = (builder.value(owner?.version, ".spec.template.spec.containers") ?? []) as {
    name: string;
  }[];
  return containers
    .map(({ name }) => `.spec.template.spec.containers[${name}]${field}`)
    .map(
      (path) =>
        (includesUnset || builder.value(owner?.version, path) !== undefined) &&
        builder.field(owner!, path),
    );
}

/** Names the LimitRanges that supplied amounts which a template omits, and a quota refused. */
function explainChargedDefaults(
  builder: ExplanationBuilder,
  { request }: Exchange,
  message: string,
): Causes {
  const owner = builder.read(request.task?.subject);
  const containers = builder.value(owner?.version, ".spec.template.spec.containers") ?? [];
  const ranges = builder.list("limitranges", request.target.namespace);
  const requested = /requested: (.*?), used:/.exec(message)?.[1] ?? "";
  const amounts = requested.matchAll(/(?:(requests|limits)\.)?([^,=]+)=/g);
  return [...amounts].map(([, type, name = ""]) => {
    const isLimit = type === "limits";
    // A container's own limit is also its default request.
    const isOmitted = (containers as Container[]).some(
      ({ resources }) => !resources?.limits?.[name] && (isLimit || !resources?.requests?.[name]),
    );
    const defaults = isLimit ? "default" : "defaultRequest";
    const setting = `.spec.limits[Container].${defaults}${segment(name)}`;
    const range = ranges.find(({ version }) => builder.value(version, setting) !== undefined);
    if (!isOmitted || !range) return undefined;
    const label = builder.label(range.tracked);
    const amount = `${name} ${isLimit ? "limit" : "request"}`;
    const value = formatValue(builder.value(range.version, setting));
    const text = say(
      `A container has no ${amount}, so the quota counts ${value}, the default from ${label}.`,
      `有容器没有设置 ${amount}，所以配额按 ${label} 的默认值 ${value} 计算。`,
    );
    const because = [builder.field(range, setting)];
    return builder.finding(text, { tracked: range.tracked, because, topic: "admission" });
  });
}

function quotaCauses(
  builder: ExplanationBuilder,
  quota: ObjectSnapshot,
  exchange: Exchange,
): Causes {
  const { tracked } = quota;
  const pods = builder
    .list<Pod>("pods", tracked.namespace)
    .filter(({ object }) => !hasEnded(object));
  const workloads =
    exchange.request.target.resource === "pods" ? pods.map((pod) => builder.topOwner(pod)) : [];
  const groups = [...groupedBy(workloads, (one) => one.tracked.uid).values()].slice(0, 4);
  const details = groups.map((group) => {
    const label = builder.label(group[0]!.tracked);
    return say(
      `The quota counts ${formatCount(group.length, "pod")} of ${label}.`,
      `${label} 的 ${group.length} 个 Pod 占用着它。`,
    );
  });
  const label = builder.label(tracked);
  const used = formatValue(builder.value(quota.version, ".status.used"));
  const text = say(
    `${label} has no room for the request. In use: ${used}.`,
    `${label} 的余量不够了，已用量是 ${used}。`,
  );
  const sizes = groups.map(([one]) =>
    builder.value(one!.version, ".spec.replicas")
      ? builder.field(one!, ".spec.replicas")
      : builder.creation(one!.tracked),
  );
  return [
    builder.finding(text, {
      tracked,
      details,
      because: [builder.field(quota, ".spec.hard"), ...sizes],
      topic: "admission",
    }),
  ];
}

function webhookCauses(builder: ExplanationBuilder, name: string, isUnreachable: boolean): Causes {
  const configurations = ["validating", "mutating"].flatMap((type) =>
    builder.list(`admissionregistration.k8s.io/${type}webhookconfigurations`),
  );
  return configurations.map((item) => {
    const field = `.webhooks[${name}]`;
    const webhook = builder.value(item.version, field) as Webhook | undefined;
    if (!webhook) return undefined;
    const reference = isUnreachable ? webhook.clientConfig?.service : undefined;
    const service =
      reference && builder.get<Service>("services", reference.namespace, reference.name);
    const server =
      reference &&
      (service
        ? diagnoseService(builder, service)
        : explainMissingObject(builder, { ...reference, kind: "Service", resource: "services" }));
    const label = builder.label(item.tracked);
    const text = isUnreachable
      ? say(
          `${label} makes the API server call the webhook ${name}, and refuse the request if that call fails.`,
          `${label} 要求 API Server 调用 webhook ${name}，调用失败时就拒绝请求。`,
        )
      : say(
          `${label} makes the API server ask the webhook ${name}, which denied the request.`,
          `${label} 要求 API Server 询问 webhook ${name}，而它拒绝了这个请求。`,
        );
    return builder.finding(text, {
      tracked: item.tracked,
      because: [builder.field(item, field), server],
      topic: "webhooks",
    });
  });
}

/** Explains a request above a limit, if that limit is a LimitRange's default. */
function defaultLimitCauses(
  builder: ExplanationBuilder,
  exchange: Exchange,
  message: string,
): Causes | undefined {
  const [, name, limit] = /less than or equal to (\S+) limit of ([\w.]+)/.exec(message) ?? [];
  const { namespace, resource } = exchange.request.target;
  if (!name || resource !== "pods") return undefined;
  const setting = `.spec.limits[Container].default${segment(name)}`;
  const ranges = builder.list("limitranges", namespace);
  const range = ranges.find(({ version }) => builder.value(version, setting) === limit);
  if (!range) return undefined;
  const label = builder.label(range.tracked);
  const text = say(
    `${label} gives a container without a ${name} limit the default of ${limit}, even if it requests more.`,
    `容器没有设置 ${name} limit 时，${label} 会填入默认值 ${limit}，即使它的 request 更大。`,
  );
  const because = [
    builder.field(range, setting),
    ...templateFields(builder, exchange, ".resources"),
  ];
  return [builder.finding(text, { tracked: range.tracked, because, topic: "admission" })];
}

/** Explains a pod that names a ServiceAccount or a PriorityClass that does not exist. */
function referenceCauses(
  builder: ExplanationBuilder,
  { request }: Exchange,
  message: string,
): Causes | undefined {
  const owner = builder.read(request.task?.subject);
  const reference = (key: string) => owner && builder.field(owner, `.spec.template.spec.${key}`);
  const account = /serviceaccount "([^"]+)" not found/.exec(message)?.[1];
  if (account) {
    const { namespace } = request.target;
    const wanted = {
      kind: "ServiceAccount",
      resource: "serviceaccounts",
      namespace,
      name: account,
    };
    return [explainMissingObject(builder, wanted, reference("serviceAccountName"))];
  }
  const name = /no PriorityClass with name (\S+) was found/.exec(message)?.[1];
  if (!name) return undefined;
  const resource = "scheduling.k8s.io/priorityclasses";
  const wanted = { kind: "PriorityClass", resource, namespace: "", name };
  return [explainMissingObject(builder, wanted, reference("priorityClassName"))];
}

/** Undefined if the message is not from admission. */
export function admissionCauses(
  builder: ExplanationBuilder,
  exchange: Exchange,
  message: string,
): Causes | undefined {
  const { namespace } = exchange.request.target;
  const namespaceObject = builder.get("namespaces", "", namespace);
  const [, failure, webhook] = /(failed calling|admission) webhook "([^"]+)"/.exec(message) ?? [];
  if (webhook) return webhookCauses(builder, webhook, failure !== "admission");
  const [, quotaProblem, name] = /(exceeded|failed) quota: ([^\s,:]+)/.exec(message) ?? [];
  const quota = builder.get("resourcequotas", namespace, name);
  if (quota && quotaProblem === "exceeded") {
    return [
      ...quotaCauses(builder, quota, exchange),
      ...explainChargedDefaults(builder, exchange, message),
    ];
  }
  if (quota) {
    return [
      builder.field(quota, ".spec.hard"),
      ...templateFields(builder, exchange, ".resources", true),
    ];
  }
  if (/(usage|ratio) per \w+ is/.test(message)) {
    return [
      ...builder.list("limitranges", namespace).map((one) => builder.field(one, ".spec.limits")),
      ...templateFields(builder, exchange, ".resources"),
    ];
  }
  if (namespaceObject && message.includes("violates PodSecurity")) {
    return [
      builder.field(namespaceObject, ".metadata.labels[pod-security.kubernetes.io/enforce]"),
      ...templateFields(builder, exchange, ".securityContext", true),
    ];
  }
  if (namespaceObject && message.includes("is being terminated"))
    return [diagnoseDeletion(builder, namespaceObject)];
  return (
    defaultLimitCauses(builder, exchange, message) ?? referenceCauses(builder, exchange, message)
  );
}
