/** Puts together the answer to each kind of question. */
import { getControllerOf, type CronJob, type Pod } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import { isReady } from "@/cluster/basics/objects/pod-state";
import type { Item } from "./archive";
import { deletionTrouble } from "./diagnose/deletion";
import { gatewayTrouble, routeTrouble } from "./diagnose/gateways";
import { ingressTrouble } from "./diagnose/ingresses";
import { comingRuns, cronJobTrouble, jobTrouble } from "./diagnose/jobs";
import { nodeOwnTrouble } from "./diagnose/nodes";
import { podTrouble } from "./diagnose/pods";
import { explainExchange } from "./diagnose/requests";
import { serviceTrouble } from "./diagnose/services";
import { explainVariable, pruning } from "./diagnose/settings";
import { claimTrouble } from "./diagnose/storage";
import { symptomOf } from "./diagnose/symptoms";
import { explainVisit } from "./diagnose/visits";
import { statefulSetTrouble } from "./diagnose/stateful-sets";
import {
  autoscalerTrouble,
  budgetTrouble,
  deploymentTrouble,
  workloadTrouble,
} from "./diagnose/workloads";
import type { Explanation } from "./explanation";
import { keyOf, type Path } from "./fields";
import type { Exchange, Tracked, Visit } from "@/cluster/live/causes/facts";
import { exists, latestOf, previousOf } from "@/cluster/live/causes/ledger";
import type { Causes, Draft, Story } from "./story";
import { counted, say, sentences, shown, timeText } from "./words";

/** A field that keeps changing is shown with this many of its changes. */
const shownChanges = 3;

/** What keeps an object of each kind from doing its job. Each returns undefined if nothing does. */
const diagnoses: Readonly<Record<string, (story: Story, item: never) => Draft | undefined>> = {
  pods: podTrouble,
  services: serviceTrouble,
  persistentvolumeclaims: claimTrouble,
  nodes: nodeOwnTrouble,
  "apps/deployments": deploymentTrouble,
  "apps/replicasets": workloadTrouble,
  "apps/statefulsets": statefulSetTrouble,
  "apps/daemonsets": workloadTrouble,
  "gateway.networking.k8s.io/gateways": gatewayTrouble,
  "gateway.networking.k8s.io/httproutes": routeTrouble,
  "networking.k8s.io/ingresses": ingressTrouble,
  "batch/jobs": jobTrouble,
  "batch/cronjobs": cronJobTrouble,
  replicationcontrollers: workloadTrouble,
  "autoscaling/horizontalpodautoscalers": autoscalerTrouble,
  "policy/poddisruptionbudgets": budgetTrouble,
};

/** The scheduler's choice, and the kubelet's steps. */
function startOf(story: Story, pod: Item<Pod>): Causes {
  const { of, version, object } = pod;
  const node = object.spec?.nodeName;
  if (!node) return [];
  let last = story.write(story.setter(version, ".spec.nodeName"), of);
  for (const note of of.notes ?? [])
    if (note.component === "kubelet" && /^(Pulling|Pulled)$/.test(note.reason))
      last = story.note(of, note, node, { because: [last], topic: "pull" });
  const ready = of.versions.find(
    (one) => story.value(one, ".status.conditions[Ready].status") === "True",
  );
  const running = of.versions.find((one) => story.value(one, ".status.phase") === "Running");
  for (const one of new Set([running, ready]))
    if (one) last = story.link(story.write(one, of), [last]);
  return [last];
}

/** An object that was left behind when its owner was deleted. */
function orphaning(story: Story, item: Item): Draft | undefined {
  let top: Item | undefined = story.topOwner(item);
  if (getControllerOf(top.object)) top = undefined;
  const setter = top && story.setter(top.version, ".metadata.ownerReferences");
  return setter && setter.follows !== 0 ? story.write(setter, setter.of) : undefined;
}

/** Describes a pod in which no problem was found. */
function stateOf(story: Story, { of, object }: Item<Pod>): Text {
  const [label, node] = [story.label(of), object.spec?.nodeName];
  return isReady(object)
    ? say(
        `${label} is running on ${node}, and is ready. why cannot tell whether its program does its work, or whether clients reach it.`,
        `${label} 正在 ${node} 上运行，并且已就绪。why 无法判断它的程序是否正常工作，也无法判断客户端能否访问到它。`,
      )
    : say(`${label} has completed.`, `${label} 已经运行完毕。`);
}

/** A pod may look healthy only because the cluster has ignored a part of it, such as a mistyped command. */
function notSimulated(story: Story, item: Item): Text[] {
  const { notes = [] } = (podOf(story, item) ?? item).of;
  return notes
    .filter(({ reason }) => reason === "NotSimulated")
    .map(({ message }) =>
      say(`A part of it is not simulated: "${message}".`, `其中有一部分没有被模拟：“${message}”。`),
    );
}

export function explainObject(story: Story, question: string, of: Tracked): Explanation {
  const label = story.label(of);
  const creation = story.creation(of);
  const item = story.at(of);
  if (!item) {
    const removal = story.write(latestOf(of), of);
    const time = timeText(latestOf(of).time);
    const headline = say(
      `${label} no longer exists. It was deleted at ${time}.`,
      `${label} 已经不存在，它在 ${time} 被删除。`,
    );
    const pod = of.resource === "pods" && story.last(of);
    const bare = say(
      "It had no controller in its `ownerReferences`, so no workload replaces it.",
      "它的 `ownerReferences` 里没有控制器，所以不会有工作负载重新创建它。",
    );
    const text = pod && !getControllerOf(pod.object) ? sentences(headline, bare) : headline;
    return story.finish(question, of, text, [removal, story.deletion(of)]);
  }
  const isPod = of.resource === "pods";
  const intent = item.version.text!.includes('"spec":')
    ? story.setter(item.version, ".spec")
    : item.version;
  const life = [
    creation,
    orphaning(story, item),
    ...(isPod ? startOf(story, item as Item<Pod>) : [story.write(intent, of)]),
  ];
  const diagnose = diagnoses[of.resource];
  const trouble =
    deletionTrouble(story, item) ??
    (diagnose && (diagnose(story, item as never) ?? symptomOf(story, item)));
  if (trouble) return story.finish(question, of, trouble.text!, [trouble]);
  const state = isPod
    ? stateOf(story, item as Item<Pod>)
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
    of.resource === "batch/cronjobs" ? [comingRuns(story, item as Item<CronJob>)] : [];
  const headline = sentences(state, ...schedule, ...notSimulated(story, item));
  const history = story.finish(question, of, headline, life);
  if (isPod || !diagnose) return history;
  // The commands in the history of a workload would read like causes of a problem.
  return { ...history, summary: [headline], roots: [], isSilent: true };
}

/** A pod, or the newest pod of a workload. */
function podOf(story: Story, item: Item): Item<Pod> | undefined {
  return story
    .list<Pod>("pods", item.of.namespace)
    .findLast((pod) => pod.of === item.of || story.topOwner(pod).of === item.of);
}

export function explainField(story: Story, question: string, of: Tracked, path: Path): Explanation {
  const item = story.last(of);
  if (!item) return explainObject(story, question, of);
  const pod = path.length === 2 && path[0] === ".env" && podOf(story, item);
  const variable = pod ? explainVariable(story, pod, keyOf(path[1]!)) : [];
  if (variable[0]) return story.finish(question, of, variable[0].text!, variable);
  const [label, field, value] = [story.label(of), path.join(""), story.value(item.version, path)];
  const writes = [story.field(item, path)];
  for (let version = writes[0]!.version; version && writes.length < shownChanges;) {
    const before = previousOf(version);
    version = before && story.setter(before, path);
    if (version?.follows) writes.push(story.field({ of, version }, path));
  }
  const dropped = value === undefined ? pruning(story, item, path) : [];
  const is = exists(of) ? "is" : "was last";
  const headline: Text =
    value === undefined
      ? say(`\`${field}\` of ${label} ${is} not set.`, `${label} 没有设置 \`${field}\`。`)
      : say(
          `\`${field}\` of ${label} ${is} ${shown(value)}.`,
          `${label} 的 \`${field}\` 是 ${shown(value)}。`,
        );
  if (dropped.length > 0) return story.finish(question, of, headline, dropped);
  // The summary names the commands anyway, but not the components.
  const byComponent = writes[0]!.command ? undefined : writes[0];
  return story.finish(question, of, headline, writes, byComponent);
}

export function explainRequest(
  story: Story,
  question: string,
  request: Exchange | Visit,
): Explanation {
  const step = "reply" in request ? explainVisit(story, request) : explainExchange(story, request);
  return story.finish(question, undefined, step.text!, [step]);
}

/** Every version that is kept, each with its writer and its changes. */
export function historyOf(story: Story, question: string, of: Tracked): Explanation {
  const label = story.label(of);
  let previous = 0;
  for (const version of of.versions) {
    if (version.follows !== previous) story.gap(of, version);
    story.bareWrite(version);
    previous = version.revision;
  }
  const count = of.versions.length;
  const renewals =
    of.kind === "Lease" ? say(" Renewals are not kept.", "续约不会被记录。") : say("", "");
  const headline = say(
    `${label} has ${counted(count, "recorded version")}.${renewals.en}`,
    `${label} 有 ${count} 个已记录的版本。${renewals.zh}`,
  );
  return story.finish(question, of, headline, []);
}
