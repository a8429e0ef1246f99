/** Explains a program that exits by itself, or that does not finish. */
import type { Service } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import { applicationOf } from "@/cluster/kubernetes/node/applications";
import { absolutePath } from "@/cluster/shell/file-system";
import type { PendingStep, ExplanationBuilder } from "../explanation-builder";
import { formatCount, say, joinSentences, shortenText, verbatim } from "../words";
import { inputsOf, runOf, sourcesOf, type Subject } from "./container-inputs";

/** The last lines of a container's log, as one sentence. There is none for an empty log. */
function describeLogEnd(
  builder: ExplanationBuilder,
  { pod, container }: Subject,
  containerID?: string,
): Text[] {
  const { log } = runOf(builder, pod, container.name, containerID);
  const lines = log ?? [applicationOf(container.image ?? "")?.lastWords ?? []].flat();
  const last = [...new Set(lines.filter((line) => line.trim()).slice(-3))];
  const en = last.map((line) => `"${shortenText(line, 200)}"`).join(", ");
  const zh = last.map((line) => `“${shortenText(line, 200)}”`).join("");
  return en ? [say(`Its log ends with ${en}.`, `日志的最后是${zh}。`)] : [];
}

/** The Services whose variables the container's program uses. */
function explainServiceLinks(builder: ExplanationBuilder, subject: Subject): PendingStep[] {
  const { pod, container } = subject;
  if (pod.object.spec?.enableServiceLinks === false) return [];
  const sources = sourcesOf(subject).flatMap(
    (one) => builder.get(one.resource, one.namespace, one.name) ?? [],
  );
  const program = JSON.stringify([container, sources.map(({ object }) => object)]);
  return builder.list<Service>("services", pod.tracked.namespace).flatMap(({ tracked }) => {
    const label = builder.label(tracked);
    const prefix = tracked.name.toUpperCase().replace(/\W/g, "_");
    if (!new RegExp(`\\b${prefix}_(PORT|SERVICE_)`).test(program)) return [];
    const text = say(
      `The container also gets variables such as ${prefix}_PORT from ${label}, and its program uses such a name.`,
      `容器还会从 ${label} 得到 ${prefix}_PORT 等环境变量，而程序用到了这样的变量名。`,
    );
    return builder.finding(text, {
      tracked,
      because: [builder.creation(tracked)],
      topic: "environment",
    });
  });
}

/** The setting that makes a path read-only, if the last line of the log is a failure to write there. */
function explainReadOnlyPath(
  builder: ExplanationBuilder,
  subject: Subject,
  containerID?: string,
): PendingStep | undefined {
  const { pod, container, field } = subject;
  const line = runOf(builder, pod, container.name, containerID).log?.findLast((one) => one.trim());
  const written = /(\S+): Read-only file system/.exec(line ?? "")?.[1];
  if (!written) return undefined;
  const path = absolutePath(container.workingDir ?? "/", written);
  const [mount] = (container.volumeMounts ?? [])
    .filter(({ mountPath }) => `${path}/`.startsWith(`${absolutePath("", mountPath)}/`))
    .sort((a, b) => b.mountPath.length - a.mountPath.length);
  if (!mount && !container.securityContext?.readOnlyRootFilesystem) return undefined;
  const text = mount
    ? say(
        `The program cannot write ${path}, because the volume ${mount.name} is mounted read-only at ${mount.mountPath}.`,
        `程序无法写入 ${path}，因为卷 ${mount.name} 以只读方式挂载在 ${mount.mountPath}。`,
      )
    : say(
        `The program cannot write ${path}, because the container's root file system is read-only, and no volume is mounted there.`,
        `程序无法写入 ${path}，因为容器的根文件系统是只读的，而这个路径上没有挂载卷。`,
      );
  const setting = mount ? "volumeMounts" : "securityContext.readOnlyRootFilesystem";
  return builder.finding(joinSentences(text, ...describeLogEnd(builder, subject, containerID)), {
    because: [builder.field(pod, `${field}.${setting}`)],
    topic: "exit",
  });
}

/** Explains a server that has exited because another container had bound its port. */
function explainTakenPort(
  builder: ExplanationBuilder,
  subject: Subject,
  containerID?: string,
): PendingStep | undefined {
  const { pod, container, field } = subject;
  const { isScript, log } = runOf(builder, pod, container.name, containerID);
  const port = /:(\d+): bind: address already in use$/.exec(log?.at(-1) ?? "")?.[1];
  if (isScript || !port) return undefined;
  const isOnHost = pod.object.spec?.hostNetwork;
  const fact = say(
    `The program cannot listen on port ${port}, because another container already does.`,
    `程序无法监听端口 ${port}，因为它已被另一个容器占用。`,
  );
  const reason = isOnHost
    ? say(
        "Pods with `hostNetwork` share their node's ports.",
        "使用 `hostNetwork` 的 Pod 共用节点的端口。",
      )
    : say("The containers of a pod share its ports.", "同一个 Pod 里的容器共用一套端口。");
  const because = [builder.field(pod, isOnHost ? ".spec.hostNetwork" : `${field}.image`)];
  return builder.finding(joinSentences(fact, reason), { because, topic: "exit" });
}

/**
 * Explains a program that exited by itself. The cluster often knows only the program's inputs, and not why it exited.
 * @param time when it exited
 */
export function ownExit(
  builder: ExplanationBuilder,
  subject: Subject,
  { exitCode, containerID }: { readonly exitCode: number; readonly containerID?: string },
  time: number,
): PendingStep {
  const { pod, container, field } = subject;
  const readOnly = exitCode !== 0 && explainReadOnlyPath(builder, subject, containerID);
  if (readOnly) return readOnly;
  const conflict = explainTakenPort(builder, subject, containerID);
  if (conflict) return conflict;
  const log = describeLogEnd(builder, subject, containerID);
  // A server also exits with 0 when the kubelet stops it.
  const endsByItself =
    runOf(builder, pod, container.name, containerID).isScript ||
    applicationOf(container.image ?? "")?.listensAfter === Infinity;
  if (exitCode === 0 && endsByItself && pod.object.spec?.restartPolicy === "Always") {
    const text = say(
      "The program ends without an error, but the pod's `restartPolicy` is Always, so the kubelet starts it again each time. Such a pod needs a program that keeps running. Work that ends belongs in a Job.",
      "程序是正常结束的，但 Pod 的 `restartPolicy` 是 Always，所以 kubelet 每次都会重新启动它。这样的 Pod 需要一直运行的程序，会结束的任务应该用 Job。",
    );
    return builder.finding(joinSentences(text, ...log), {
      because: [builder.field(pod, field)],
      topic: "exit",
    });
  }
  const text = say(
    "The cluster cannot see why a program exits. The earlier steps show what it was started with.",
    "集群无法得知程序退出的原因。前面的步骤列出了它启动时得到的配置。",
  );
  const because = [
    ...inputsOf(builder, subject),
    ...explainServiceLinks(builder, subject),
    ...builder.failedVisitsFrom(pod, time),
  ];
  return builder.unknown(joinSentences(text, ...log), undefined, { because, topic: "exit" });
}

/** Explains a container that is still running, if the cluster has replaced its program with one that never exits. */
export function explainStandIn(
  builder: ExplanationBuilder,
  { pod, container, field }: Subject,
): PendingStep | undefined {
  const { whyEndless } = runOf(builder, pod, container.name);
  if (!whyEndless) return undefined;
  const label = builder.label(pod.tracked);
  const text = say(
    `The program of container ${container.name} in ${label} is not simulated. A stand-in server runs in its place, and never exits. Use the shell's commands, which \`help\` lists.`,
    `${label} 中容器 ${container.name} 的程序没有被模拟。代替它运行的是替身服务器，永远不会退出。请改用 shell 自带的命令，运行 \`help\` 可以查看列表。`,
  );
  const setting = container.command ? "command" : container.args ? "args" : "image";
  return builder.finding(text, {
    tracked: pod.tracked,
    because: [builder.field(pod, `${field}.${setting}`)],
    details: [verbatim(whyEndless)],
  });
}

/** Explains an init container that is still running, and so keeps the others from starting. */
export function unfinishedInit(
  builder: ExplanationBuilder,
  subject: Subject,
  startedAt: number,
): PendingStep {
  const { pod, container, field } = subject;
  const label = builder.label(pod.tracked);
  const seconds = Math.round((builder.moment.time - startedAt) / 1_000);
  const requests = builder.failedVisitsFrom(pod);
  const state = say(
    `Init container ${container.name} of ${label} has been running for ${formatCount(seconds, "second")}, and the pod's containers start only after it has exited.`,
    `${label} 的 Init 容器 ${container.name} 已经运行了 ${seconds} 秒，而它退出之后，Pod 的容器才会启动。`,
  );
  const failing = requests.length > 0 ? [say("Its requests fail.", "它发出的请求失败了。")] : [];
  const unknown = say(
    "The cluster cannot see whether its program will ever exit.",
    "集群无法得知它的程序是否会退出。",
  );
  const because = [
    builder.field(pod, field),
    ...(requests.length > 0
      ? requests
      : [explainStandIn(builder, subject) ?? builder.unknown(unknown)]),
  ];
  const text = joinSentences(state, ...failing, ...describeLogEnd(builder, subject));
  return builder.finding(text, { tracked: pod.tracked, because, topic: "podStatus" });
}
