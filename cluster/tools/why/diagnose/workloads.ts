/** Why a workload lacks ready pods, an autoscaler does not scale, or a budget allows no eviction. */
import { labelSelectorAsSelector } from "@reconcile/api";
import type {
  Deployment,
  HorizontalPodAutoscaler,
  Pod,
  PodDisruptionBudget,
  ReplicaSet,
} from "@reconcile/api";
import { findNewReplicaSet } from "@/labs/rolling-update/solution/revisions";
import { isActive, isReady } from "@/cluster/basics/objects/pod-state";
import type { Text } from "@/lib/contract/text";
import type { Item } from "../archive";
import type { Causes, Draft, Story } from "../story";
import { counted, say, verbatim } from "../words";
import { refusalFor, stalled } from "./control-plane";
import { missing } from "./missing";
import { noCause } from "./no-cause";
import { podsTrouble } from "./pods";

/** The reasons, or else the state of the controller manager. */
export function orStalled(story: Story, item: Item, reasons: Causes): Causes {
  const trouble = stalled(story, "controller-manager");
  return [...reasons, trouble ?? (!reasons.some(Boolean) && noCause(story, item))];
}

/** The headline for a workload whose numbers look right. */
const despiteCount = (label: string, ready: number): Text =>
  say(
    `${label} has ${counted(ready, "pod")} whose last reported status is ready, but there is a problem.`,
    `按最后上报的状态，${label} 有 ${ready} 个就绪的 Pod，但仍然存在问题。`,
  );

/** What holds up the pods of a ReplicaSet, StatefulSet, DaemonSet or Job. */
export function obstaclesOf(story: Story, owner: Item<ReplicaSet>): Causes {
  const pods = story.ownedBy<Pod>(owner.of, "pods");
  const isShort =
    pods.filter(({ object }) => isActive(object)).length <
    (owner.object.spec?.replicas ?? Infinity);
  const unwell = podsTrouble(story, pods);
  const field = ".spec.podManagementPolicy";
  const isOrdered =
    pods.length < (owner.object.spec?.replicas ?? 1) &&
    unwell.length > 0 &&
    story.value(owner.version, field) === "OrderedReady";
  const label = story.label(owner.of);
  const text = say(
    `${label} creates its next pod only when all earlier ones are ready.`,
    `${label} 要等前面的 Pod 全部就绪，才会创建下一个。`,
  );
  return [
    isShort && refusalFor(story, owner),
    ...unwell,
    isOrdered &&
      story.finding(text, {
        of: owner.of,
        because: [story.field(owner, field)],
        topic: "workloads",
      }),
  ];
}

export function workloadTrouble(story: Story, owner: Item<ReplicaSet>): Draft | undefined {
  const { of, version } = owner;
  const label = story.label(of);
  const wanted = Number(
    story.value(version, ".spec.replicas") ??
      story.value(version, ".status.desiredNumberScheduled") ??
      1,
  );
  const ready = story
    .ownedBy<Pod>(of, "pods")
    .filter(({ object }) => isReady(object) && isActive(object)).length;
  const obstacles = obstaclesOf(story, owner);
  if (ready >= wanted && !obstacles.some(Boolean)) return undefined;
  const text =
    ready === wanted
      ? despiteCount(label, ready)
      : say(
          `${label} should have ${counted(wanted, "ready pod")}, and has ${ready}.`,
          `${label} 应该有 ${wanted} 个就绪的 Pod，实际有 ${ready} 个。`,
        );
  return story.finding(text, {
    of,
    because: orStalled(story, owner, obstacles),
    topic: "controller",
  });
}

export function deploymentTrouble(story: Story, deployment: Item<Deployment>): Draft | undefined {
  const { of, object } = deployment;
  const { replicas: wanted = 1, paused } = object.spec ?? {};
  const sets = story.ownedBy<ReplicaSet>(of, "apps/replicasets");
  const newest = findNewReplicaSet(
    object,
    sets.map((set) => set.object),
  );
  const current = sets.find((set) => set.object === newest);
  const readyIn = (set: Item<ReplicaSet> | undefined) =>
    set
      ? story
          .ownedBy<Pod>(set.of, "pods")
          .filter((pod) => isReady(pod.object) && isActive(pod.object)).length
      : 0;
  const [updated, all] = [readyIn(current), sets.reduce((sum, set) => sum + readyIn(set), 0)];
  const label = story.label(of);
  const pause = say(
    `The rollout of ${label} is paused, so changes to its template are not rolled out.`,
    `${label} 的发布已暂停，对模板的修改不会生效。`,
  );
  const obstacles = [
    paused &&
      story.finding(pause, {
        of,
        because: [story.field(deployment, ".spec.paused")],
        topic: "pause",
      }),
    refusalFor(story, deployment),
    ...(current ? [current] : sets).flatMap((set) => obstaclesOf(story, set)),
  ];
  if (updated === wanted && all === wanted && !obstacles.some(Boolean)) return undefined;
  const old =
    all > updated
      ? say(
          ` It also has ${all - updated} from an older template.`,
          `另有 ${all - updated} 个来自旧模板。`,
        )
      : verbatim("");
  const text =
    updated === wanted && all === wanted
      ? despiteCount(label, all)
      : say(
          `${label} should have ${counted(wanted, "ready pod")} from its current template, and has ${updated}.${old.en}`,
          `${label} 应该有 ${wanted} 个使用当前模板且已就绪的 Pod，实际有 ${updated} 个。${old.zh}`,
        );
  return story.finding(text, {
    of,
    because: orStalled(story, deployment, obstacles),
    topic: "rollout",
  });
}

export function autoscalerTrouble(
  story: Story,
  hpa: Item<HorizontalPodAutoscaler>,
): Draft | undefined {
  const { of, object } = hpa;
  const label = story.label(of);
  const condition = (type: string, status: string) =>
    object.status?.conditions?.find((one) => one.type === type && one.status === status);
  const { kind = "", name = "" } = object.spec?.scaleTargetRef ?? {};
  const wanted = { kind, name, namespace: of.namespace, resource: `apps/${kind.toLowerCase()}s` };
  const target = story.get<Deployment>(wanted.resource, of.namespace, name);
  const found = (en: string, zh: string, because: Causes, message?: string) =>
    story.finding(say(`${label} ${en}.`, `${label} ${zh}。`), {
      of,
      because,
      topic: "autoscaler",
      details: message ? [verbatim(message)] : [],
    });
  if (!target)
    return found("has nothing to scale", "没有可以伸缩的目标", [
      missing(story, wanted, story.field(hpa, ".spec.scaleTargetRef")),
    ]);
  const inactive = condition("ScalingActive", "False");
  if (inactive) {
    const resource = /missing request for (\w+)/.exec(inactive.message ?? "")?.[1];
    const lacking = (target.object.spec?.template?.spec?.containers ?? []).filter(
      ({ resources }) => resource && !resources?.requests?.[resource],
    );
    const because = lacking.map((one) =>
      story.field(
        target,
        `.spec.template.spec.containers[${one.name}].resources.requests.${resource}`,
      ),
    );
    const other = () =>
      inactive.reason === "ScalingDisabled"
        ? story.field(target, ".spec.replicas")
        : // Only ready pods report metrics.
          (!target.object.status?.readyReplicas &&
            kind === "Deployment" &&
            deploymentTrouble(story, target)) ||
          story.field(hpa, ".spec.metrics");
    return found(
      "cannot compute how many replicas are needed",
      "无法算出需要多少副本",
      because.length > 0 ? because : [other()],
      inactive.message ?? inactive.reason,
    );
  }
  if (condition("ScalingLimited", "True")?.reason !== "TooManyReplicas")
    return stalled(story, "controller-manager");
  const most = object.spec?.maxReplicas;
  return found(
    `needs more replicas than its maximum of ${most}`,
    `需要的副本数超过了上限 ${most}`,
    [story.field(hpa, ".spec.maxReplicas")],
  );
}

export function budgetTrouble(story: Story, budget: Item<PodDisruptionBudget>): Draft | undefined {
  const { of, object } = budget;
  const { disruptionsAllowed = 0, desiredHealthy = 0, currentHealthy = 0 } = object.status ?? {};
  if (disruptionsAllowed > 0) return undefined;
  const selector = labelSelectorAsSelector(object.spec?.selector);
  const pods = story
    .list<Pod>("pods", of.namespace)
    .filter((pod) => selector.matches(pod.object.metadata?.labels ?? {}));
  const unwell = podsTrouble(story, pods);
  const owner = pods[0] && story.topOwner(pods[0]);
  const limit =
    object.spec?.minAvailable === undefined ? ".spec.maxUnavailable" : ".spec.minAvailable";
  const label = story.label(of);
  const text = say(
    `${label} allows no eviction. It requires ${counted(desiredHealthy, "healthy pod")}, and there are ${currentHealthy}.`,
    `${label} 不允许任何驱逐：它要求 ${desiredHealthy} 个健康的 Pod，而现在有 ${currentHealthy} 个。`,
  );
  const size =
    unwell.length === 0 &&
    owner?.of.kind !== "Pod" &&
    owner &&
    story.field(owner, ".spec.replicas");
  return story.finding(text, {
    of,
    because: [story.field(budget, limit), size, ...unwell],
    topic: "budgets",
  });
}
