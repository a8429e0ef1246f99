/** Why a name has no address, although the DNS servers work. */
import type { Pod, Service } from "@reconcile/api";
import { isReady } from "@/cluster/basics/objects/pod-state";
import type { Visit } from "@/cluster/live/causes/facts";
import type { Item } from "../archive";
import type { Causes, Draft, Story } from "../story";
import { closestFirst, listed, say } from "../words";
import { pendingIngress, routedHosts } from "./ingresses";
import { missing, namespacesWith } from "./missing";
import { podsOf, serviceTrouble, unpublished } from "./services";

/** The Service that a DNS name stands for, and the name of one of its pods. */
export function parseName(story: Story, host: string, home: string) {
  const labels = host.replace(/\.svc(\.cluster\.local)?\.?$/, "").split(".");
  const hasNamespace =
    labels.length > 2 ||
    (labels.length === 2 && (host.includes(".svc") || !!story.get("namespaces", "", labels[1])));
  const namespace = hasNamespace ? labels.pop()! : home;
  const isOfPod =
    labels.length === 1 ||
    /-\d+$/.test(labels[0]!) ||
    !!story.get("services", namespace, labels[1]);
  return isOfPod && labels.length <= 2 && (hasNamespace || !host.includes(".svc"))
    ? { kind: "Service", resource: "services", namespace, name: labels.pop()!, hostname: labels[0] }
    : undefined;
}

export function deadAlias(story: Story, alias: Item<Service>): Draft {
  const [label, target] = [story.label(alias.of), alias.object.spec?.externalName];
  const text = say(
    `${label} is an alias for ${target}, which has no address.`,
    `${label} 是 ${target} 的别名，而后者没有对应的地址。`,
  );
  const because = [story.field(alias, ".spec.externalName")];
  return story.finding(text, { of: alias.of, because, topic: "dns" });
}

/** Explains a name that does not have the form of a Service's name, and lists the names that may have been meant. */
function foreignName(story: Story, { target: { host }, from }: Visit): Draft {
  const routed = routedHosts(story);
  const services = story
    .list("services", undefined, host.split(".")[0])
    .map(({ of }) => `${of.name}.${of.namespace}.svc.cluster.local`);
  const names = listed(closestFirst(host, [...services, ...(from ? [] : routed)]));
  const offline = story.live.network.noticeFor(host)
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
  return story.finding(text, { topic: "dns" });
}

type Name = NonNullable<ReturnType<typeof parseName>>;

function missingService(story: Story, wanted: Name, sender: Item<Pod> | undefined): Draft {
  const { name, namespace, hostname } = wanted;
  const owner = sender && story.topOwner(sender);
  const isOwnDomain = owner && story.value(owner.version, ".spec.serviceName") === name;
  const [elsewhere] = namespacesWith(story, wanted);
  const qualified = [hostname, name, elsewhere].filter(Boolean).join(".");
  const [namesake] = ["pods", "apps/deployments", "apps/statefulsets"].flatMap((resource) =>
    story.list(resource, namespace, name),
  );
  const remark = elsewhere
    ? say(
        `From other namespaces, its name is ${qualified}.`,
        `跨命名空间访问时要写成 ${qualified}。`,
      )
    : namesake &&
      say(
        `${story.label(namesake.of)} exists, but only a Service gives it a DNS name.`,
        `${story.label(namesake.of)} 存在，但要有 Service 才会有 DNS 名称。`,
      );
  const reference = isOwnDomain ? story.field(owner, ".spec.serviceName") : undefined;
  return missing(story, wanted, reference, remark);
}

/** Explains a name such as `db-0.db`, if the Service selects no pod that has it. */
function unknownHostname(story: Story, service: Item<Service>, hostname: string): Draft {
  const label = story.label(service.of);
  const text = say(
    `${label} selects no pod with the hostname ${hostname} and the subdomain ${service.of.name}.`,
    `${label} 没有选中主机名为 ${hostname}、子域名为 ${service.of.name} 的 Pod。`,
  );
  const pod = podsOf(story, service).find(({ of }) => of.name === hostname);
  const owner = pod && story.topOwner(pod);
  const because = [
    owner?.of.kind === "StatefulSet"
      ? story.field(owner, ".spec.serviceName")
      : pod
        ? story.field(pod, ".spec.subdomain")
        : serviceTrouble(story, service),
  ];
  return story.finding(text, { because, topic: "dns" });
}

export function unresolved(story: Story, visit: Visit, sender: Item<Pod> | undefined): Causes {
  const wanted = parseName(story, visit.target.host, visit.namespace);
  if (!wanted) return [(!visit.from && pendingIngress(story, visit)) || foreignName(story, visit)];
  const service = story.get<Service>("services", wanted.namespace, wanted.name);
  if (!service) return [missingService(story, wanted, sender)];
  if (service.object.spec?.type === "ExternalName") return [deadAlias(story, service)];
  const { hostname } = wanted;
  if (!hostname) return [serviceTrouble(story, service, sender)];
  const pod = podsOf(story, service).find(
    ({ object: { spec } }) => spec?.hostname === hostname && spec.subdomain === wanted.name,
  );
  if (!pod) return [unknownHostname(story, service, hostname)];
  return isReady(pod.object) ? [] : unpublished(story, service, [pod], sender);
}
