/** Explains why one container does not start, has exited or is not ready. */
import type { ContainerStatus, Pod } from "@reconcile/api";
import { applicationOf, dnsServerOf } from "@/cluster/kubernetes/node/applications";
import { containerOf } from "@/cluster/kubernetes/node/kubelet/containers";
import type { ObjectSnapshot } from "../archive";
import type { Topic } from "../components";
import type { Note } from "@/cluster/live/causes/facts";
import { exists } from "@/cluster/live/causes/ledger";
import type { Causes, PendingStep, ExplanationBuilder } from "../explanation-builder";
import { formatCount, say, joinSentences, timeText, verbatim } from "../words";
import { inputsOf, runOf, diagnoseSources, subjectsOf, type Subject } from "./container-inputs";
import { cgroupOf, oomKill, explainCpuThrottling } from "./memory";
import { noCause } from "./no-cause";
import { lookupSources } from "./overload";
import { closedPort } from "./ports";
import { ownExit, unfinishedInit } from "./programs";

const latestNote = (
  { tracked }: ObjectSnapshot<Pod>,
  matches: (note: Note) => boolean,
): Note | undefined => tracked.notes?.filter(matches).sort((a, b) => b.lastTime - a.lastTime)[0];

/** @param time the probe must have been failing around then */
function diagnoseProbe(
  builder: ExplanationBuilder,
  subject: Subject,
  type: string,
  time: number,
): PendingStep | undefined {
  const { pod, container, field } = subject;
  const name = `${type.toLowerCase()}Probe` as "livenessProbe";
  const { periodSeconds = 10, failureThreshold = 3 } = container[name] ?? {};
  const grace = pod.object.spec?.terminationGracePeriodSeconds ?? 30;
  const since = time - (2 * periodSeconds + (type === "Readiness" ? 0 : grace)) * 1_000;
  const note = latestNote(
    pod,
    (one) => one.message.startsWith(`${type} probe`) && one.time <= time && one.lastTime >= since,
  );
  if (!note || !container[name] || (type !== "Readiness" && note.count < failureThreshold))
    return undefined;
  const { port, listensAfter = 0 } = applicationOf(container.image ?? "") ?? {};
  const seconds = listensAfter / 1_000;
  const isRefused = port && !container.command && note.message.includes("refused");
  const { httpGet, tcpSocket, grpc } = container[name];
  const probed = (httpGet ?? tcpSocket ?? grpc)?.port;
  const closedPortStep = probed !== undefined && closedPort(builder, pod, probed, [container]);
  const details =
    isRefused && !closedPortStep
      ? [
          say(
            `The program in ${container.image} listens on port ${port}, from ${seconds} seconds after its start.`,
            `${container.image} 里的程序在启动 ${seconds} 秒后才开始监听端口 ${port}。`,
          ),
        ]
      : [];
  const because = [builder.field(pod, `${field}.${name}`), closedPortStep];
  return builder.note(pod.tracked, note, pod.object.spec?.nodeName ?? "", {
    because,
    details,
    topic: "probes",
  });
}

/** After a node has lost power, its runtime reports the exit code 255, or no longer knows the container. */
function explainPowerLoss(
  builder: ExplanationBuilder,
  subject: Subject,
  { exitCode, reason }: { readonly exitCode: number; readonly reason?: string },
  time: number,
): PendingStep | undefined {
  const { pod, status } = subject;
  const node = pod.object.spec?.nodeName;
  const fault = builder.causes.faults.findLast(
    (one) => one.kind === "power-off" && one.target === node && one.time <= time,
  );
  if (!fault || (exitCode !== 255 && reason !== "ContainerStatusUnknown")) return undefined;
  const before = pod.tracked.versions.findLast((one) => one.time <= fault.time);
  const statusAtFault = builder.value(before, statusFieldOf(subject)) as
    ContainerStatus | undefined;
  // The run that has ended may have begun only after the node came back.
  const endedRun = status.restartCount - (status.state?.running ? 1 : 0);
  if (!statusAtFault?.state?.running || endedRun > statusAtFault.restartCount) return undefined;
  const text = say(
    `Node ${node} went down while the container was running, which ended the container.`,
    `容器运行期间，节点 ${node} 关机了，容器也随之终止。`,
  );
  return builder.finding(text, { because: [builder.fault(fault)], topic: "exit" });
}

function explainFailedRequests(
  builder: ExplanationBuilder,
  pod: ObjectSnapshot<Pod>,
): PendingStep | undefined {
  const because = builder.failedVisitsFrom(pod);
  const text = say(
    "The pod's own requests fail too. The cluster cannot see whether its program needs them to become ready.",
    "这个 Pod 自己发出的请求也失败了。集群无法得知程序是否要靠这些请求才能就绪。",
  );
  return because.length > 0 ? builder.unknown(text, undefined, { because }) : undefined;
}

/** Turns `.spec.containers[web]` into `.status.containerStatuses[web]`, and likewise for init containers. */
const statusFieldOf = ({ field }: Subject) =>
  field.replace(/^\.spec\.(\w+)s/, ".status.$1Statuses");

const startTimeOf = (builder: ExplanationBuilder, subject: Subject): number =>
  builder.setter(subject.pod.version, `${statusFieldOf(subject)}.state`)?.time ?? 0;

/** Explains a running container whose program does not listen yet. */
function explainSlowStart(builder: ExplanationBuilder, subject: Subject): PendingStep | undefined {
  const { pod, container, status, field } = subject;
  const { listensAfter = 0 } = applicationOf(container.image ?? "") ?? {};
  const isStarting =
    status.state?.running &&
    !runOf(builder, pod, container.name).isScript &&
    Number.isFinite(listensAfter) &&
    builder.moment.time - startTimeOf(builder, subject) < listensAfter;
  if (!isStarting) return undefined;
  const label = builder.label(pod.tracked);
  const seconds = listensAfter / 1_000;
  const state = say(
    `Container ${container.name} of ${label} is still starting: its program listens after ${seconds} seconds.`,
    `${label} 的容器 ${container.name} 还在启动：程序要在 ${seconds} 秒后才开始监听。`,
  );
  const extras = { tracked: pod.tracked, topic: "probes" } as const;
  if (!status.ready || container.readinessProbe) return builder.finding(state, extras);
  const unprobed = say(
    "It counts as ready already, because it has no readiness probe.",
    "它没有就绪探针，所以现在就被当作已就绪。",
  );
  const because = [builder.field(pod, `${field}.readinessProbe`)];
  return builder.finding(joinSentences(state, unprobed), { ...extras, because });
}

/** Explains a pod that counts as ready before its program listens. */
export function stillStarting(
  builder: ExplanationBuilder,
  pod: ObjectSnapshot<Pod>,
): PendingStep | undefined {
  for (const subject of subjectsOf(pod)) {
    const found = !subject.status.restartCount && explainSlowStart(builder, subject);
    if (found) return found;
  }
  return undefined;
}

/** A container stays ready while its liveness probe fails, until the kubelet kills it. */
export function failingLiveness(
  builder: ExplanationBuilder,
  pod: ObjectSnapshot<Pod>,
): PendingStep | undefined {
  const note = latestNote(pod, ({ message }) => message.startsWith("Liveness probe"));
  // One failure is common while a program starts.
  if (!note || note.count < 2) return undefined;
  const probed = subjectsOf(pod).filter(
    ({ container: { livenessProbe: probe } }) =>
      probe && builder.moment.time - note.lastTime <= (probe.periodSeconds ?? 10) * 1_000,
  );
  if (probed.length === 0) return undefined;
  const label = builder.label(pod.tracked);
  const text = say(
    `${label} is ready, but a liveness probe fails. If that continues, the kubelet restarts the container.`,
    `${label} 已就绪，但存活探针正在失败。如果一直失败，kubelet 会重启容器。`,
  );
  const report = builder.note(pod.tracked, note, pod.object.spec?.nodeName ?? "", {
    because: probed.map(({ field }) => builder.field(pod, `${field}.livenessProbe`)),
  });
  return builder.finding(text, { tracked: pod.tracked, because: [report], topic: "probes" });
}

export function diagnoseContainer(builder: ExplanationBuilder, subject: Subject): PendingStep {
  const { pod, container, status, field } = subject;
  const { tracked } = pod;
  const en = `Container ${container.name} of ${builder.label(tracked)}`;
  const zh = `${builder.label(tracked)} 的容器 ${container.name} `;
  const { time } = builder.moment;

  const report = (
    english: string,
    chinese: string,
    because: Causes,
    topic: Topic,
    message?: string,
  ) =>
    builder.finding(say(`${en} ${english}.`, `${zh}${chinese}。`), {
      tracked,
      because,
      topic,
      details: message ? [verbatim(message)] : [],
    });

  const { reason = "", message = "" } = status.state?.waiting ?? {};
  if (/Image/.test(reason)) {
    const detail = latestNote(
      pod,
      (one) => one.isWarning && one.message.includes(container.image ?? ""),
    )?.message;
    const because = [
      builder.field(pod, `${field}.image`),
      reason.includes("Never") && builder.field(pod, `${field}.imagePullPolicy`),
    ];
    return report(
      `cannot start, because its node cannot get the image ${container.image}`,
      `无法启动，因为节点拿不到镜像 ${container.image}`,
      because,
      "pull",
      detail ?? message,
    );
  }

  const ended = status.state?.terminated ?? status.lastState?.terminated;
  const mountError = latestNote(pod, (one) => one.reason === "FailedMount")?.message;
  if (reason.includes("Config") || (!ended && reason && mountError)) {
    const text = reason.includes("Config") ? message : mountError!;
    const because = diagnoseSources(builder, subject, text);
    const fallback = () => {
      const setting = builder.field(pod, reason.includes("Config") ? field : ".spec.volumes");
      return [builder.finding(verbatim(text), { because: [setting] })];
    };
    return report(
      "cannot start, because the kubelet cannot configure it",
      "无法启动，因为 kubelet 无法完成它的配置",
      because.some(Boolean) ? because : fallback(),
      "environment",
      text,
    );
  }

  if (ended) {
    const stateKey = status.state?.terminated ? "state" : "lastState";
    const endedAt =
      builder.setter(pod.version, `${statusFieldOf(subject)}.${stateKey}`)?.time ?? time;
    const isOOMKill = ended.reason === "OOMKilled";

    // A container that the kubelet stops exits with 0, with 137 (SIGKILL) or with 143 (SIGTERM).
    const isKilled = !isOOMKill && [0, 137, 143].includes(ended.exitCode);
    const probe =
      isKilled &&
      ["Startup", "Liveness"]
        .map((type) => diagnoseProbe(builder, subject, type, endedAt))
        .find(Boolean);
    const restarts = formatCount(status.restartCount, "restart");
    if (probe) {
      return report(
        `was killed by the kubelet, because a probe kept failing (${restarts} so far)`,
        `因为探针连续失败而被 kubelet 杀掉（已重启 ${status.restartCount} 次）`,
        [probe, explainCpuThrottling(builder, pod, field, ended.containerID)],
        "probes",
      );
    }

    // The memory of a DNS server grows with its queries, and not with its settings.
    const inputs = () =>
      dnsServerOf(container.image ?? "") ? lookupSources(builder) : inputsOf(builder, subject);
    const cause = () =>
      isOOMKill
        ? oomKill(builder, pod, field, ended.containerID, inputs)
        : (explainPowerLoss(builder, subject, ended, endedAt) ??
          ownExit(builder, subject, ended, endedAt));

    const runsAgainText =
      status.state?.running && exists(tracked)
        ? say(
            ` at ${timeText(endedAt)}, and runs again`,
            `。那是在 ${timeText(endedAt)}，现在它又在运行了`,
          )
        : verbatim("");
    if (isOOMKill || status.ready || !status.state?.running || time - endedAt < 60_000) {
      return report(
        `exited with code ${ended.exitCode} (${ended.reason}, ${restarts} so far)${runsAgainText.en}`,
        `已退出，退出码为 ${ended.exitCode}（${ended.reason}，已重启 ${status.restartCount} 次）${runsAgainText.zh}`,
        [cause()],
        "exit",
        ended.message,
      );
    }
  }

  if (status.state?.running && field.startsWith(".spec.init") && !container.restartPolicy)
    return unfinishedInit(builder, subject, startTimeOf(builder, subject));
  const starting = !ended && explainSlowStart(builder, subject);
  if (starting) return starting;
  if (status.state?.running && cgroupOf(builder, pod, status.containerID)?.isStarting) {
    return report(
      "is still starting",
      "还在启动",
      [explainCpuThrottling(builder, pod, field, status.containerID)],
      "probes",
    );
  }

  const probe = diagnoseProbe(
    builder,
    subject,
    status.started === false ? "Startup" : "Readiness",
    time,
  );
  if (probe) {
    return report(
      "runs, but is not ready, because its probe fails",
      "正在运行，但探针失败，所以未就绪",
      [probe, explainFailedRequests(builder, pod)],
      "probes",
    );
  }

  return report(
    `is not ready yet${reason && ` (${reason})`}`,
    `还没有就绪${reason && `（${reason}）`}`,
    [noCause(builder, pod)],
    "podStatus",
    message,
  );
}

/** A container that leaks memory or crashes now and then is ready most of the time. */
export function earlierRestart(
  builder: ExplanationBuilder,
  pod: ObjectSnapshot<Pod>,
): PendingStep | undefined {
  const { containerStatuses = [], initContainerStatuses = [] } = pod.object.status ?? {};
  const status = [...containerStatuses, ...initContainerStatuses].find(
    ({ state, lastState }) => state?.running && lastState?.terminated,
  );
  const container = status && containerOf(pod.object, status.name);
  if (!container) return undefined;
  const list = containerStatuses.includes(status) ? "containers" : "initContainers";
  return diagnoseContainer(builder, {
    pod,
    container,
    status,
    field: `.spec.${list}[${status.name}]`,
  });
}
