/** Why a name has no address, although the DNS servers work. */
import type { Pod, Service } from "@reconcile/api";
import { isReady } from "@/cluster/basics/objects/pod-state";
import type { Visit } from "@/cluster/live/causes/facts";
import type { ObjectSnapshot } from "../archive";
import type { Causes, PendingStep, ExplanationBuilder } from "../explanation-builder";
import { closestFirst, formatNames, say } from "../words";
import { pendingIngress, routedHosts } from "./ingresses";
import { explainMissingObject, namespacesWith } from "./missing";
import { podsOf, diagnoseService, explainUnpublishedPods } from "./services";

/** Parses `[hostname.]service[.namespace][.svc[.cluster.local]]`. Returns undefined for any other name. */
export function parseName(builder: ExplanationBuilder, host: string, defaultNamespace: string) {
  const labels = host.replace(/\.svc(\.cluster\.local)?\.?$/, "").split(".");
  const hasNamespace =
    labels.length > 2 ||
    (labels.length === 2 && (host.includes(".svc") || !!builder.get("namespaces", "", labels[1])));
  const namespace = hasNamespace ? labels.pop()! : defaultNamespace;
  const isServiceOrPodName =
    labels.length === 1 ||
    /-\d+$/.test(labels[0]!) ||
    !!builder.get("services", namespace, labels[1]);
  return isServiceOrPodName && labels.length <= 2 && (hasNamespace || !host.includes(".svc"))
    ? { kind: "Service", resource: "services", namespace, name: labels.pop()!, hostname: labels[0] }
    : undefined;
}

export function deadAlias(
  builder: ExplanationBuilder,
  alias: ObjectSnapshot<Service>,
): PendingStep {
  const label = builder.label(alias.tracked);
  const target = alias.object.spec?.externalName;
  const text = say(
    `${label} is an alias for ${target}, which has no address.`,
    `${label} 是 ${target} 的别名，而后者没有对应的地址。`,
  );
  const because = [builder.field(alias, ".spec.externalName")];
  return builder.finding(text, { tracked: alias.tracked, because, topic: "dns" });
}

/** Explains a name that does not have the form of a Service's name, and lists the names that may have been meant. */
function explainForeignName(
  builder: ExplanationBuilder,
  { target: { host }, from }: Visit,
): PendingStep {
  const routed = routedHosts(builder);
  const services = builder
    .list("services", undefined, host.split(".")[0])
    .map(({ tracked }) => `${tracked.name}.${tracked.namespace}.svc.cluster.local`);
  const names = formatNames(closestFirst(host, [...services, ...(from ? [] : routed)]));
  const offline = builder.live.network.noticeFor(host)
    ? say(", and the cluster has no internet access", "，而集群无法访问互联网")
    : say("", "");
  const text = routed.includes(host)
    ? say(
        `${host} is the host of an Ingress. Only the terminal resolves it, and the cluster's DNS does not.`,
        `${host} 是 Ingress 的主机名，只有终端能解析它，集群的 DNS 不能。`,
      )
    : say(
        `${host} is not the name of a Service or the host of an Ingress${offline.en}.${names && ` These names exist: ${names}.`}`,
        `${host} 既不是 Service 的名称，也不是 Ingress 的主机名${offline.zh}。${names && `现有的名称是：${names}。`}`,
      );
  return builder.finding(text, { topic: "dns" });
}

type Name = NonNullable<ReturnType<typeof parseName>>;

function explainMissingService(
  builder: ExplanationBuilder,
  wanted: Name,
  sender: ObjectSnapshot<Pod> | undefined,
): PendingStep {
  const { name, namespace, hostname } = wanted;
  const owner = sender && builder.topOwner(sender);
  const isOwnDomain = owner && builder.value(owner.version, ".spec.serviceName") === name;
  const [elsewhere] = namespacesWith(builder, wanted);
  const qualified = [hostname, name, elsewhere].filter(Boolean).join(".");
  const [namesake] = ["pods", "apps/deployments", "apps/statefulsets"].flatMap((resource) =>
    builder.list(resource, namespace, name),
  );
  const remark = elsewhere
    ? say(
        `From other namespaces, its name is ${qualified}.`,
        `跨命名空间访问时要写成 ${qualified}。`,
      )
    : namesake &&
      say(
        `${builder.label(namesake.tracked)} exists, but only a Service gives it a DNS name.`,
        `${builder.label(namesake.tracked)} 存在，但要有 Service 才会有 DNS 名称。`,
      );
  const reference = isOwnDomain ? builder.field(owner, ".spec.serviceName") : undefined;
  return explainMissingObject(builder, wanted, reference, remark);
}

/** Explains a name such as `db-0.db`, if the Service selects no pod that has it. */
function explainUnknownHostname(
  builder: ExplanationBuilder,
  service: ObjectSnapshot<Service>,
  hostname: string,
): PendingStep {
  const label = builder.label(service.tracked);
  const text = say(
    `${label} selects no pod with the hostname ${hostname} and the subdomain ${service.tracked.name}.`,
    `${label} 没有选中主机名为 ${hostname}、子域名为 ${service.tracked.name} 的 Pod。`,
  );
  const pod = podsOf(builder, service).find(({ tracked }) => tracked.name === hostname);
  const owner = pod && builder.topOwner(pod);
  const because = [
    owner?.tracked.kind === "StatefulSet"
      ? builder.field(owner, ".spec.serviceName")
      : pod
        ? builder.field(pod, ".spec.subdomain")
        : diagnoseService(builder, service),
  ];
  return builder.finding(text, { because, topic: "dns" });
}

export function explainUnresolvedName(
  builder: ExplanationBuilder,
  visit: Visit,
  sender: ObjectSnapshot<Pod> | undefined,
): Causes {
  const wanted = parseName(builder, visit.target.host, visit.namespace);
  if (!wanted)
    return [(!visit.from && pendingIngress(builder, visit)) || explainForeignName(builder, visit)];
  const service = builder.get<Service>("services", wanted.namespace, wanted.name);
  if (!service) return [explainMissingService(builder, wanted, sender)];
  if (service.object.spec?.type === "ExternalName") return [deadAlias(builder, service)];
  const { hostname } = wanted;
  if (!hostname) return [diagnoseService(builder, service, sender)];
  const pod = podsOf(builder, service).find(
    ({ object: { spec } }) => spec?.hostname === hostname && spec.subdomain === wanted.name,
  );
  if (!pod) return [explainUnknownHostname(builder, service, hostname)];
  return isReady(pod.object) ? [] : explainUnpublishedPods(builder, service, [pod], sender);
}
