/** Why a Service has no endpoints, or leads to a port on which nothing listens. */
import type { Deployment, EndpointSlice, Pod, Service, ServicePort } from "@reconcile/api";
import { hasEnded, isReady } from "@/cluster/basics/objects/pod-state";
import {
  endpointsByPorts,
  hasSelector,
  serviceNameLabel,
} from "@/cluster/basics/objects/service-pods";
import type { Item } from "../archive";
import type { Causes, Draft, Story } from "../story";
import { closestFirst, groupedBy, labelsText, listed, say } from "../words";
import { stalled } from "./control-plane";
import { noCause } from "./no-cause";
import { podsTrouble } from "./pods";
import { lacksTCP, listensOn, numberOf, wrongProtocol, wrongTargetPort } from "./ports";
import { deploymentTrouble, workloadTrouble } from "./workloads";

type Labels = Readonly<Record<string, string>> | undefined;

const selects = ({ spec }: Service, labels: Labels): boolean =>
  Object.entries(spec?.selector ?? {}).every(([key, value]) => labels?.[key] === value);

export const podsOf = (story: Story, { of, object }: Item<Service>): Item<Pod>[] =>
  story
    .list<Pod>("pods", of.namespace)
    .filter((pod) => !hasEnded(pod.object) && selects(object, pod.object.metadata?.labels));

function noPods(story: Story, service: Item<Service>): Causes {
  const { of, object } = service;
  const owner = ["apps/deployments", "apps/statefulsets", "apps/daemonsets"]
    .flatMap((resource) => story.list<Deployment>(resource, of.namespace))
    .find((one) => selects(object, one.object.spec?.template?.metadata?.labels));
  if (owner) {
    const label = story.label(owner.of);
    const none = say(
      `The pods of ${story.label(of)} would come from ${label}, which is scaled to 0.`,
      `${story.label(of)} 的 Pod 应该来自 ${label}，而后者的副本数是 0。`,
    );
    if (owner.object.spec?.replicas === 0)
      return [
        story.finding(none, { of: owner.of, because: [story.field(owner, ".spec.replicas")] }),
      ];
    const trouble =
      owner.of.kind === "Deployment"
        ? deploymentTrouble(story, owner)
        : workloadTrouble(story, owner as never);
    if (trouble) return [trouble];
  }
  const [label, selector] = [story.label(of), labelsText(object.spec?.selector)];
  const pods = story.list<Pod>("pods");
  const matching = pods.filter((pod) => selects(object, pod.object.metadata?.labels));
  const found = (
    en: string,
    zh: string,
    because: Causes = [story.field(service, ".spec.selector")],
  ) => [
    story.finding(
      say(`${label} selects ${selector}, ${en}`, `${label} 的选择器是 ${selector}，${zh}`),
      { of, because, topic: "selector" },
    ),
  ];
  const ended = matching.filter((pod) => pod.of.namespace === of.namespace);
  if (ended.length > 0) {
    const names = listed(ended.map((pod) => story.label(pod.of)));
    return found(
      `and the pods with those labels have ended: ${names}.`,
      `而带有这些标签的 Pod 都已经结束：${names}。`,
      podsTrouble(story, ended),
    );
  }
  const elsewhere = listed([...new Set(matching.map((pod) => pod.of.namespace))]);
  const present = pods
    .filter((pod) => pod.of.namespace === of.namespace)
    .map((pod) => `{${labelsText(pod.object.metadata?.labels)}}`);
  const labels = listed(closestFirst(selector, [...new Set(present)]), 3);
  return found(
    `and no pod in its namespace has those labels.${labels && ` The closest labels there are: ${labels}.`}${elsewhere && ` Pods in another namespace (${elsewhere}) have them, but a Service selects only in its own namespace.`}`,
    `而同一命名空间里没有 Pod 带有这些标签。${labels && `最接近的标签是：${labels}。`}${elsewhere && `命名空间 ${elsewhere} 里的 Pod 带有这些标签，但 Service 只能选中同一命名空间里的 Pod。`}`,
  );
}

/** @param pod one that the Service selects */
export function portTrouble(
  story: Story,
  service: Item<Service>,
  port: ServicePort,
  pod: Item<Pod>,
): Draft | undefined {
  if (lacksTCP(service, port, pod)) return wrongProtocol(story, service, port, "TCP");
  const accepts = (one: Item<Pod>) =>
    listensOn(story, one, numberOf(one, port.targetPort ?? port.port));
  if (accepts(pod)) return undefined;
  const owner = story.topOwner(pod).of;
  const other = podsOf(story, service).find(
    (one) => isReady(one.object) && accepts(one) && story.topOwner(one).of !== owner,
  );
  if (!other) return wrongTargetPort(story, service, port, pod);
  const [label, good, stray] = [service, other, pod].map(({ of }) => story.label(of));
  const text = say(
    `${label} selects ${good}, but also ${stray}, which does not listen on port ${port.targetPort}.`,
    `${label} 除了 ${good}，还选中了 ${stray}，而后者没有监听端口 ${port.targetPort}。`,
  );
  const because = [story.field(service, ".spec.selector"), story.field(pod, ".metadata.labels")];
  return story.finding(text, { of: service.of, because, topic: "selector" });
}

/**
 * Explains why DNS leaves out pods that are not ready.
 * @param sender the pod that asks. It may be one of those, and wait for its peers
 */
export function unpublished(
  story: Story,
  service: Item<Service>,
  pods: readonly Item<Pod>[],
  sender?: Item<Pod>,
): Causes {
  const label = story.label(service.of);
  const text = say(
    `DNS lists only the ready pods of ${label}.`,
    `对于 ${label}，DNS 只会返回已就绪的 Pod。`,
  );
  const field = ".spec.publishNotReadyAddresses";
  const isPeer = podsOf(story, service).some(({ of }) => of === sender?.of);
  return [
    !story.value(service.version, field) &&
      story.finding(text, {
        of: service.of,
        because: [isPeer && story.field(service, field)],
        topic: "dns",
      }),
    ...(isPeer ? [] : podsTrouble(story, pods)),
  ];
}

/** @param sender a pod whose request is being explained */
export function serviceTrouble(
  story: Story,
  service: Item<Service>,
  sender?: Item<Pod>,
): Draft | undefined {
  const { of, object } = service;
  if (object.spec?.type === "ExternalName") return undefined;
  const label = story.label(of);
  const empty = (because: Causes) =>
    story.finding(say(`${label} has no ready endpoints.`, `${label} 没有就绪的端点。`), {
      of,
      because,
      topic: "endpoints",
    });
  const hasEndpoints = story
    .list<EndpointSlice>("discovery.k8s.io/endpointslices", of.namespace)
    .filter((slice) => slice.object.metadata?.labels?.[serviceNameLabel] === of.name)
    .some((slice) => slice.object.endpoints?.some(({ conditions }) => conditions?.ready !== false));
  if (!hasSelector(object)) {
    const text = say(
      "It has no selector, so no controller gives it endpoints.",
      "它没有选择器，所以不会有控制器为它生成端点。",
    );
    return hasEndpoints
      ? undefined
      : empty([story.finding(text, { of, because: [story.field(service, ".spec.selector")] })]);
  }
  const pods = podsOf(story, service);
  if (pods.length === 0) return empty(noPods(story, service));
  const isHeadless = object.spec?.clusterIP === "None";
  const ready = pods.filter((pod) => isReady(pod.object));
  const owners = groupedBy(ready.length > 0 ? ready : pods, (pod) => story.topOwner(pod).of.uid);
  // The clients of a headless Service choose the port themselves, but a pod without a named port is no endpoint.
  const checks = (object.spec?.ports ?? [])
    .filter(({ targetPort }) => !isHeadless || typeof targetPort === "string")
    .flatMap((port) =>
      [...owners.values()].slice(0, 10).map(([pod]) => portTrouble(story, service, port, pod!)),
    );
  const ports = checks.filter((one) => !!one);
  const expected = [
    ...endpointsByPorts(
      object,
      pods.map((pod) => pod.object),
    ).values(),
  ].flat();
  if (!expected.some(({ conditions }) => conditions?.ready))
    return empty([
      ...(isHeadless && ready.length === 0
        ? unpublished(story, service, pods, sender)
        : podsTrouble(story, pods)),
      ...ports,
    ]);
  if (ports.length > 0) {
    const which = ports.length < checks.length ? say("some of its", "部分") : say("its", "");
    const text = say(
      `${label} selects pods, but ${which.en} requests cannot reach them.`,
      `${label} 选中了 Pod，但${which.zh}请求无法到达它们。`,
    );
    return story.finding(text, { of, because: ports, topic: "refused" });
  }
  return hasEndpoints
    ? undefined
    : empty([stalled(story, "controller-manager") ?? noCause(story, service)]);
}
