/** Says what a write did, and what its writer had seen. */
import { getControllerOf } from "@reconcile/api";
import type { HorizontalPodAutoscaler, Node, Pod, ReplicaSet } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import { isActive, isReady } from "@/cluster/basics/objects/pod-state";
import {
  noExecute,
  toleratedFor,
} from "@/cluster/kubernetes/controllers/taint-eviction-controller";
import { refOf, type Archive, type ObjectSnapshot } from "./archive";
import { describeMeasurements } from "./diagnose/autoscaler-state";
import type { Topic } from "./components";
import type { Change, NodeChoice, ObservedVersion, Step } from "./explanation";
import { changesBetween, overlaps } from "./fields";
import { marksDeletion } from "@/cluster/live/causes/attribution";
import type { Decision, Request, Task, TrackedObject, Version } from "@/cluster/live/causes/facts";
import { previousOf, versionAt } from "@/cluster/live/causes/ledger";
import type { PendingStep } from "./explanation-builder";
import { changeText, formatCount, groupedBy, formatNames, say, formatValue } from "./words";

const mostChanges = 12;
const mostSeen = 6;

/** The pods of the reconciled object, as the task read them from its cache. */
export function podsSeen(archive: Archive, task: Task): ObjectSnapshot<Pod>[] {
  const uid = archive.read(task.subject)?.tracked.uid;
  return [...new Set(task.reads)]
    .flatMap((one) => archive.read<Pod>(one) ?? [])
    .filter(
      ({ tracked, object }) => tracked.kind === "Pod" && getControllerOf(object)?.uid === uid,
    );
}

/** The target's version in the sender's cache, or a later one that the sender wrote itself. */
function knownVersion(
  archive: Archive,
  { cached, process, revision }: Request,
): number | undefined {
  const own = archive.ledger
    .version(cached)
    ?.tracked.versions.findLast(
      (one) => one.revision <= revision && archive.writer(one)?.process === process,
    );
  return cached && Math.max(cached, own?.revision ?? 0);
}

/** The reads that concern a write: the reconciled object, its dependents, and the objects that the write names. */
export function relevantReads(
  archive: Archive,
  request: Request,
  written?: Version,
): ObjectSnapshot[] {
  const { task } = request;
  const cached = knownVersion(archive, request);
  const subject = archive.read(task?.subject)?.tracked;
  const mentions = `${written?.text} ${written && previousOf(written)?.text}`;
  const reads = [...(task?.reads ?? []), cached].flatMap((one) => archive.read(one) ?? []);
  return [...new Map(reads.map((one) => [one.tracked, one])).values()].filter(
    ({ tracked, object }) =>
      tracked === subject ||
      tracked === written?.tracked ||
      (subject && getControllerOf(object)?.uid === subject.uid) ||
      mentions.includes(tracked.uid) ||
      (tracked.kind === "Node" && request.controller === "TaintEvictionController"),
  );
}

export function seenBy(archive: Archive, request: Request, written?: Version): ObservedVersion[] {
  const all = relevantReads(archive, request, written).map(
    ({ tracked, version }): ObservedVersion => {
      const current = versionAt(tracked, request.task?.revision ?? request.revision)?.revision ?? 0;
      const newerVersion = current > version.revision ? current : undefined;
      return { object: refOf(tracked), version: version.revision, newerVersion };
    },
  );
  const [first, ...others] = all;
  others.sort((a, b) => Number(!!b.newerVersion) - Number(!!a.newerVersion));
  return first ? [first, ...others].slice(0, mostSeen) : [];
}

/** The scheduler's attempt that led to a request, if that is a binding. */
export function bindingDecision(
  { target, time }: Request,
  { decision }: TrackedObject,
): Decision | undefined {
  const isBinding = target.subresource === "binding";
  return isBinding && decision?.chosen && decision.time <= time ? decision : undefined;
}

export function choiceOf({ verdicts, rejected, chosen }: Decision): NodeChoice {
  const nodes = verdicts.map(({ node, reasons, score }) => ({
    name: node,
    reason: reasons?.join(", "),
    score,
  }));
  // The scheduler gives no score if only one node fits.
  const unscored = chosen && !nodes.some(({ name }) => name === chosen) ? [{ name: chosen }] : [];
  const omitted = rejected - verdicts.filter(({ reasons }) => reasons).length;
  return { nodes: [...nodes, ...unscored], chosen, omitted };
}

export function verdictsText({ verdicts, rejected }: Decision): Text[] {
  const groups = groupedBy(
    verdicts.filter(({ reasons }) => reasons),
    ({ reasons }) => reasons!.join(", "),
  );
  const texts = [...groups].map(([reason, group]) => {
    const nodes = group.map(({ node }) => node).join(", ");
    return say(`It rejected ${nodes}: ${reason}`, `排除了 ${nodes}：${reason}`);
  });
  const more = rejected - [...groups.values()].flat().length;
  if (more > 0) {
    texts.push(
      say(`It rejected ${formatCount(more, "more node")}.`, `另外还排除了 ${more} 个节点。`),
    );
  }
  const scored = verdicts.filter(({ score }) => score !== undefined);
  const scores = formatNames(scored.map(({ node, score }) => `${node} ${score}`));
  if (scored.length === 0)
    return [...texts, say("It found no other node that fits.", "没有找到其他合适的节点。")];
  const isTie = scored[0]?.score === scored[1]?.score;
  const tie = isTie ? say(" It breaks a tie at random.", "分数相同时随机选择。") : say("", "");
  return [...texts, say(`Scores: ${scores}.${tie.en}`, `得分：${scores}。${tie.zh}`)];
}

/** The autoscaler writes what it measured into the HPA's status, in the same reconcile. */
function metricsText(archive: Archive, task: Task): Text[] {
  const hpa = task.writes
    .map((one) => archive.read<HorizontalPodAutoscaler>(one))
    .find((one) => one?.tracked.kind === "HorizontalPodAutoscaler")?.object;
  if (!hpa) return [say("The metric that it saw is unknown.", "无法得知它当时看到的指标。")];
  const limit = hpa.status?.conditions?.find(
    ({ type, status }) => type === "ScalingLimited" && status === "True",
  )?.reason;
  const texts = describeMeasurements(hpa);
  return limit
    ? [...texts, say(`A limit applied: ${limit}.`, `结果受到了限制：${limit}。`)]
    : texts;
}

function tolerationText(archive: Archive, task: Task): Text[] {
  const pod = archive.read<Pod>(task.subject)?.object;
  const node = task.reads
    .flatMap((one) => archive.read<Node>(one) ?? [])
    .find(({ tracked }) => tracked.kind === "Node");
  if (!pod || !node) return [];
  const seconds = toleratedFor(pod, noExecute(node.object)) / 1000;
  const { name } = node.tracked;
  return [
    seconds > 0
      ? say(
          `The pod was on ${name}, and tolerated its NoExecute taint for ${seconds} s.`,
          `这个 Pod 在 ${name} 上，对节点的 NoExecute 污点只容忍 ${seconds} 秒。`,
        )
      : say(
          `The pod was on ${name}, and did not tolerate its NoExecute taint.`,
          `这个 Pod 在 ${name} 上，不能容忍节点的 NoExecute 污点。`,
        ),
  ];
}

/** The facts on which a component based a write. */
function groundsOf(archive: Archive, request: Request, { tracked }: Version): Text[] {
  const { task, target, controller, method } = request;
  const decision = bindingDecision(request, tracked);
  if (decision) return verdictsText(decision);
  if (!task) return [];
  if (controller === "HorizontalController" && target.subresource === "scale")
    return metricsText(archive, task);
  if (controller === "TaintEvictionController" && tracked.kind === "Pod")
    return tolerationText(archive, task);
  const set = archive.read<ReplicaSet>(task.subject);
  const isScaling = tracked.kind === "Pod" && target.subresource === "" && !task.isPartial;
  if (set?.tracked.kind !== "ReplicaSet" || !isScaling || method === "PATCH") return [];
  // It counts after it has adopted and released pods.
  const patched = task.writes
    .flatMap((one) => archive.read<Pod>(one) ?? [])
    .filter((one) => one.tracked.kind === "Pod" && archive.writer(one.version)?.method === "PATCH");
  const pods = new Map(
    [...podsSeen(archive, task), ...patched].map((one) => [one.tracked, one.object]),
  );
  const counts = (pod: Pod) => isActive(pod) && getControllerOf(pod)?.uid === set.tracked.uid;
  const wanted = set.object.spec?.replicas ?? 1;
  const has = [...pods.values()].filter(counts).length;
  return [
    say(
      `The ReplicaSet asked for ${formatCount(wanted, "pod")}, and the controller counted ${has}.`,
      `ReplicaSet 要求 ${wanted} 个 Pod，而控制器数到的是 ${has} 个。`,
    ),
  ];
}

/** What a write did, as the predicate of a sentence. `isWhole` means that it leaves nothing out. */
interface WriteDescription extends Text {
  readonly topic?: Topic;
  readonly isWhole?: boolean;
}

function describeWriteAction(
  archive: Archive,
  version: Version,
  request: Request | undefined,
  changes: readonly Change[],
): WriteDescription {
  const label = archive.label(version.tracked);
  const now = archive.item<Pod>(version);
  const before = archive.item<Pod>(previousOf(version));
  const isPod = version.tracked.kind === "Pod";

  const whole = (en: string, zh: string, topic?: Topic): WriteDescription => ({
    en,
    zh,
    topic,
    isWhole: true,
  });

  if (!now && isPod && request?.stack && /^n\d+$/.test(request.process)) {
    return whole(
      `removed ${label}, whose containers had stopped`,
      `在容器停止后移除了 ${label}`,
      "shutdown",
    );
  }
  if (!now) return whole(`deleted ${label}`, `删除了 ${label}`);
  const replicas = archive.value(version, ".spec.replicas");
  if (version.follows === 0) {
    return typeof replicas === "number"
      ? whole(
          `created ${label} with ${formatCount(replicas, "replica")}`,
          `创建了 ${label}，副本数为 ${replicas}`,
        )
      : whole(`created ${label}`, `创建了 ${label}`);
  }

  if (marksDeletion(version) && request?.process.startsWith("scheduler"))
    return whole(`preempted ${label}`, `抢占了 ${label}`, "preemption");
  if (marksDeletion(version))
    return whole(`marked ${label} for deletion`, `把 ${label} 标记为待删除`);

  const node = now.object.spec?.nodeName;
  if (request?.target.subresource === "binding")
    return whole(`assigned ${label} to node ${node}`, `把 ${label} 分配到了节点 ${node}`);
  if (isPod && before && isReady(now.object) !== isReady(before.object)) {
    return isReady(now.object)
      ? whole(
          `reported ${label} as running and ready`,
          `报告 ${label} 正在运行且已就绪`,
          "podStatus",
        )
      : { ...say(`reported ${label} as not ready`, `报告 ${label} 未就绪`), topic: "podStatus" };
  }
  const phase = now.object.status?.phase;
  if (isPod && before && phase === "Running" && before.object.status?.phase === "Pending") {
    return whole(
      `reported that the containers of ${label} had started`,
      `报告 ${label} 的容器已经启动`,
      "kubelet",
    );
  }

  const [owner, oldOwner] = [now, before].map((one) => one && getControllerOf(one.object));
  if (before && owner && !oldOwner) {
    return whole(
      `made ${archive.label(owner)} the owner of ${label}`,
      `让 ${archive.label(owner)} 收养了 ${label}`,
    );
  }
  if (oldOwner && !owner) {
    return whole(
      `released ${label} from its owner, ${archive.label(oldOwner)}`,
      `解除了 ${label} 与属主 ${archive.label(oldOwner)} 的关系`,
    );
  }

  const scaling = changes.find(({ field }) => field === ".spec.replicas");
  if (scaling) {
    const { before: from, after: to } = scaling;
    const isWhole = changes.every(
      ({ field }) => field === ".spec.replicas" || field.includes("deployment.kubernetes.io"),
    );
    const topic = request?.controller === "DeploymentController" ? "rollout" : undefined;
    return {
      ...say(`scaled ${label} from ${from} to ${to}`, `把 ${label} 的副本数从 ${from} 改为 ${to}`),
      isWhole,
      topic,
    };
  }
  return request?.target.subresource === "status"
    ? say(`updated the status of ${label}`, `更新了 ${label} 的状态`)
    : say(`changed ${label}`, `修改了 ${label}`);
}

interface Description extends Pick<Step, "text" | "details"> {
  readonly wrote: NonNullable<Step["wrote"]>;
  readonly topic?: Topic | undefined;
}

export function describeWrite(archive: Archive, step: PendingStep, version: Version): Description {
  const { request, component, command } = step;
  const fields = [...step.fields];
  const before = archive.item(previousOf(version))?.object;
  const after = archive.item(version)?.object;
  const all = before && after ? changesBetween(before, after) : [];
  const asked = all.filter(({ field }) => fields.some((one) => overlaps(one, field)));
  const changes = [...new Set([...asked, ...all])].slice(0, mostChanges);
  const action = describeWriteAction(archive, version, request, all);
  const who = component?.name ?? say("An unknown writer", "未知的写入者");
  const isSent = component?.id === "client";
  const text = command
    ? say(
        `${who.en} ${isSent ? "sent" : "ran"} \`${command}\`, which ${action.en}.`,
        `${who.zh}${isSent ? "发送" : "运行"}了 \`${command}\`，${action.zh}。`,
      )
    : say(`${who.en} ${action.en}.`, `${who.zh}${/\w$/.test(who.zh) ? " " : ""}${action.zh}。`);
  const initial = fields.map((field) => {
    const value = archive.value(version, field);
    return value === undefined
      ? say(`\`${field}\` was not set.`, `没有设置 \`${field}\`。`)
      : say(`\`${field}\`: ${formatValue(value)}`, `\`${field}\`：${formatValue(value)}`);
  });
  const told = action.isWhole ? [] : (asked.length > 0 ? asked : all).slice(0, 4).map(changeText);
  // A copy repeats the value of the step before it.
  const isCopy = [...step.causes].some((cause) => cause.fields.size > 0);
  const verb = !after ? "delete" : version.follows === 0 ? "create" : "update";
  return {
    text,
    topic: command ? undefined : action.topic,
    details: [
      ...(request ? groundsOf(archive, request, version) : []),
      ...(verb !== "create" ? told : isCopy ? [] : initial),
    ],
    wrote: { verb, version: version.revision, changes, omitted: all.length - changes.length },
  };
}
