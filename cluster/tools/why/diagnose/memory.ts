/** The reasons for an out-of-memory kill, and for an eviction by the kubelet. */
import { podRequests, type Pod } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import type { Cgroup } from "@/cluster/kubernetes/node/kernel/cgroup";
import { mebibyte } from "@/cluster/basics/usage";
import {
  isCritical,
  isRejected,
  type Eviction,
} from "@/cluster/kubernetes/node/kubelet/memory-pressure";
import type { Item } from "../archive";
import type { Causes, Draft, Story } from "../story";
import { say, verbatim } from "../words";
import { limitRangerNote } from "./admission-defaults";

type Measured = Eviction["pods"][number];

/** The number of pods that an explanation lists. */
const shownPods = 5;

const size = (bytes: number): string => `${Math.round(bytes / mebibyte)}Mi`;
const requestOf = (pod: Pod): number => podRequests(pod).memory?.value() ?? 0;
const priorityOf = ({ spec }: Pod): number => spec?.priority ?? 0;
const exceedsRequest = ({ pod, memory }: Measured): boolean => memory > requestOf(pod);

const machineOf = (story: Story, { object }: Item<Pod>) =>
  story.live.cluster.machines.get(object.spec?.nodeName ?? "");

export const cgroupOf = (story: Story, pod: Item<Pod>, containerID = ""): Cgroup | undefined =>
  machineOf(story, pod)?.shells.cgroupOf(containerID.replace(/^.*:\/\//, ""));

/** Under a LimitRange, each of a container's limits may have a different source. */
function traceLimit(story: Story, pod: Item<Pod>, field: string, resource: string): Draft {
  const limits = `${field}.resources.limits`;
  return story.field(pod, limitRangerNote(pod.object) ? `${limits}.${resource}` : limits);
}

/**
 * Explains why the kernel killed a container.
 * @param field the container's path in the pod
 * @param inputs returns the steps that show what the program was started with
 */
export function oomKill(
  story: Story,
  pod: Item<Pod>,
  field: string,
  containerID: string | undefined,
  inputs: () => Causes,
): Draft {
  const limit = () => traceLimit(story, pod, field, "memory");
  const cgroup = cgroupOf(story, pod, containerID);
  if (!cgroup?.oomKill) return limit();
  const { scope, bytes, age, wasStarting } = cgroup.oomKill;
  const [used, seconds, extras] = [
    size(bytes),
    Math.round(age / 1_000),
    { of: pod.of, topic: "memory" } as const,
  ];
  if (scope === "node") {
    const [node, { oomScoreAdj }] = [pod.object.spec?.nodeName, cgroup.settings];
    const qos = pod.object.status?.qosClass;
    const text = say(
      `Node ${node} ran out of memory, and its kernel killed the container with the highest OOM score. This one used ${used}, and its oom_score_adj was ${oomScoreAdj} (QoS class ${qos}).`,
      `节点 ${node} 的内存耗尽，内核杀掉了 OOM 分数最高的容器。这个容器用了 ${used}，oom_score_adj 是 ${oomScoreAdj}（QoS 等级为 ${qos}）。`,
    );
    return story.finding(text, { ...extras, because: [story.field(pod, `${field}.resources`)] });
  }
  const written = String(story.value(pod.version, `${field}.resources.limits.memory`));
  if (bytes < mebibyte) {
    const text = say(
      `The memory limit of ${written} is less than 1Mi, in which no program can start. A plain number counts bytes, and the suffix m means thousandths of a byte. Mebibytes are written Mi.`,
      `内存 limit 是 ${written}，还不到 1Mi，任何程序都无法启动。不带后缀的数字表示字节，后缀 m 表示千分之一字节，兆字节要写成 Mi。`,
    );
    return story.finding(text, { ...extras, because: [limit()] });
  }
  const label = story.label(pod.of);
  const text = wasStarting
    ? say(
        `The kernel killed the container at its memory limit of ${used}, while its program was still starting.`,
        `程序还在启动，内存就用到了 ${used} 的 limit，于是内核杀掉了容器。`,
      )
    : say(
        `The kernel killed the container at its memory limit of ${used}, ${seconds} s after its start in ${label}.`,
        `${label} 的容器启动 ${seconds} 秒后，内存用到了 ${used} 的 limit，于是被内核杀掉。`,
      );
  const doubt = say(
    "The cluster cannot see whether the program needs that much memory or leaks it.",
    "集群无法得知程序是真的需要这么多内存，还是存在泄漏。",
  );
  const unknown =
    !wasStarting && story.unknown(doubt, undefined, { because: inputs(), topic: "memory" });
  return story.finding(text, { ...extras, because: [limit(), unknown] });
}

/** Explains a slow start by the CPU limit, if the kernel has throttled the container. */
export function throttling(
  story: Story,
  pod: Item<Pod>,
  field: string,
  containerID = "",
): Draft | undefined {
  const cgroup = cgroupOf(story, pod, containerID);
  if (!cgroup?.cpuTimes.throttled) return undefined;
  const limit = `${cgroup.settings.cpuLimit}m`;
  const text = say(
    `The container wanted more CPU than its limit of ${limit}, so the kernel slowed it down.`,
    `容器需要的 CPU 超过了 ${limit} 的 limit，所以被内核限流。`,
  );
  const because = [traceLimit(story, pod, field, "cpu")];
  return story.finding(text, { of: pod.of, because, topic: "cgroups" });
}

function rowOf({ pod, memory }: Measured): Text {
  const [name, request, priority] = [pod.metadata?.name, size(requestOf(pod)), priorityOf(pod)];
  return say(
    `${name} used ${size(memory)}, requested ${request}, and had priority ${priority}.`,
    `${name} 用了 ${size(memory)}，request 是 ${request}，优先级是 ${priority}。`,
  );
}

/** The first of the kubelet's criteria that put the victim ahead of another pod. */
function comparison(
  story: Story,
  victim: Measured,
  other: Measured,
  time: number,
): Draft | undefined {
  const [own, item] = [victim, other].map(({ pod }) =>
    story.last<Pod>(story.ledger.withUid(pod.metadata?.uid)),
  );
  if (!own || !item) return undefined;
  const [label, rival] = [story.label(own.of), story.label(item.of)];
  const requests = (pod: Item<Pod>) =>
    (pod.object.spec?.containers ?? []).map(({ name }) =>
      story.field(pod, `.spec.containers[${name}].resources.requests`),
    );
  const found = (en: string, zh: string, because: Causes) =>
    story.finding(say(en, zh), { of: item.of, time, because, topic: "eviction" });
  const priorityClass = () => story.field(item, ".spec.priorityClassName");
  if (isCritical(other.pod))
    return found(
      `${rival} is a critical pod, which the kubelet never evicts.`,
      `${rival} 是关键 Pod，kubelet 从不驱逐它。`,
      [priorityClass()],
    );
  const [exceeds, rivalExceeds] = [exceedsRequest(victim), exceedsRequest(other)];
  if (exceeds && !rivalExceeds)
    return found(
      `${label} used more memory than it requested, and ${rival} did not. That counts before priority.`,
      `${label} 的内存用量超过了 request，而 ${rival} 没有。kubelet 先看这一条，再看优先级。`,
      [...requests(own), ...requests(item)],
    );
  const isTie = exceeds === rivalExceeds;
  if (isTie && priorityOf(other.pod) > priorityOf(victim.pod))
    return found(
      `${exceeds ? "Both pods" : "Neither pod"} used more memory than requested, and ${rival} has the higher priority.`,
      `两个 Pod 的内存用量都${exceeds ? "超过了" : "没有超过"} request，而 ${rival} 的优先级更高。`,
      [priorityClass(), ...requests(own)],
    );
  const excessOf = ({ pod, memory }: Measured) => memory - requestOf(pod);
  if (
    isTie &&
    priorityOf(other.pod) === priorityOf(victim.pod) &&
    excessOf(victim) >= excessOf(other)
  )
    return found(
      `Both pods have the same priority, and usage minus request was higher for ${label} than for ${rival}.`,
      `两个 Pod 优先级相同，而 ${label} 的用量减去 request 之差比 ${rival} 的大。`,
      requests(own),
    );
  return found(
    `By the rules of Kubernetes, ${rival} should have been evicted first. Check \`rankPods\` in the kubelet.`,
    `按照 Kubernetes 的规则，应该先驱逐 ${rival}。请检查 kubelet 的 \`rankPods\`。`,
    [],
  );
}

/** The shortage that made the kubelet evict or reject a pod, if it has. */
export function memoryShortage(story: Story, pod: Item<Pod>): Draft | undefined {
  const { of, object } = pod;
  if (object.status?.reason !== "Evicted") return undefined;
  const [label, node] = [story.label(of), object.spec?.nodeName];
  const extras = { of, topic: "eviction" } as const;
  if (isRejected(object))
    return story.finding(
      say(
        `The kubelet on ${node} rejected ${label}, because the node was under memory pressure and the pod has no requests or limits.`,
        `节点 ${node} 存在内存压力，而 ${label} 没有任何 request 和 limit，所以被 kubelet 拒绝。`,
      ),
      { ...extras, because: [story.field(pod, ".spec.nodeName")] },
    );
  const eviction = machineOf(story, pod)?.evictions.get(of.uid);
  const victim = eviction?.pods.find((one) => one.pod.metadata?.uid === of.uid);
  const text = say(
    `The kubelet on ${node} evicted ${label}, because the node was low on memory.`,
    `节点 ${node} 内存不足，所以 kubelet 驱逐了 ${label}。`,
  );
  const message = verbatim(object.status.message ?? "");
  if (!eviction || !victim) return story.finding(text, { ...extras, details: [message] });
  const others = eviction.pods.filter((one) => one !== victim).sort((a, b) => b.memory - a.memory);
  const time = story.setter(pod.version, ".status.reason")?.time ?? story.moment.time;
  return story.finding(text, {
    ...{ ...extras, time },
    details: [message, ...[victim, ...others].slice(0, shownPods).map(rowOf)],
    because: [others[0] && comparison(story, victim, others[0], time)],
  });
}
