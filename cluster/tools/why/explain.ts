/** Puts together the answer to each kind of question. */
import {
  getControllerOf,
  type CronJob,
  type HorizontalPodAutoscaler,
  type Pod,
} from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import { isReady } from "@/cluster/basics/objects/pod-state";
import type { ObjectSnapshot } from "./archive";
import { describeAutoscalerState } from "./diagnose/autoscaler-state";
import { diagnoseDeletion } from "./diagnose/deletion";
import { diagnoseGateway, diagnoseRoute } from "./diagnose/gateways";
import { diagnoseIngress } from "./diagnose/ingresses";
import { comingRuns, diagnoseCronJob, diagnoseJob } from "./diagnose/jobs";
import { diagnoseNodeItself } from "./diagnose/nodes";
import { diagnosePod } from "./diagnose/pods";
import { explainExchange } from "./diagnose/requests";
import { diagnoseService } from "./diagnose/services";
import { explainVariable, explainPrunedField } from "./diagnose/settings";
import { diagnoseClaim } from "./diagnose/storage";
import { symptomOf } from "./diagnose/symptoms";
import { explainVisit } from "./diagnose/visits";
import { diagnoseStatefulSet } from "./diagnose/stateful-sets";
import {
  diagnoseAutoscaler,
  diagnoseBudget,
  diagnoseDeployment,
  diagnoseWorkload,
} from "./diagnose/workloads";
import type { Explanation } from "./explanation";
import { keyOf, type Path } from "./fields";
import type { Exchange, TrackedObject, Visit } from "@/cluster/live/causes/facts";
import { exists, latestOf, previousOf } from "@/cluster/live/causes/ledger";
import type { Causes, PendingStep, ExplanationBuilder } from "./explanation-builder";
import { formatCount, say, joinSentences, formatValue, timeText } from "./words";

/** A field that keeps changing is shown with this many of its changes. */
const shownChanges = 3;

/** What keeps an object of each kind from doing its job. Each returns undefined if nothing does. */
const diagnoses: Readonly<
  Record<string, (builder: ExplanationBuilder, item: never) => PendingStep | undefined>
> = {
  pods: diagnosePod,
  services: diagnoseService,
  persistentvolumeclaims: diagnoseClaim,
  nodes: diagnoseNodeItself,
  "apps/deployments": diagnoseDeployment,
  "apps/replicasets": diagnoseWorkload,
  "apps/statefulsets": diagnoseStatefulSet,
  "apps/daemonsets": diagnoseWorkload,
  "gateway.networking.k8s.io/gateways": diagnoseGateway,
  "gateway.networking.k8s.io/httproutes": diagnoseRoute,
  "networking.k8s.io/ingresses": diagnoseIngress,
  "batch/jobs": diagnoseJob,
  "batch/cronjobs": diagnoseCronJob,
  replicationcontrollers: diagnoseWorkload,
  "autoscaling/horizontalpodautoscalers": diagnoseAutoscaler,
  "policy/poddisruptionbudgets": diagnoseBudget,
};

/**
 * Returns the last step of a pod's start, linked to the earlier ones: its binding, the image pull, Running
 * and Ready.
 */
function tracePodStart(builder: ExplanationBuilder, pod: ObjectSnapshot<Pod>): Causes {
  const { tracked, version, object } = pod;
  const node = object.spec?.nodeName;
  if (!node) return [];
  let last = builder.write(builder.setter(version, ".spec.nodeName"), tracked);
  for (const note of tracked.notes ?? []) {
    if (note.component === "kubelet" && /^(Pulling|Pulled)$/.test(note.reason))
      last = builder.note(tracked, note, node, { because: [last], topic: "pull" });
  }
  const ready = tracked.versions.find(
    (one) => builder.value(one, ".status.conditions[Ready].status") === "True",
  );
  const running = tracked.versions.find((one) => builder.value(one, ".status.phase") === "Running");
  for (const one of new Set([running, ready]))
    if (one) last = builder.link(builder.write(one, tracked), [last]);
  return [last];
}

/** Returns the write that removed the owner of an object or of its top owner, if there was one. */
function traceOrphaning(
  builder: ExplanationBuilder,
  item: ObjectSnapshot,
): PendingStep | undefined {
  let top: ObjectSnapshot | undefined = builder.topOwner(item);
  if (getControllerOf(top.object)) top = undefined;
  const setter = top && builder.setter(top.version, ".metadata.ownerReferences");
  return setter && setter.follows !== 0 ? builder.write(setter, setter.tracked) : undefined;
}

/** Describes a pod in which no problem was found. */
function stateOf(builder: ExplanationBuilder, { tracked, object }: ObjectSnapshot<Pod>): Text {
  const label = builder.label(tracked);
  const node = object.spec?.nodeName;
  return isReady(object)
    ? say(
        `${label} is running on ${node}, and is ready. why cannot tell whether its program does its work, or whether clients reach it.`,
        `${label} 正在 ${node} 上运行，并且已就绪。why 无法判断它的程序是否正常工作，也无法判断客户端能否访问到它。`,
      )
    : say(`${label} has completed.`, `${label} 已经运行完毕。`);
}

/** A pod may look healthy only because the cluster has ignored a part of it, such as a mistyped command. */
function describeUnsimulatedParts(builder: ExplanationBuilder, item: ObjectSnapshot): Text[] {
  const { notes = [] } = (podOf(builder, item) ?? item).tracked;
  return notes
    .filter(({ reason }) => reason === "NotSimulated")
    .map(({ message }) =>
      say(`A part of it is not simulated: "${message}".`, `其中有一部分没有被模拟：“${message}”。`),
    );
}

export function explainObject(
  builder: ExplanationBuilder,
  question: string,
  tracked: TrackedObject,
): Explanation {
  const label = builder.label(tracked);
  const creation = builder.creation(tracked);
  const item = builder.at(tracked);

  if (!item) {
    const removal = builder.write(latestOf(tracked), tracked);
    const time = timeText(latestOf(tracked).time);
    const headline = say(
      `${label} no longer exists. It was deleted at ${time}.`,
      `${label} 已经不存在，它在 ${time} 被删除。`,
    );
    const pod = tracked.resource === "pods" && builder.last(tracked);
    const noControllerNote = say(
      "It had no controller in its `ownerReferences`, so no workload replaces it.",
      "它的 `ownerReferences` 里没有控制器，所以不会有工作负载重新创建它。",
    );
    const text =
      pod && !getControllerOf(pod.object) ? joinSentences(headline, noControllerNote) : headline;
    return builder.finish(question, tracked, text, [removal, builder.deletion(tracked)]);
  }

  const isPod = tracked.resource === "pods";
  const specWrite = item.version.text!.includes('"spec":')
    ? builder.setter(item.version, ".spec")
    : item.version;
  const historySteps = [
    creation,
    traceOrphaning(builder, item),
    ...(isPod
      ? tracePodStart(builder, item as ObjectSnapshot<Pod>)
      : [builder.write(specWrite, tracked)]),
  ];
  const diagnose = diagnoses[tracked.resource];

  const problem =
    diagnoseDeletion(builder, item) ??
    (diagnose && (diagnose(builder, item as never) ?? symptomOf(builder, item)));
  if (problem) return builder.finish(question, tracked, problem.text!, [problem]);

  const state = isPod
    ? stateOf(builder, item as ObjectSnapshot<Pod>)
    : diagnose
      ? say(
          `why found nothing that holds up ${label}. It cannot tell whether its settings are the ones you want, or whether programs do their work. The steps only show its history.`,
          `why 没有找到卡住 ${label} 的原因，但它无法判断配置是否符合你的意图，也无法判断程序是否正常工作。这些步骤只是它的来历。`,
        )
      : say(
          `why does not check objects of this kind, so it cannot tell whether anything is wrong with ${label}. The steps only show its history.`,
          `why 不检查这类对象，所以无法判断 ${label} 有没有问题。这些步骤只是它的来历。`,
        );
  const schedule =
    tracked.resource === "batch/cronjobs"
      ? [comingRuns(builder, item as ObjectSnapshot<CronJob>)]
      : [];
  const scaling =
    tracked.resource === "autoscaling/horizontalpodautoscalers"
      ? describeAutoscalerState(item.object as HorizontalPodAutoscaler)
      : [];
  const headline = joinSentences(
    state,
    ...schedule,
    ...scaling,
    ...describeUnsimulatedParts(builder, item),
  );

  const history = builder.finish(question, tracked, headline, historySteps);
  if (isPod || !diagnose) return history;
  // The commands in the history of a workload would read like causes of a problem.
  return { ...history, summary: [headline], roots: [], isSilent: true };
}

/** A pod, or the newest pod of a workload. */
function podOf(builder: ExplanationBuilder, item: ObjectSnapshot): ObjectSnapshot<Pod> | undefined {
  return builder
    .list<Pod>("pods", item.tracked.namespace)
    .findLast(
      (pod) => pod.tracked === item.tracked || builder.topOwner(pod).tracked === item.tracked,
    );
}

export function explainField(
  builder: ExplanationBuilder,
  question: string,
  tracked: TrackedObject,
  path: Path,
): Explanation {
  const item = builder.last(tracked);
  if (!item) return explainObject(builder, question, tracked);
  const pod = path.length === 2 && path[0] === ".env" && podOf(builder, item);
  const variable = pod ? explainVariable(builder, pod, keyOf(path[1]!)) : [];
  if (variable[0]) return builder.finish(question, tracked, variable[0].text!, variable);
  const label = builder.label(tracked);
  const field = path.join("");
  const value = builder.value(item.version, path);
  const writes = [builder.field(item, path)];
  for (let version = writes[0]!.version; version && writes.length < shownChanges;) {
    const before = previousOf(version);
    version = before && builder.setter(before, path);
    if (version?.follows) writes.push(builder.field({ tracked, version }, path));
  }
  const prunedSteps = value === undefined ? explainPrunedField(builder, item, path) : [];
  const verb = exists(tracked) ? "is" : "was last";
  const headline: Text =
    value === undefined
      ? say(`\`${field}\` of ${label} ${verb} not set.`, `${label} 没有设置 \`${field}\`。`)
      : say(
          `\`${field}\` of ${label} ${verb} ${formatValue(value)}.`,
          `${label} 的 \`${field}\` 是 ${formatValue(value)}。`,
        );
  if (prunedSteps.length > 0) return builder.finish(question, tracked, headline, prunedSteps);
  // The summary names the commands anyway, but not the components.
  const byComponent = writes[0]!.command ? undefined : writes[0];
  return builder.finish(question, tracked, headline, writes, byComponent);
}

export function explainRequest(
  builder: ExplanationBuilder,
  question: string,
  request: Exchange | Visit,
): Explanation {
  const step =
    "reply" in request ? explainVisit(builder, request) : explainExchange(builder, request);
  return builder.finish(question, undefined, step.text!, [step]);
}

/** Every version that is kept, each with its writer and its changes. */
export function historyOf(
  builder: ExplanationBuilder,
  question: string,
  tracked: TrackedObject,
): Explanation {
  const label = builder.label(tracked);
  let previous = 0;
  for (const version of tracked.versions) {
    if (version.follows !== previous) builder.gap(tracked, version);
    builder.bareWrite(version);
    previous = version.revision;
  }
  const count = tracked.versions.length;
  const renewals =
    tracked.kind === "Lease" ? say(" Renewals are not kept.", "续约不会被记录。") : say("", "");
  const headline = say(
    `${label} has ${formatCount(count, "recorded version")}.${renewals.en}`,
    `${label} 有 ${count} 个已记录的版本。${renewals.zh}`,
  );
  return builder.finish(question, tracked, headline, []);
}
