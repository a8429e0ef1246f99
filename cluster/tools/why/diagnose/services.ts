/** Why a Service has no endpoints, or leads to a port on which nothing listens. */
import type { Deployment, EndpointSlice, Pod, Service, ServicePort } from "@reconcile/api";
import { hasEnded, isReady } from "@/cluster/basics/objects/pod-state";
import {
  endpointsByPorts,
  hasSelector,
  serviceNameLabel,
} from "@/cluster/basics/objects/service-pods";
import type { ObjectSnapshot } from "../archive";
import type { Causes, PendingStep, ExplanationBuilder } from "../explanation-builder";
import { closestFirst, groupedBy, labelsText, formatNames, say } from "../words";
import { explainStall } from "./control-plane";
import { noCause } from "./no-cause";
import { diagnosePods } from "./pods";
import { lacksTCP, listensOn, numberOf, wrongProtocol, wrongTargetPort } from "./ports";
import { diagnoseDeployment, diagnoseWorkload } from "./workloads";

type Labels = Readonly<Record<string, string>> | undefined;

const selects = ({ spec }: Service, labels: Labels): boolean =>
  Object.entries(spec?.selector ?? {}).every(([key, value]) => labels?.[key] === value);

export const podsOf = (
  builder: ExplanationBuilder,
  { tracked, object }: ObjectSnapshot<Service>,
): ObjectSnapshot<Pod>[] =>
  builder
    .list<Pod>("pods", tracked.namespace)
    .filter((pod) => !hasEnded(pod.object) && selects(object, pod.object.metadata?.labels));

function explainNoPods(builder: ExplanationBuilder, service: ObjectSnapshot<Service>): Causes {
  const { tracked, object } = service;
  const owner = ["apps/deployments", "apps/statefulsets", "apps/daemonsets"]
    .flatMap((resource) => builder.list<Deployment>(resource, tracked.namespace))
    .find((one) => selects(object, one.object.spec?.template?.metadata?.labels));

  if (owner) {
    const label = builder.label(owner.tracked);
    const scaledToZeroText = say(
      `The pods of ${builder.label(tracked)} would come from ${label}, which is scaled to 0.`,
      `${builder.label(tracked)} 的 Pod 应该来自 ${label}，而后者的副本数是 0。`,
    );
    if (owner.object.spec?.replicas === 0) {
      return [
        builder.finding(scaledToZeroText, {
          tracked: owner.tracked,
          because: [builder.field(owner, ".spec.replicas")],
        }),
      ];
    }
    const problem =
      owner.tracked.kind === "Deployment"
        ? diagnoseDeployment(builder, owner)
        : diagnoseWorkload(builder, owner as never);
    if (problem) return [problem];
  }

  const label = builder.label(tracked);
  const selector = labelsText(object.spec?.selector);
  const pods = builder.list<Pod>("pods");
  const matching = pods.filter((pod) => selects(object, pod.object.metadata?.labels));
  const report = (
    en: string,
    zh: string,
    because: Causes = [builder.field(service, ".spec.selector")],
  ) => [
    builder.finding(
      say(`${label} selects ${selector}, ${en}`, `${label} 的选择器是 ${selector}，${zh}`),
      { tracked, because, topic: "selector" },
    ),
  ];

  const ended = matching.filter((pod) => pod.tracked.namespace === tracked.namespace);
  if (ended.length > 0) {
    const names = formatNames(ended.map((pod) => builder.label(pod.tracked)));
    return report(
      `and the pods with those labels have ended: ${names}.`,
      `而带有这些标签的 Pod 都已经结束：${names}。`,
      diagnosePods(builder, ended),
    );
  }

  const elsewhere = formatNames([...new Set(matching.map((pod) => pod.tracked.namespace))]);
  const existingLabels = pods
    .filter((pod) => pod.tracked.namespace === tracked.namespace)
    .map((pod) => `{${labelsText(pod.object.metadata?.labels)}}`);
  const labels = formatNames(closestFirst(selector, [...new Set(existingLabels)]), 3);
  return report(
    `and no pod in its namespace has those labels.${labels && ` The closest labels there are: ${labels}.`}${elsewhere && ` Pods in another namespace (${elsewhere}) have them, but a Service selects only in its own namespace.`}`,
    `而同一命名空间里没有 Pod 带有这些标签。${labels && `最接近的标签是：${labels}。`}${elsewhere && `命名空间 ${elsewhere} 里的 Pod 带有这些标签，但 Service 只能选中同一命名空间里的 Pod。`}`,
  );
}

/** @param pod one that the Service selects */
export function diagnosePort(
  builder: ExplanationBuilder,
  service: ObjectSnapshot<Service>,
  port: ServicePort,
  pod: ObjectSnapshot<Pod>,
): PendingStep | undefined {
  if (lacksTCP(service, port, pod)) return wrongProtocol(builder, service, port, "TCP");
  const accepts = (one: ObjectSnapshot<Pod>) =>
    listensOn(builder, one, numberOf(one, port.targetPort ?? port.port));
  if (accepts(pod)) return undefined;
  const owner = builder.topOwner(pod).tracked;
  const workingPod = podsOf(builder, service).find(
    (one) => isReady(one.object) && accepts(one) && builder.topOwner(one).tracked !== owner,
  );
  if (!workingPod) return wrongTargetPort(builder, service, port, pod);
  const [label, good, stray] = [service, workingPod, pod].map(({ tracked }) =>
    builder.label(tracked),
  );
  const text = say(
    `${label} selects ${good}, but also ${stray}, which does not listen on port ${port.targetPort}.`,
    `${label} 除了 ${good}，还选中了 ${stray}，而后者没有监听端口 ${port.targetPort}。`,
  );
  const because = [
    builder.field(service, ".spec.selector"),
    builder.field(pod, ".metadata.labels"),
  ];
  return builder.finding(text, { tracked: service.tracked, because, topic: "selector" });
}

/**
 * Explains why DNS leaves out pods that are not ready.
 * @param sender the pod that asks. It may be one of those, and wait for its peers
 */
export function explainUnpublishedPods(
  builder: ExplanationBuilder,
  service: ObjectSnapshot<Service>,
  pods: readonly ObjectSnapshot<Pod>[],
  sender?: ObjectSnapshot<Pod>,
): Causes {
  const label = builder.label(service.tracked);
  const text = say(
    `DNS lists only the ready pods of ${label}.`,
    `对于 ${label}，DNS 只会返回已就绪的 Pod。`,
  );
  const field = ".spec.publishNotReadyAddresses";
  const isPeer = podsOf(builder, service).some(({ tracked }) => tracked === sender?.tracked);
  return [
    !builder.value(service.version, field) &&
      builder.finding(text, {
        tracked: service.tracked,
        because: [isPeer && builder.field(service, field)],
        topic: "dns",
      }),
    ...(isPeer ? [] : diagnosePods(builder, pods)),
  ];
}

/** @param sender a pod whose request is being explained */
export function diagnoseService(
  builder: ExplanationBuilder,
  service: ObjectSnapshot<Service>,
  sender?: ObjectSnapshot<Pod>,
): PendingStep | undefined {
  const { tracked, object } = service;
  if (object.spec?.type === "ExternalName") return undefined;
  const label = builder.label(tracked);

  const reportNoEndpoints = (because: Causes) =>
    builder.finding(say(`${label} has no ready endpoints.`, `${label} 没有就绪的端点。`), {
      tracked,
      because,
      topic: "endpoints",
    });

  const hasEndpoints = builder
    .list<EndpointSlice>("discovery.k8s.io/endpointslices", tracked.namespace)
    .filter((slice) => slice.object.metadata?.labels?.[serviceNameLabel] === tracked.name)
    .some((slice) => slice.object.endpoints?.some(({ conditions }) => conditions?.ready !== false));
  if (!hasSelector(object)) {
    const text = say(
      "It has no selector, so no controller gives it endpoints.",
      "它没有选择器，所以不会有控制器为它生成端点。",
    );
    return hasEndpoints
      ? undefined
      : reportNoEndpoints([
          builder.finding(text, { tracked, because: [builder.field(service, ".spec.selector")] }),
        ]);
  }

  const pods = podsOf(builder, service);
  if (pods.length === 0) return reportNoEndpoints(explainNoPods(builder, service));
  const isHeadless = object.spec?.clusterIP === "None";
  const ready = pods.filter((pod) => isReady(pod.object));
  const podsByOwner = groupedBy(
    ready.length > 0 ? ready : pods,
    (pod) => builder.topOwner(pod).tracked.uid,
  );

  // The clients of a headless Service choose the port themselves, but a pod without a named port is no endpoint.
  const portChecks = (object.spec?.ports ?? [])
    .filter(({ targetPort }) => !isHeadless || typeof targetPort === "string")
    .flatMap((port) =>
      [...podsByOwner.values()]
        .slice(0, 10)
        .map(([pod]) => diagnosePort(builder, service, port, pod!)),
    );
  const portProblems = portChecks.filter((one) => !!one);

  const expected = [
    ...endpointsByPorts(
      object,
      pods.map((pod) => pod.object),
    ).values(),
  ].flat();
  if (!expected.some(({ conditions }) => conditions?.ready)) {
    return reportNoEndpoints([
      ...(isHeadless && ready.length === 0
        ? explainUnpublishedPods(builder, service, pods, sender)
        : diagnosePods(builder, pods)),
      ...portProblems,
    ]);
  }

  if (portProblems.length > 0) {
    const which =
      portProblems.length < portChecks.length ? say("some of its", "部分") : say("its", "");
    const text = say(
      `${label} selects pods, but ${which.en} requests cannot reach them.`,
      `${label} 选中了 Pod，但${which.zh}请求无法到达它们。`,
    );
    return builder.finding(text, { tracked, because: portProblems, topic: "refused" });
  }
  return hasEndpoints
    ? undefined
    : reportNoEndpoints([explainStall(builder, "controller-manager") ?? noCause(builder, service)]);
}
