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
import type { ObjectSnapshot } from "../archive";
import type { Causes, PendingStep, ExplanationBuilder } from "../explanation-builder";
import { say, verbatim } from "../words";
import { limitRangerNote } from "./admission-defaults";

type Measured = Eviction["pods"][number];

/** The number of pods that an explanation lists. */
const shownPods = 5;

const formatMebibytes = (bytes: number): string => `${Math.round(bytes / mebibyte)}Mi`;
const requestOf = (pod: Pod): number => podRequests(pod).memory?.value() ?? 0;
const priorityOf = ({ spec }: Pod): number => spec?.priority ?? 0;
const exceedsRequest = ({ pod, memory }: Measured): boolean => memory > requestOf(pod);

const machineOf = (builder: ExplanationBuilder, { object }: ObjectSnapshot<Pod>) =>
  builder.live.cluster.machines.get(object.spec?.nodeName ?? "");

export const cgroupOf = (
  builder: ExplanationBuilder,
  pod: ObjectSnapshot<Pod>,
  containerID = "",
): Cgroup | undefined =>
  machineOf(builder, pod)?.shells.cgroupOf(containerID.replace(/^.*:\/\//, ""));

/** Under a LimitRange, each of a container's limits may have a different source. */
function traceLimit(
  builder: ExplanationBuilder,
  pod: ObjectSnapshot<Pod>,
  field: string,
  resource: string,
): PendingStep {
  const limits = `${field}.resources.limits`;
  return builder.field(pod, limitRangerNote(pod.object) ? `${limits}.${resource}` : limits);
}

/**
 * Explains why the kernel killed a container.
 * @param field the container's path in the pod
 * @param inputs returns the steps that show what the program was started with
 */
export function oomKill(
  builder: ExplanationBuilder,
  pod: ObjectSnapshot<Pod>,
  field: string,
  containerID: string | undefined,
  inputs: () => Causes,
): PendingStep {
  const limit = () => traceLimit(builder, pod, field, "memory");
  const cgroup = cgroupOf(builder, pod, containerID);
  if (!cgroup?.oomKill) return limit();

  const { scope, bytes, age, wasStarting } = cgroup.oomKill;
  const used = formatMebibytes(bytes);
  const seconds = Math.round(age / 1_000);
  const extras = { tracked: pod.tracked, topic: "memory" } as const;

  if (scope === "node") {
    const node = pod.object.spec?.nodeName;
    const { oomScoreAdj } = cgroup.settings;
    const qos = pod.object.status?.qosClass;
    const text = say(
      `Node ${node} ran out of memory, and its kernel killed the container with the highest OOM score. This one used ${used}, and its oom_score_adj was ${oomScoreAdj} (QoS class ${qos}).`,
      `节点 ${node} 的内存耗尽，内核杀掉了 OOM 分数最高的容器。这个容器用了 ${used}，oom_score_adj 是 ${oomScoreAdj}（QoS 等级为 ${qos}）。`,
    );
    return builder.finding(text, {
      ...extras,
      because: [builder.field(pod, `${field}.resources`)],
    });
  }

  const limitText = String(builder.value(pod.version, `${field}.resources.limits.memory`));
  if (bytes < mebibyte) {
    const text = say(
      `The memory limit of ${limitText} is less than 1Mi, in which no program can start. A plain number counts bytes, and the suffix m means thousandths of a byte. Mebibytes are written Mi.`,
      `内存 limit 是 ${limitText}，还不到 1Mi，任何程序都无法启动。不带后缀的数字表示字节，后缀 m 表示千分之一字节，兆字节要写成 Mi。`,
    );
    return builder.finding(text, { ...extras, because: [limit()] });
  }

  const label = builder.label(pod.tracked);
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
    !wasStarting && builder.unknown(doubt, undefined, { because: inputs(), topic: "memory" });
  return builder.finding(text, { ...extras, because: [limit(), unknown] });
}

/** Explains a slow start by the CPU limit, if the kernel has throttled the container. */
export function explainCpuThrottling(
  builder: ExplanationBuilder,
  pod: ObjectSnapshot<Pod>,
  field: string,
  containerID = "",
): PendingStep | undefined {
  const cgroup = cgroupOf(builder, pod, containerID);
  if (!cgroup?.cpuTimes.throttled) return undefined;
  const limit = `${cgroup.settings.cpuLimit}m`;
  const text = say(
    `The container wanted more CPU than its limit of ${limit}, so the kernel slowed it down.`,
    `容器需要的 CPU 超过了 ${limit} 的 limit，所以被内核限流。`,
  );
  const because = [traceLimit(builder, pod, field, "cpu")];
  return builder.finding(text, { tracked: pod.tracked, because, topic: "cgroups" });
}

function describeUsage({ pod, memory }: Measured): Text {
  const name = pod.metadata?.name;
  const request = formatMebibytes(requestOf(pod));
  const priority = priorityOf(pod);
  return say(
    `${name} used ${formatMebibytes(memory)}, requested ${request}, and had priority ${priority}.`,
    `${name} 用了 ${formatMebibytes(memory)}，request 是 ${request}，优先级是 ${priority}。`,
  );
}

/** The first of the kubelet's criteria that put the victim ahead of another pod. */
function explainRanking(
  builder: ExplanationBuilder,
  victim: Measured,
  other: Measured,
  time: number,
): PendingStep | undefined {
  const [victimPod, rivalPod] = [victim, other].map(({ pod }) =>
    builder.last<Pod>(builder.ledger.withUid(pod.metadata?.uid)),
  );
  if (!victimPod || !rivalPod) return undefined;

  const label = builder.label(victimPod.tracked);
  const rivalLabel = builder.label(rivalPod.tracked);
  const requests = (pod: ObjectSnapshot<Pod>) =>
    (pod.object.spec?.containers ?? []).map(({ name }) =>
      builder.field(pod, `.spec.containers[${name}].resources.requests`),
    );
  const report = (en: string, zh: string, because: Causes) =>
    builder.finding(say(en, zh), { tracked: rivalPod.tracked, time, because, topic: "eviction" });

  const priorityClass = () => builder.field(rivalPod, ".spec.priorityClassName");
  if (isCritical(other.pod)) {
    return report(
      `${rivalLabel} is a critical pod, which the kubelet never evicts.`,
      `${rivalLabel} 是关键 Pod，kubelet 从不驱逐它。`,
      [priorityClass()],
    );
  }

  const exceeds = exceedsRequest(victim);
  const rivalExceeds = exceedsRequest(other);
  if (exceeds && !rivalExceeds) {
    return report(
      `${label} used more memory than it requested, and ${rivalLabel} did not. That counts before priority.`,
      `${label} 的内存用量超过了 request，而 ${rivalLabel} 没有。kubelet 先看这一条，再看优先级。`,
      [...requests(victimPod), ...requests(rivalPod)],
    );
  }

  const isTie = exceeds === rivalExceeds;
  if (isTie && priorityOf(other.pod) > priorityOf(victim.pod)) {
    return report(
      `${exceeds ? "Both pods" : "Neither pod"} used more memory than requested, and ${rivalLabel} has the higher priority.`,
      `两个 Pod 的内存用量都${exceeds ? "超过了" : "没有超过"} request，而 ${rivalLabel} 的优先级更高。`,
      [priorityClass(), ...requests(victimPod)],
    );
  }
  const excessOf = ({ pod, memory }: Measured) => memory - requestOf(pod);
  if (
    isTie &&
    priorityOf(other.pod) === priorityOf(victim.pod) &&
    excessOf(victim) >= excessOf(other)
  ) {
    return report(
      `Both pods have the same priority, and usage minus request was higher for ${label} than for ${rivalLabel}.`,
      `两个 Pod 优先级相同，而 ${label} 的用量减去 request 之差比 ${rivalLabel} 的大。`,
      requests(victimPod),
    );
  }

  return report(
    `By the rules of Kubernetes, ${rivalLabel} should have been evicted first. Check \`rankPods\` in the kubelet.`,
    `按照 Kubernetes 的规则，应该先驱逐 ${rivalLabel}。请检查 kubelet 的 \`rankPods\`。`,
    [],
  );
}

/** The shortage that made the kubelet evict or reject a pod, if it has. */
export function memoryShortage(
  builder: ExplanationBuilder,
  pod: ObjectSnapshot<Pod>,
): PendingStep | undefined {
  const { tracked, object } = pod;
  if (object.status?.reason !== "Evicted") return undefined;
  const label = builder.label(tracked);
  const node = object.spec?.nodeName;
  const extras = { tracked, topic: "eviction" } as const;
  if (isRejected(object)) {
    return builder.finding(
      say(
        `The kubelet on ${node} rejected ${label}, because the node was under memory pressure and the pod has no requests or limits.`,
        `节点 ${node} 存在内存压力，而 ${label} 没有任何 request 和 limit，所以被 kubelet 拒绝。`,
      ),
      { ...extras, because: [builder.field(pod, ".spec.nodeName")] },
    );
  }
  const eviction = machineOf(builder, pod)?.evictions.get(tracked.uid);
  const victim = eviction?.pods.find((one) => one.pod.metadata?.uid === tracked.uid);
  const text = say(
    `The kubelet on ${node} evicted ${label}, because the node was low on memory.`,
    `节点 ${node} 内存不足，所以 kubelet 驱逐了 ${label}。`,
  );
  const message = verbatim(object.status.message ?? "");
  if (!eviction || !victim) return builder.finding(text, { ...extras, details: [message] });
  const others = eviction.pods.filter((one) => one !== victim).sort((a, b) => b.memory - a.memory);
  const time = builder.setter(pod.version, ".status.reason")?.time ?? builder.moment.time;
  return builder.finding(text, {
    ...extras,
    time,
    details: [message, ...[victim, ...others].slice(0, shownPods).map(describeUsage)],
    because: [others[0] && explainRanking(builder, victim, others[0], time)],
  });
}
