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
import type { Item } from "../archive";
import { segment } from "../fields";
import type { Causes, Draft, Story } from "../story";
import { groupedBy, listed, say, timeText } from "../words";
import { faultsAt, faultsOn } from "./control-plane";
import { passesThrough } from "./gateways";
import { cgroupOf, throttling } from "./memory";
import { earlierRestart, failingLiveness } from "./containers";
import { ingressesFor } from "./ingresses";
import { untranslatedPort } from "./ports";
import { podsOf } from "./services";
import { outdatedSettings } from "./settings";
import { explainVisit, isMeantFor, troubledVisits } from "./visits";
import { autoscalerTrouble } from "./workloads";

type Pods = readonly Item<Pod>[];

/** The first result. The later candidates are not tried, so they add no steps. */
function firstOf<T>(items: readonly T[], find: (item: T) => Draft | undefined): Draft | undefined {
  for (const item of items) {
    const found = find(item);
    if (found) return found;
  }
  return undefined;
}

function throttledNow(story: Story, pod: Item<Pod>): Draft | undefined {
  return firstOf(pod.object.status?.containerStatuses ?? [], ({ name, containerID }) => {
    const cgroup = cgroupOf(story, pod, containerID);
    if (!cgroup || cgroup.cpu < cgroup.settings.cpuLimit) return undefined;
    const cause = throttling(story, pod, `.spec.containers[${name}]`, containerID);
    const label = story.label(pod.of);
    const text = say(
      `Container ${name} of ${label} is throttled.`,
      `${label} 的容器 ${name} 正被限流。`,
    );
    return cause && story.finding(text, { of: pod.of, because: [cause], topic: "cgroups" });
  });
}

/** The latest request from or to these pods that has failed or was slow. */
function troubledRequest(story: Story, item: Item, pods: Pods): Draft | undefined {
  const services = story
    .list<Service>("services", item.of.namespace)
    .filter((service) =>
      item.of.kind === "Service"
        ? service.of === item.of
        : !!service.object.spec?.selector &&
          podsOf(story, service).some(({ of }) => pods.some((pod) => pod.of === of)),
    );
  const isIncoming = (visit: Visit) =>
    services.some((service) => isMeantFor(story, visit, service)) ||
    passesThrough(visit, item) ||
    (!visit.reply.failure &&
      !!visit.reply.isFromIngress &&
      ingressesFor(story, visit).some(({ of }) => of === item.of));
  const visits = troubledVisits(story);
  const visit =
    visits.findLast(isIncoming) ??
    visits.findLast(({ from }) => pods.some(({ of }) => of.uid === from));
  if (!visit) return undefined;
  const label = story.label(item.of);
  const text = say(
    `Nothing is known to hold up ${label}, but a recent request to it or from it failed or was slow.`,
    `没有发现 ${label} 被什么卡住，但最近有一个发往它或由它发出的请求失败了，或者很慢。`,
  );
  return story.finding(text, { of: item.of, because: [explainVisit(story, visit)] });
}

const writtenClaimsOf = ({ object }: Item<Pod>): string[] =>
  (object.spec?.volumes ?? []).flatMap(({ persistentVolumeClaim: claim }) =>
    claim && !claim.readOnly ? claim.claimName : [],
  );

/** Other pods that can write to a pod's volume. A deleted one runs on if its kubelet cannot hear of that. */
function sharedVolume(story: Story, pod: Item<Pod>): Draft | undefined {
  const [claim] = writtenClaimsOf(pod);
  if (!claim) return undefined;
  const cuts = faultsAt(story, story.moment.time, ["cut", "stop"]);
  const label = story.label({
    kind: "PersistentVolumeClaim",
    name: claim,
    namespace: pod.of.namespace,
  });
  const because = story.ledger
    .all()
    .filter((of) => of.kind === "Pod" && of.namespace === pod.of.namespace && of !== pod.of)
    .flatMap((of) => story.last<Pod>(of) ?? [])
    .filter(
      (other) => other.object.status?.phase === "Running" && writtenClaimsOf(other).includes(claim),
    )
    .filter(
      ({ of, object }) =>
        exists(of) ||
        cuts.some(
          ({ target, time }) => target === object.spec?.nodeName && time <= latestOf(of).time,
        ),
    )
    .slice(0, 3)
    .map(({ of, object }) => {
      const [other, node] = [story.label(of), object.spec?.nodeName ?? ""];
      if (exists(of)) {
        const text = say(`${other} also mounts ${label}.`, `${other} 也挂载了 ${label}。`);
        return story.finding(text, { of, because: [story.creation(of)], topic: "volumes" });
      }
      const text = say(
        `An earlier ${other} also mounted ${label}. It was deleted while the kubelet on ${node} was down or cut off, so nothing has stopped its containers.`,
        `早先的 ${other} 也挂载了 ${label}。它被删除时，${node} 上的 kubelet 已停止或失联，所以它的容器一直没有被停掉。`,
      );
      const causes = [story.deletion(of), ...faultsOn(story, [node], story.moment.time)];
      return story.finding(text, { of, because: causes, topic: "fencing" });
    });
  if (because.length === 0) return undefined;
  const own = story.label(pod.of);
  const text = say(
    `${own} is not the only pod that can write to ${label}. The cluster cannot see whether their programs allow for that.`,
    `能写入 ${label} 的不只是 ${own}。集群无法得知它们的程序是否允许这样。`,
  );
  return story.unknown(text, undefined, { because });
}

/** The nodes that a DaemonSet leaves out, which may well be intended. */
function skippedNodes(story: Story, set: Item<Deployment>): Draft | undefined {
  const spec = set.object.spec?.template?.spec;
  const template = (field: string) =>
    story.value(set.version, `.spec.template.spec.${field}`) !== undefined &&
    story.field(set, `.spec.template.spec.${field}`);
  const reasonOf = ({ object }: Item<Node>) => {
    if (!matchesRequiredNodeAffinity({ spec }, object)) return "labels";
    // The controller adds tolerations for the taints that describe a node's condition.
    const taint = findMatchingUntoleratedTaint(
      object.spec?.taints,
      spec?.tolerations,
      ({ key, effect }) => effect !== "PreferNoSchedule" && !key.startsWith("node.kubernetes.io/"),
    );
    return taint ? "taint" : "";
  };
  const label = story.label(set.of);
  const groups = [...groupedBy(story.list<Node>("nodes"), reasonOf)].filter(([reason]) => reason);
  const because = groups.map(([reason, nodes]) => {
    const names = listed(nodes.map(({ of }) => of.name));
    const causes = (node: Item<Node>): Causes =>
      reason === "taint"
        ? [story.field(node, ".spec.taints"), template("tolerations")]
        : [
            template("nodeSelector"),
            template("affinity.nodeAffinity"),
            ...Object.keys(spec?.nodeSelector ?? {})
              .map((key) => `.metadata.labels${segment(key)}`)
              .map(
                (field) =>
                  story.setter(node.version, field)?.follows !== 0 && story.field(node, field),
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
    return story.finding(text, { because: nodes.slice(0, 3).flatMap(causes), topic: "daemonSets" });
  });
  if (because.length === 0) return undefined;
  const names = listed(groups.flatMap(([, nodes]) => nodes.map(({ of }) => of.name)));
  const text = say(`${label} puts no pod on ${names}.`, `${label} 不会在 ${names} 上创建 Pod。`);
  return story.finding(text, { of: set.of, because, topic: "daemonSets" });
}

function autoscaling(story: Story, { of }: Item): Draft | undefined {
  const autoscalers = story
    .list<HorizontalPodAutoscaler>("autoscaling/horizontalpodautoscalers", of.namespace)
    .filter(({ object }) => {
      const { kind, name } = object.spec?.scaleTargetRef ?? {};
      return kind === of.kind && name === of.name;
    });
  return firstOf(autoscalers, (one) => autoscalerTrouble(story, one));
}

/** A pod that was lost in the last five minutes, other than by a rollout or by scaling. */
function lostPod(story: Story, { of: workload }: Item): Draft | undefined {
  const marking = story.ledger
    .all()
    .filter((of) => of.kind === "Pod" && of.namespace === workload.namespace && of !== workload)
    .flatMap(({ versions }) => versions.find(marksDeletion) ?? [])
    .filter((one) => story.moment.time - one.time < 300_000)
    .filter((one) => story.topOwner(story.item(one)!).of === workload)
    .findLast(
      (one) => !/^(Replica|StatefulSet|DaemonSet|Job)/.test(story.writer(one)?.controller ?? ""),
    );
  if (!marking) return undefined;
  const [label, pod, time] = [
    story.label(workload),
    story.label(marking.of),
    timeText(marking.time),
  ];
  const text = say(
    `${label} has its pods now, but it lost ${pod} at ${time}.`,
    `${label} 现在不缺 Pod，但它在 ${time} 失去过 ${pod}。`,
  );
  return story.finding(text, { of: workload, because: [story.deletion(marking.of)] });
}

/** A Deployment undoes a person's scaling of one of its ReplicaSets. */
function scaledBack(story: Story, item: Item): Draft | undefined {
  const field = ".spec.replicas";
  const undoing = story.setter(item.version, field);
  if (!undoing || story.writer(undoing)?.controller !== "DeploymentController") return undefined;
  const before = previousOf(undoing);
  const manual = before && story.setter(before, field);
  if (!manual?.follows || !story.writer(manual)?.origin) return undefined;
  const [label, owner] = [story.label(item.of), story.label(story.topOwner(item).of)];
  const [wanted, actual] = [manual, undoing].map((one) => story.value(one, field));
  const text = say(
    `${label} was scaled to ${wanted} directly, and the Deployment controller then set it to ${actual}. Its size is decided by ${owner}.`,
    `${label} 被直接伸缩到 ${wanted} 个副本，随后 Deployment 控制器把它改成了 ${actual} 个。它的副本数由 ${owner} 决定。`,
  );
  const because = [story.link(story.bareWrite(undoing), [story.write(manual, item.of)])];
  return story.finding(text, { of: item.of, because, topic: "replicaSets" });
}

function scaledToZero(story: Story, item: Item): Draft | undefined {
  if (story.value(item.version, ".spec.replicas") !== 0) return undefined;
  const label = story.label(item.of);
  const text = say(
    `${label} is scaled to 0, so it runs no pod.`,
    `${label} 的副本数是 0，所以不运行任何 Pod。`,
  );
  return story.finding(text, { of: item.of, because: [story.field(item, ".spec.replicas")] });
}

function serviceSymptom(story: Story, service: Item<Service>): Draft | undefined {
  const { selector, ports = [] } = service.object.spec ?? {};
  const pods = selector ? podsOf(story, service) : [];
  return (
    troubledRequest(story, service, []) ??
    firstOf(pods, (pod) => earlierRestart(story, pod)) ??
    (pods[0] && firstOf(ports, ({ port }) => untranslatedPort(story, service, port, pods[0]!)))
  );
}

export function symptomOf(story: Story, item: Item): Draft | undefined {
  const { of } = item;
  if (of.kind === "Service") return serviceSymptom(story, item as Item<Service>);
  const pods = story
    .list<Pod>("pods", of.namespace)
    .filter((pod) => isActive(pod.object))
    .filter(
      (pod) =>
        pod.of === of ||
        story.topOwner(pod).of === of ||
        getControllerOf(pod.object)?.uid === of.uid,
    );
  return (
    firstOf(pods, (pod) => earlierRestart(story, pod)) ??
    firstOf(pods, (pod) => failingLiveness(story, pod)) ??
    scaledBack(story, item) ??
    scaledToZero(story, item) ??
    firstOf(pods, (pod) => throttledNow(story, pod)) ??
    troubledRequest(story, item, pods) ??
    (of.kind === "DaemonSet" ? skippedNodes(story, item as Item<Deployment>) : undefined) ??
    autoscaling(story, item) ??
    firstOf(pods, (pod) => sharedVolume(story, pod)) ??
    firstOf(pods, (pod) => outdatedSettings(story, pod)) ??
    (pods.length > 0 ? lostPod(story, item) : undefined)
  );
}
