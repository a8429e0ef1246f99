/** Explains why one container does not start, has exited or is not ready. */
import type { Pod, Service } from "@reconcile/api";
import { applicationOf, dnsServerOf } from "@/cluster/kubernetes/node/applications";
import { containerOf } from "@/cluster/kubernetes/node/kubelet/containers";
import type { Item } from "../archive";
import type { Topic } from "../components";
import type { Note } from "@/cluster/live/causes/facts";
import type { Causes, Draft, Story } from "../story";
import { counted, say, shortened, timeText, verbatim } from "../words";
import { inputsOf, sourcesOf, sourcesTrouble, type Subject } from "./container-inputs";
import { cgroupOf, oomKill, throttling } from "./memory";
import { lookupSources } from "./overload";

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
  const details = isRefused
    ? [
        say(
          `The program in ${container.image} listens on port ${port}, from ${seconds} seconds after its start.`,
          `${container.image} 里的程序在启动 ${seconds} 秒后才开始监听端口 ${port}。`,
        ),
      ]
    : [];
  const because = [story.field(pod, `${field}.${name}`)];
  return story.note(pod.of, note, pod.object.spec?.nodeName ?? "", {
    because,
    details,
    topic: "probes",
  });
}

/** The cluster knows what a program was given, and not what it made of that. */
function ownExit(story: Story, subject: Subject, containerID = ""): Draft {
  const { pod, container } = subject;
  const machine = story.live.cluster.machines.get(pod.object.spec?.nodeName ?? "");
  const log = machine?.shells
    .logOf(containerID.replace(/^.*:\/\//, ""))
    ?.lines.slice(-3)
    .map(([, line]) => line);
  const lines = log ?? [applicationOf(container.image ?? "")?.lastWords ?? []].flat();
  const sources = sourcesOf(subject).flatMap(
    (one) => story.get(one.resource, one.namespace, one.name) ?? [],
  );
  const program = JSON.stringify([container, sources.map(({ object }) => object)]);
  const links = story
    .list<Service>("services", pod.of.namespace)
    .filter(({ of }) =>
      new RegExp(`\\b${of.name.toUpperCase().replace(/\W/g, "_")}_(PORT|SERVICE_)`).test(program),
    )
    .filter(() => pod.object.spec?.enableServiceLinks !== false)
    .map(({ of }) => {
      const [label, prefix] = [story.label(of), of.name.toUpperCase().replace(/\W/g, "_")];
      const text = say(
        `The container also gets variables such as ${prefix}_PORT from ${label}, and its program uses such a name.`,
        `容器还会从 ${label} 得到 ${prefix}_PORT 等环境变量，而程序用到了这样的变量名。`,
      );
      return story.finding(text, { of, because: [story.creation(of)], topic: "environment" });
    });
  const text = say(
    "The cluster cannot see why a program exits. The earlier steps show what it was started with.",
    "集群无法得知程序退出的原因。前面的步骤列出了它启动时得到的配置。",
  );
  const because = [...inputsOf(story, subject), ...links, ...story.failedVisitsFrom(pod)];
  const details = lines.map((line) =>
    say(`Its log: ${shortened(line, 200)}`, `日志：${shortened(line, 200)}`),
  );
  return story.unknown(text, undefined, { because, details, topic: "exit" });
}

/** A container that was running when its node lost power gets the exit code 255. */
function powerLoss(story: Story, pod: Item<Pod>, code: number, time: number): Draft | undefined {
  const fault = story.causes.faults.findLast(
    (one) =>
      one.kind === "power-off" && one.target === pod.object.spec?.nodeName && one.time <= time,
  );
  return fault && code === 255 ? story.fault(fault) : undefined;
}

function ownRequests(story: Story, pod: Item<Pod>): Draft | undefined {
  const because = story.failedVisitsFrom(pod);
  const text = say(
    "The pod's own requests fail too. The cluster cannot see whether its program needs them to become ready.",
    "这个 Pod 自己发出的请求也失败了。集群无法得知程序是否要靠这些请求才能就绪。",
  );
  return because.length > 0 ? story.unknown(text, undefined, { because }) : undefined;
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
    const fallback = () => [story.field(pod, reason.includes("Config") ? field : ".spec.volumes")];
    return found(
      "cannot start, because the kubelet cannot configure it",
      "无法启动，因为 kubelet 无法完成它的配置",
      because.some(Boolean) ? because : fallback(),
      "environment",
      text,
    );
  }
  const statusField = field.replace(/^\.spec\.(\w+)s/, ".status.$1Statuses");
  if (ended) {
    const which = status.state?.terminated ? "state" : "lastState";
    const endedAt = story.setter(pod.version, `${statusField}.${which}`)?.time ?? time;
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
        : (powerLoss(story, pod, ended.exitCode, endedAt) ??
          ownExit(story, subject, ended.containerID));
    const again = status.state?.running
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
  const startedAt = story.setter(pod.version, `${statusField}.state`)?.time ?? 0;
  const { listensAfter = 0 } = applicationOf(container.image ?? "") ?? {};
  if (
    status.state?.running &&
    !ended &&
    Number.isFinite(listensAfter) &&
    time - startedAt < listensAfter
  )
    return found(
      `is still starting: its program listens after ${listensAfter / 1_000} seconds`,
      `还在启动：程序要在 ${listensAfter / 1_000} 秒后才开始监听`,
      [],
      "probes",
    );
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
  const unknown = say(
    "The kubelet has reported no failure. It may just need more time.",
    "kubelet 没有报告任何失败，可能只是还需要一点时间。",
  );
  return found(
    `is not ready yet${reason && ` (${reason})`}`,
    `还没有就绪${reason && `（${reason}）`}`,
    [story.unknown(unknown)],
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
