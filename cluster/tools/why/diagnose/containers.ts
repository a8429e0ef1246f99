/** Explains why one container does not start, has exited or is not ready. */
import type { ContainerStatus, Pod } from "@reconcile/api";
import { applicationOf, dnsServerOf } from "@/cluster/kubernetes/node/applications";
import { containerOf } from "@/cluster/kubernetes/node/kubelet/containers";
import type { Item } from "../archive";
import type { Topic } from "../components";
import type { Note } from "@/cluster/live/causes/facts";
import { exists } from "@/cluster/live/causes/ledger";
import type { Causes, Draft, Story } from "../story";
import { counted, say, sentences, timeText, verbatim } from "../words";
import { inputsOf, runOf, sourcesTrouble, subjectsOf, type Subject } from "./container-inputs";
import { cgroupOf, oomKill, throttling } from "./memory";
import { noCause } from "./no-cause";
import { lookupSources } from "./overload";
import { closedPort } from "./ports";
import { ownExit, unfinishedInit } from "./programs";

const latestNote = ({ of }: Item<Pod>, matches: (note: Note) => boolean): Note | undefined =>
  of.notes?.filter(matches).sort((a, b) => b.lastTime - a.lastTime)[0];

/** @param time the probe must have been failing around then */
function probeTrouble(
  story: Story,
  subject: Subject,
  type: string,
  time: number,
): Draft | undefined {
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
  const closed = probed !== undefined && closedPort(story, pod, probed, [container]);
  const details =
    isRefused && !closed
      ? [
          say(
            `The program in ${container.image} listens on port ${port}, from ${seconds} seconds after its start.`,
            `${container.image} 里的程序在启动 ${seconds} 秒后才开始监听端口 ${port}。`,
          ),
        ]
      : [];
  const because = [story.field(pod, `${field}.${name}`), closed];
  return story.note(pod.of, note, pod.object.spec?.nodeName ?? "", {
    because,
    details,
    topic: "probes",
  });
}

/** After a node has lost power, its runtime reports the exit code 255, or no longer knows the container. */
function powerLoss(
  story: Story,
  subject: Subject,
  { exitCode, reason }: { readonly exitCode: number; readonly reason?: string },
  time: number,
): Draft | undefined {
  const { pod, status } = subject;
  const node = pod.object.spec?.nodeName;
  const fault = story.causes.faults.findLast(
    (one) => one.kind === "power-off" && one.target === node && one.time <= time,
  );
  if (!fault || (exitCode !== 255 && reason !== "ContainerStatusUnknown")) return undefined;
  const before = pod.of.versions.findLast((one) => one.time <= fault.time);
  const then = story.value(before, statusFieldOf(subject)) as ContainerStatus | undefined;
  // The run that has ended may have begun only after the node came back.
  const endedRun = status.restartCount - (status.state?.running ? 1 : 0);
  if (!then?.state?.running || endedRun > then.restartCount) return undefined;
  const text = say(
    `Node ${node} went down while the container was running, which ended the container.`,
    `容器运行期间，节点 ${node} 关机了，容器也随之终止。`,
  );
  return story.finding(text, { because: [story.fault(fault)], topic: "exit" });
}

function ownRequests(story: Story, pod: Item<Pod>): Draft | undefined {
  const because = story.failedVisitsFrom(pod);
  const text = say(
    "The pod's own requests fail too. The cluster cannot see whether its program needs them to become ready.",
    "这个 Pod 自己发出的请求也失败了。集群无法得知程序是否要靠这些请求才能就绪。",
  );
  return because.length > 0 ? story.unknown(text, undefined, { because }) : undefined;
}

const statusFieldOf = ({ field }: Subject) =>
  field.replace(/^\.spec\.(\w+)s/, ".status.$1Statuses");

const startOf = (story: Story, subject: Subject): number =>
  story.setter(subject.pod.version, `${statusFieldOf(subject)}.state`)?.time ?? 0;

/** Explains a running container whose program does not listen yet. */
function slowStart(story: Story, subject: Subject): Draft | undefined {
  const { pod, container, status, field } = subject;
  const { listensAfter = 0 } = applicationOf(container.image ?? "") ?? {};
  const isStarting =
    status.state?.running &&
    !runOf(story, pod, container.name).isScript &&
    Number.isFinite(listensAfter) &&
    story.moment.time - startOf(story, subject) < listensAfter;
  if (!isStarting) return undefined;
  const [label, seconds] = [story.label(pod.of), listensAfter / 1_000];
  const state = say(
    `Container ${container.name} of ${label} is still starting: its program listens after ${seconds} seconds.`,
    `${label} 的容器 ${container.name} 还在启动：程序要在 ${seconds} 秒后才开始监听。`,
  );
  const extras = { of: pod.of, topic: "probes" } as const;
  if (!status.ready || container.readinessProbe) return story.finding(state, extras);
  const unprobed = say(
    "It counts as ready already, because it has no readiness probe.",
    "它没有就绪探针，所以现在就被当作已就绪。",
  );
  const because = [story.field(pod, `${field}.readinessProbe`)];
  return story.finding(sentences(state, unprobed), { ...extras, because });
}

/** Explains a pod that counts as ready before its program listens. */
export function stillStarting(story: Story, pod: Item<Pod>): Draft | undefined {
  for (const subject of subjectsOf(pod)) {
    const found = !subject.status.restartCount && slowStart(story, subject);
    if (found) return found;
  }
  return undefined;
}

/** A container stays ready while its liveness probe fails, until the kubelet kills it. */
export function failingLiveness(story: Story, pod: Item<Pod>): Draft | undefined {
  const note = latestNote(pod, ({ message }) => message.startsWith("Liveness probe"));
  // One failure is common while a program starts.
  if (!note || note.count < 2) return undefined;
  const probed = subjectsOf(pod).filter(
    ({ container: { livenessProbe: probe } }) =>
      probe && story.moment.time - note.lastTime <= (probe.periodSeconds ?? 10) * 1_000,
  );
  if (probed.length === 0) return undefined;
  const label = story.label(pod.of);
  const text = say(
    `${label} is ready, but a liveness probe fails. If that continues, the kubelet restarts the container.`,
    `${label} 已就绪，但存活探针正在失败。如果一直失败，kubelet 会重启容器。`,
  );
  const report = story.note(pod.of, note, pod.object.spec?.nodeName ?? "", {
    because: probed.map(({ field }) => story.field(pod, `${field}.livenessProbe`)),
  });
  return story.finding(text, { of: pod.of, because: [report], topic: "probes" });
}

export function containerTrouble(story: Story, subject: Subject): Draft {
  const { pod, container, status, field } = subject;
  const { of } = pod;
  const [en, zh] = [
    `Container ${container.name} of ${story.label(of)}`,
    `${story.label(of)} 的容器 ${container.name} `,
  ];
  const { time } = story.moment;
  const found = (
    english: string,
    chinese: string,
    because: Causes,
    topic: Topic,
    message?: string,
  ) =>
    story.finding(say(`${en} ${english}.`, `${zh}${chinese}。`), {
      of,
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
      story.field(pod, `${field}.image`),
      reason.includes("Never") && story.field(pod, `${field}.imagePullPolicy`),
    ];
    return found(
      `cannot start, because its node cannot get the image ${container.image}`,
      `无法启动，因为节点拿不到镜像 ${container.image}`,
      because,
      "pull",
      detail ?? message,
    );
  }
  const ended = status.state?.terminated ?? status.lastState?.terminated;
  const mount = latestNote(pod, (one) => one.reason === "FailedMount")?.message;
  if (reason.includes("Config") || (!ended && reason && mount)) {
    const text = reason.includes("Config") ? message : mount!;
    const because = sourcesTrouble(story, subject, text);
    const fallback = () => {
      const setting = story.field(pod, reason.includes("Config") ? field : ".spec.volumes");
      return [story.finding(verbatim(text), { because: [setting] })];
    };
    return found(
      "cannot start, because the kubelet cannot configure it",
      "无法启动，因为 kubelet 无法完成它的配置",
      because.some(Boolean) ? because : fallback(),
      "environment",
      text,
    );
  }
  if (ended) {
    const which = status.state?.terminated ? "state" : "lastState";
    const endedAt = story.setter(pod.version, `${statusFieldOf(subject)}.${which}`)?.time ?? time;
    const isOOMKill = ended.reason === "OOMKilled";
    const isKilled = !isOOMKill && [0, 137, 143].includes(ended.exitCode);
    const probe =
      isKilled &&
      ["Startup", "Liveness"]
        .map((type) => probeTrouble(story, subject, type, endedAt))
        .find(Boolean);
    const restarts = counted(status.restartCount, "restart");
    if (probe)
      return found(
        `was killed by the kubelet, because a probe kept failing (${restarts} so far)`,
        `因为探针连续失败而被 kubelet 杀掉（已重启 ${status.restartCount} 次）`,
        [probe, throttling(story, pod, field, ended.containerID)],
        "probes",
      );
    // The memory of a DNS server grows with its queries, and not with its settings.
    const inputs = () =>
      dnsServerOf(container.image ?? "") ? lookupSources(story) : inputsOf(story, subject);
    const cause = () =>
      isOOMKill
        ? oomKill(story, pod, field, ended.containerID, inputs)
        : (powerLoss(story, subject, ended, endedAt) ?? ownExit(story, subject, ended, endedAt));
    const again =
      status.state?.running && exists(of)
        ? say(
            ` at ${timeText(endedAt)}, and runs again`,
            `。那是在 ${timeText(endedAt)}，现在它又在运行了`,
          )
        : verbatim("");
    if (isOOMKill || status.ready || !status.state?.running || time - endedAt < 60_000)
      return found(
        `exited with code ${ended.exitCode} (${ended.reason}, ${restarts} so far)${again.en}`,
        `已退出，退出码为 ${ended.exitCode}（${ended.reason}，已重启 ${status.restartCount} 次）${again.zh}`,
        [cause()],
        "exit",
        ended.message,
      );
  }
  if (status.state?.running && field.startsWith(".spec.init") && !container.restartPolicy)
    return unfinishedInit(story, subject, startOf(story, subject));
  const starting = !ended && slowStart(story, subject);
  if (starting) return starting;
  if (status.state?.running && cgroupOf(story, pod, status.containerID)?.isStarting)
    return found(
      "is still starting",
      "还在启动",
      [throttling(story, pod, field, status.containerID)],
      "probes",
    );
  const probe = probeTrouble(
    story,
    subject,
    status.started === false ? "Startup" : "Readiness",
    time,
  );
  if (probe)
    return found(
      "runs, but is not ready, because its probe fails",
      "正在运行，但探针失败，所以未就绪",
      [probe, ownRequests(story, pod)],
      "probes",
    );
  return found(
    `is not ready yet${reason && ` (${reason})`}`,
    `还没有就绪${reason && `（${reason}）`}`,
    [noCause(story, pod)],
    "podStatus",
    message,
  );
}

/** A container that leaks memory or crashes now and then is ready most of the time. */
export function earlierRestart(story: Story, pod: Item<Pod>): Draft | undefined {
  const { containerStatuses = [], initContainerStatuses = [] } = pod.object.status ?? {};
  const status = [...containerStatuses, ...initContainerStatuses].find(
    ({ state, lastState }) => state?.running && lastState?.terminated,
  );
  const container = status && containerOf(pod.object, status.name);
  if (!container) return undefined;
  const list = containerStatuses.includes(status) ? "containers" : "initContainers";
  return containerTrouble(story, {
    pod,
    container,
    status,
    field: `.spec.${list}[${status.name}]`,
  });
}
