/** This file finds the problems that a workload or a Service can have even if nothing blocks it. */
import {
  findMatchingUntoleratedTaint,
  getControllerOf,
  matchesRequiredNodeAffinity,
} from "@reconcile/api";
import type { Deployment, HorizontalPodAutoscaler, Node, Pod, Service } from "@reconcile/api";
import { isActive } from "@/cluster/basics/objects/pod-state";
import { marksDeletion } from "@/cluster/live/causes/attribution";
import type { Visit } from "@/cluster/live/causes/facts";
import { exists, latestOf, previousOf } from "@/cluster/live/causes/ledger";
import type { ObjectSnapshot } from "../archive";
import { segment } from "../fields";
import type { Causes, PendingStep, ExplanationBuilder } from "../explanation-builder";
import { groupedBy, formatNames, say, timeText } from "../words";
import { faultsAt, faultsOn } from "./control-plane";
import { passesThrough } from "./gateways";
import { cgroupOf, explainCpuThrottling } from "./memory";
import { earlierRestart, failingLiveness } from "./containers";
import { ingressesFor } from "./ingresses";
import { untranslatedPort } from "./ports";
import { podsOf } from "./services";
import { outdatedSettings } from "./settings";
import { explainVisit, isMeantFor, listProblemVisits } from "./visits";
import { diagnoseAutoscaler } from "./workloads";

type Pods = readonly ObjectSnapshot<Pod>[];

/** The first result. The later candidates are not tried, so they add no steps. */
function firstOf<T>(
  items: readonly T[],
  find: (item: T) => PendingStep | undefined,
): PendingStep | undefined {
  for (const item of items) {
    const found = find(item);
    if (found) return found;
  }
  return undefined;
}

function explainCurrentThrottling(
  builder: ExplanationBuilder,
  pod: ObjectSnapshot<Pod>,
): PendingStep | undefined {
  return firstOf(pod.object.status?.containerStatuses ?? [], ({ name, containerID }) => {
    const cgroup = cgroupOf(builder, pod, containerID);
    if (!cgroup || cgroup.cpu < cgroup.settings.cpuLimit) return undefined;
    const cause = explainCpuThrottling(builder, pod, `.spec.containers[${name}]`, containerID);
    const label = builder.label(pod.tracked);
    const text = say(
      `Container ${name} of ${label} is throttled.`,
      `${label} 的容器 ${name} 正被限流。`,
    );
    return (
      cause && builder.finding(text, { tracked: pod.tracked, because: [cause], topic: "cgroups" })
    );
  });
}

/** The latest request from or to these pods that has failed or was slow. */
function explainProblemRequest(
  builder: ExplanationBuilder,
  item: ObjectSnapshot,
  pods: Pods,
): PendingStep | undefined {
  const services = builder
    .list<Service>("services", item.tracked.namespace)
    .filter((service) =>
      item.tracked.kind === "Service"
        ? service.tracked === item.tracked
        : !!service.object.spec?.selector &&
          podsOf(builder, service).some(({ tracked }) =>
            pods.some((pod) => pod.tracked === tracked),
          ),
    );
  const isIncoming = (visit: Visit) =>
    services.some((service) => isMeantFor(builder, visit, service)) ||
    passesThrough(visit, item) ||
    (!visit.reply.failure &&
      !!visit.reply.isFromIngress &&
      ingressesFor(builder, visit).some(({ tracked }) => tracked === item.tracked));
  const visits = listProblemVisits(builder);
  const visit =
    visits.findLast(isIncoming) ??
    visits.findLast(({ from }) => pods.some(({ tracked }) => tracked.uid === from));
  if (!visit) return undefined;
  const label = builder.label(item.tracked);
  const text = say(
    `Nothing is known to hold up ${label}, but a recent request to it or from it failed or was slow.`,
    `没有发现 ${label} 被什么卡住，但最近有一个发往它或由它发出的请求失败了，或者很慢。`,
  );
  return builder.finding(text, { tracked: item.tracked, because: [explainVisit(builder, visit)] });
}

const writtenClaimsOf = ({ object }: ObjectSnapshot<Pod>): string[] =>
  (object.spec?.volumes ?? []).flatMap(({ persistentVolumeClaim: claim }) =>
    claim && !claim.readOnly ? claim.claimName : [],
  );

/** Other pods that can write to a pod's volume. A deleted pod keeps running while its kubelet is down or cut off. */
function explainSharedVolume(
  builder: ExplanationBuilder,
  pod: ObjectSnapshot<Pod>,
): PendingStep | undefined {
  const [claim] = writtenClaimsOf(pod);
  if (!claim) return undefined;

  const cuts = faultsAt(builder, builder.moment.time, ["cut", "stop"]);
  const label = builder.label({
    kind: "PersistentVolumeClaim",
    name: claim,
    namespace: pod.tracked.namespace,
  });
  const because = builder.ledger
    .all()
    .filter(
      (tracked) =>
        tracked.kind === "Pod" &&
        tracked.namespace === pod.tracked.namespace &&
        tracked !== pod.tracked,
    )
    .flatMap((tracked) => builder.last<Pod>(tracked) ?? [])
    .filter(
      (other) => other.object.status?.phase === "Running" && writtenClaimsOf(other).includes(claim),
    )
    .filter(
      ({ tracked, object }) =>
        exists(tracked) ||
        cuts.some(
          ({ target, time }) => target === object.spec?.nodeName && time <= latestOf(tracked).time,
        ),
    )
    .slice(0, 3)
    .map(({ tracked, object }) => {
      const other = builder.label(tracked);
      const node = object.spec?.nodeName ?? "";
      if (exists(tracked)) {
        const text = say(`${other} also mounts ${label}.`, `${other} 也挂载了 ${label}。`);
        return builder.finding(text, {
          tracked,
          because: [builder.creation(tracked)],
          topic: "volumes",
        });
      }
      const text = say(
        `An earlier ${other} also mounted ${label}. It was deleted while the kubelet on ${node} was down or cut off, so nothing has stopped its containers.`,
        `早先的 ${other} 也挂载了 ${label}。它被删除时，${node} 上的 kubelet 已停止或失联，所以它的容器一直没有被停掉。`,
      );
      const causes = [builder.deletion(tracked), ...faultsOn(builder, [node], builder.moment.time)];
      return builder.finding(text, { tracked, because: causes, topic: "fencing" });
    });
  if (because.length === 0) return undefined;

  const podLabel = builder.label(pod.tracked);
  const text = say(
    `${podLabel} is not the only pod that can write to ${label}. The cluster cannot see whether their programs allow for that.`,
    `能写入 ${label} 的不只是 ${podLabel}。集群无法得知它们的程序是否允许这样。`,
  );
  return builder.unknown(text, undefined, { because });
}

/** The nodes that a DaemonSet leaves out, which may well be intended. */
function explainSkippedNodes(
  builder: ExplanationBuilder,
  set: ObjectSnapshot<Deployment>,
): PendingStep | undefined {
  const spec = set.object.spec?.template?.spec;
  const template = (field: string) =>
    builder.value(set.version, `.spec.template.spec.${field}`) !== undefined &&
    builder.field(set, `.spec.template.spec.${field}`);

  const reasonOf = ({ object }: ObjectSnapshot<Node>) => {
    if (!matchesRequiredNodeAffinity({ spec }, object)) return "labels";
    // The controller adds tolerations for the taints that describe a node's condition.
    const taint = findMatchingUntoleratedTaint(
      object.spec?.taints,
      spec?.tolerations,
      ({ key, effect }) => effect !== "PreferNoSchedule" && !key.startsWith("node.kubernetes.io/"),
    );
    return taint ? "taint" : "";
  };

  const label = builder.label(set.tracked);
  const groups = [...groupedBy(builder.list<Node>("nodes"), reasonOf)].filter(([reason]) => reason);

  const because = groups.map(([reason, nodes]) => {
    const names = formatNames(nodes.map(({ tracked }) => tracked.name));
    const causes = (node: ObjectSnapshot<Node>): Causes =>
      reason === "taint"
        ? [builder.field(node, ".spec.taints"), template("tolerations")]
        : [
            template("nodeSelector"),
            template("affinity.nodeAffinity"),
            ...Object.keys(spec?.nodeSelector ?? {})
              .map((key) => `.metadata.labels${segment(key)}`)
              .map(
                (field) =>
                  builder.setter(node.version, field)?.follows !== 0 && builder.field(node, field),
              ),
          ];

    const text =
      reason === "taint"
        ? say(
            `Its pods don't tolerate a taint of ${names}.`,
            `它的 Pod 不能容忍 ${names} 上的污点。`,
          )
        : say(
            `The labels of ${names} don't match its node selector or affinity.`,
            `${names} 的标签不符合它的节点选择器或节点亲和性。`,
          );

    return builder.finding(text, {
      because: nodes.slice(0, 3).flatMap(causes),
      topic: "daemonSets",
    });
  });
  if (because.length === 0) return undefined;

  const names = formatNames(
    groups.flatMap(([, nodes]) => nodes.map(({ tracked }) => tracked.name)),
  );
  const text = say(`${label} puts no pod on ${names}.`, `${label} 不会在 ${names} 上创建 Pod。`);
  return builder.finding(text, { tracked: set.tracked, because, topic: "daemonSets" });
}

function diagnoseAutoscalers(
  builder: ExplanationBuilder,
  { tracked }: ObjectSnapshot,
): PendingStep | undefined {
  const autoscalers = builder
    .list<HorizontalPodAutoscaler>("autoscaling/horizontalpodautoscalers", tracked.namespace)
    .filter(({ object }) => {
      const { kind, name } = object.spec?.scaleTargetRef ?? {};
      return kind === tracked.kind && name === tracked.name;
    });
  return firstOf(autoscalers, (one) => diagnoseAutoscaler(builder, one));
}

/** A pod that was lost in the last five minutes, other than by a rollout or by scaling. */
function explainLostPod(
  builder: ExplanationBuilder,
  { tracked: workload }: ObjectSnapshot,
): PendingStep | undefined {
  const deletionWrite = builder.ledger
    .all()
    .filter(
      (tracked) =>
        tracked.kind === "Pod" && tracked.namespace === workload.namespace && tracked !== workload,
    )
    .flatMap(({ versions }) => versions.find(marksDeletion) ?? [])
    .filter((one) => builder.moment.time - one.time < 300_000)
    .filter((one) => builder.topOwner(builder.item(one)!).tracked === workload)
    .findLast(
      (one) => !/^(Replica|StatefulSet|DaemonSet|Job)/.test(builder.writer(one)?.controller ?? ""),
    );
  if (!deletionWrite) return undefined;
  const label = builder.label(workload);
  const pod = builder.label(deletionWrite.tracked);
  const time = timeText(deletionWrite.time);
  const text = say(
    `${label} has its pods now, but it lost ${pod} at ${time}.`,
    `${label} 现在不缺 Pod，但它在 ${time} 失去过 ${pod}。`,
  );
  return builder.finding(text, {
    tracked: workload,
    because: [builder.deletion(deletionWrite.tracked)],
  });
}

/** A Deployment undoes a person's scaling of one of its ReplicaSets. */
function explainUndoneScaling(
  builder: ExplanationBuilder,
  item: ObjectSnapshot,
): PendingStep | undefined {
  const field = ".spec.replicas";
  const undoing = builder.setter(item.version, field);
  if (!undoing || builder.writer(undoing)?.controller !== "DeploymentController") return undefined;
  const before = previousOf(undoing);
  const manual = before && builder.setter(before, field);
  if (!manual?.follows || !builder.writer(manual)?.origin) return undefined;
  const label = builder.label(item.tracked);
  const owner = builder.label(builder.topOwner(item).tracked);
  const [wanted, actual] = [manual, undoing].map((one) => builder.value(one, field));
  const text = say(
    `${label} was scaled to ${wanted} directly, and the Deployment controller then set it to ${actual}. Its size is decided by ${owner}.`,
    `${label} 被直接伸缩到 ${wanted} 个副本，随后 Deployment 控制器把它改成了 ${actual} 个。它的副本数由 ${owner} 决定。`,
  );
  const because = [builder.link(builder.bareWrite(undoing), [builder.write(manual, item.tracked)])];
  return builder.finding(text, { tracked: item.tracked, because, topic: "replicaSets" });
}

function explainZeroReplicas(
  builder: ExplanationBuilder,
  item: ObjectSnapshot,
): PendingStep | undefined {
  if (builder.value(item.version, ".spec.replicas") !== 0) return undefined;
  const label = builder.label(item.tracked);
  const text = say(
    `${label} is scaled to 0, so it runs no pod.`,
    `${label} 的副本数是 0，所以不运行任何 Pod。`,
  );
  return builder.finding(text, {
    tracked: item.tracked,
    because: [builder.field(item, ".spec.replicas")],
  });
}

function serviceSymptom(
  builder: ExplanationBuilder,
  service: ObjectSnapshot<Service>,
): PendingStep | undefined {
  const { selector, ports = [] } = service.object.spec ?? {};
  const pods = selector ? podsOf(builder, service) : [];
  return (
    explainProblemRequest(builder, service, []) ??
    firstOf(pods, (pod) => earlierRestart(builder, pod)) ??
    (pods[0] && firstOf(ports, ({ port }) => untranslatedPort(builder, service, port, pods[0]!)))
  );
}

export function symptomOf(
  builder: ExplanationBuilder,
  item: ObjectSnapshot,
): PendingStep | undefined {
  const { tracked } = item;
  if (tracked.kind === "Service") return serviceSymptom(builder, item as ObjectSnapshot<Service>);
  const pods = builder
    .list<Pod>("pods", tracked.namespace)
    .filter((pod) => isActive(pod.object))
    .filter(
      (pod) =>
        pod.tracked === tracked ||
        builder.topOwner(pod).tracked === tracked ||
        getControllerOf(pod.object)?.uid === tracked.uid,
    );
  return (
    firstOf(pods, (pod) => earlierRestart(builder, pod)) ??
    firstOf(pods, (pod) => failingLiveness(builder, pod)) ??
    explainUndoneScaling(builder, item) ??
    explainZeroReplicas(builder, item) ??
    firstOf(pods, (pod) => explainCurrentThrottling(builder, pod)) ??
    explainProblemRequest(builder, item, pods) ??
    (tracked.kind === "DaemonSet"
      ? explainSkippedNodes(builder, item as ObjectSnapshot<Deployment>)
      : undefined) ??
    diagnoseAutoscalers(builder, item) ??
    firstOf(pods, (pod) => explainSharedVolume(builder, pod)) ??
    firstOf(pods, (pod) => outdatedSettings(builder, pod)) ??
    (pods.length > 0 ? explainLostPod(builder, item) : undefined)
  );
}
