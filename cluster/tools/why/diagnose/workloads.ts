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
import type { ObjectSnapshot } from "../archive";
import type { Causes, PendingStep, ExplanationBuilder } from "../explanation-builder";
import { formatCount, say, verbatim } from "../words";
import { refusalFor, explainStall } from "./control-plane";
import { explainMissingObject } from "./missing";
import { noCause } from "./no-cause";
import { diagnosePods } from "./pods";

/**
 * Adds the reason why the controller manager is not working, if there is one. If no cause is known at all,
 * it adds a step that says so.
 */
export function orStalled(
  builder: ExplanationBuilder,
  item: ObjectSnapshot,
  reasons: Causes,
): Causes {
  const problem = explainStall(builder, "controller-manager");
  return [...reasons, problem ?? (!reasons.some(Boolean) && noCause(builder, item))];
}

/** The headline for a workload that has the desired number of ready pods, and still has a problem. */
const problemDespiteReadyPods = (label: string, ready: number): Text =>
  say(
    `${label} has ${formatCount(ready, "pod")} whose last reported status is ready, but there is a problem.`,
    `按最后上报的状态，${label} 有 ${ready} 个就绪的 Pod，但仍然存在问题。`,
  );

/** What holds up the pods of a ReplicaSet, StatefulSet, DaemonSet or Job. */
export function obstaclesOf(
  builder: ExplanationBuilder,
  owner: ObjectSnapshot<ReplicaSet>,
): Causes {
  const pods = builder.ownedBy<Pod>(owner.tracked, "pods");
  const lacksPods =
    pods.filter(({ object }) => isActive(object)).length <
    (owner.object.spec?.replicas ?? Infinity);
  const podProblems = diagnosePods(builder, pods);
  const field = ".spec.podManagementPolicy";
  const waitsForEarlierPods =
    pods.length < (owner.object.spec?.replicas ?? 1) &&
    podProblems.length > 0 &&
    builder.value(owner.version, field) === "OrderedReady";
  const label = builder.label(owner.tracked);
  const text = say(
    `${label} creates its next pod only when all earlier ones are ready.`,
    `${label} 要等前面的 Pod 全部就绪，才会创建下一个。`,
  );
  return [
    lacksPods && refusalFor(builder, owner),
    ...podProblems,
    waitsForEarlierPods &&
      builder.finding(text, {
        tracked: owner.tracked,
        because: [builder.field(owner, field)],
        topic: "workloads",
      }),
  ];
}

export function diagnoseWorkload(
  builder: ExplanationBuilder,
  owner: ObjectSnapshot<ReplicaSet>,
): PendingStep | undefined {
  const { tracked, version } = owner;
  const label = builder.label(tracked);
  const desired = Number(
    builder.value(version, ".spec.replicas") ??
      builder.value(version, ".status.desiredNumberScheduled") ??
      1,
  );
  const ready = builder
    .ownedBy<Pod>(tracked, "pods")
    .filter(({ object }) => isReady(object) && isActive(object)).length;
  const obstacles = obstaclesOf(builder, owner);
  if (ready >= desired && !obstacles.some(Boolean)) return undefined;
  const text =
    ready === desired
      ? problemDespiteReadyPods(label, ready)
      : say(
          `${label} should have ${formatCount(desired, "ready pod")}, and has ${ready}.`,
          `${label} 应该有 ${desired} 个就绪的 Pod，实际有 ${ready} 个。`,
        );
  return builder.finding(text, {
    tracked,
    because: orStalled(builder, owner, obstacles),
    topic: "controller",
  });
}

export function diagnoseDeployment(
  builder: ExplanationBuilder,
  deployment: ObjectSnapshot<Deployment>,
): PendingStep | undefined {
  const { tracked, object } = deployment;
  const { replicas: desired = 1, paused } = object.spec ?? {};

  const replicaSets = builder.ownedBy<ReplicaSet>(tracked, "apps/replicasets");
  const newest = findNewReplicaSet(
    object,
    replicaSets.map((set) => set.object),
  );
  const currentSet = replicaSets.find((set) => set.object === newest);

  const countReadyPods = (set: ObjectSnapshot<ReplicaSet> | undefined) =>
    set
      ? builder
          .ownedBy<Pod>(set.tracked, "pods")
          .filter((pod) => isReady(pod.object) && isActive(pod.object)).length
      : 0;
  const updatedReady = countReadyPods(currentSet);
  const totalReady = replicaSets.reduce((sum, set) => sum + countReadyPods(set), 0);

  const label = builder.label(tracked);
  const pausedText = say(
    `The rollout of ${label} is paused, so changes to its template are not rolled out.`,
    `${label} 的发布已暂停，对模板的修改不会生效。`,
  );
  const obstacles = [
    paused &&
      builder.finding(pausedText, {
        tracked,
        because: [builder.field(deployment, ".spec.paused")],
        topic: "pause",
      }),
    refusalFor(builder, deployment),
    ...(currentSet ? [currentSet] : replicaSets).flatMap((set) => obstaclesOf(builder, set)),
  ];
  if (updatedReady === desired && totalReady === desired && !obstacles.some(Boolean))
    return undefined;

  const oldPodsNote =
    totalReady > updatedReady
      ? say(
          ` It also has ${totalReady - updatedReady} from an older template.`,
          `另有 ${totalReady - updatedReady} 个来自旧模板。`,
        )
      : verbatim("");
  const text =
    updatedReady === desired && totalReady === desired
      ? problemDespiteReadyPods(label, totalReady)
      : say(
          `${label} should have ${formatCount(desired, "ready pod")} from its current template, and has ${updatedReady}.${oldPodsNote.en}`,
          `${label} 应该有 ${desired} 个使用当前模板且已就绪的 Pod，实际有 ${updatedReady} 个。${oldPodsNote.zh}`,
        );
  return builder.finding(text, {
    tracked,
    because: orStalled(builder, deployment, obstacles),
    topic: "rollout",
  });
}

export function diagnoseAutoscaler(
  builder: ExplanationBuilder,
  hpa: ObjectSnapshot<HorizontalPodAutoscaler>,
): PendingStep | undefined {
  const { tracked, object } = hpa;
  const label = builder.label(tracked);
  const findCondition = (type: string, status: string) =>
    object.status?.conditions?.find((one) => one.type === type && one.status === status);

  const { kind = "", name = "" } = object.spec?.scaleTargetRef ?? {};
  const targetRef = {
    kind,
    name,
    namespace: tracked.namespace,
    resource: `apps/${kind.toLowerCase()}s`,
  };
  const target = builder.get<Deployment>(targetRef.resource, tracked.namespace, name);

  const report = (en: string, zh: string, because: Causes, message?: string) =>
    builder.finding(say(`${label} ${en}.`, `${label} ${zh}。`), {
      tracked,
      because,
      topic: "autoscaler",
      details: message ? [verbatim(message)] : [],
    });

  if (!target) {
    return report("has nothing to scale", "没有可以伸缩的目标", [
      explainMissingObject(builder, targetRef, builder.field(hpa, ".spec.scaleTargetRef")),
    ]);
  }

  const inactive = findCondition("ScalingActive", "False");
  if (inactive) {
    const resource = /missing request for (\w+)/.exec(inactive.message ?? "")?.[1];
    const containersWithoutRequest = (target.object.spec?.template?.spec?.containers ?? []).filter(
      ({ resources }) => resource && !resources?.requests?.[resource],
    );
    const because = containersWithoutRequest.map((one) =>
      builder.field(
        target,
        `.spec.template.spec.containers[${one.name}].resources.requests.${resource}`,
      ),
    );

    const findOtherCause = () =>
      inactive.reason === "ScalingDisabled"
        ? builder.field(target, ".spec.replicas")
        : // Only ready pods report metrics.
          (!target.object.status?.readyReplicas &&
            kind === "Deployment" &&
            diagnoseDeployment(builder, target)) ||
          builder.field(hpa, ".spec.metrics");

    return report(
      "cannot compute how many replicas are needed",
      "无法算出需要多少副本",
      because.length > 0 ? because : [findOtherCause()],
      inactive.message ?? inactive.reason,
    );
  }

  if (findCondition("ScalingLimited", "True")?.reason !== "TooManyReplicas")
    return explainStall(builder, "controller-manager");
  const maxReplicas = object.spec?.maxReplicas;
  return report(
    `needs more replicas than its maximum of ${maxReplicas}`,
    `需要的副本数超过了上限 ${maxReplicas}`,
    [builder.field(hpa, ".spec.maxReplicas")],
  );
}

export function diagnoseBudget(
  builder: ExplanationBuilder,
  budget: ObjectSnapshot<PodDisruptionBudget>,
): PendingStep | undefined {
  const { tracked, object } = budget;
  const { disruptionsAllowed = 0, desiredHealthy = 0, currentHealthy = 0 } = object.status ?? {};
  if (disruptionsAllowed > 0) return undefined;
  const selector = labelSelectorAsSelector(object.spec?.selector);
  const pods = builder
    .list<Pod>("pods", tracked.namespace)
    .filter((pod) => selector.matches(pod.object.metadata?.labels ?? {}));
  const podProblems = diagnosePods(builder, pods);
  const owner = pods[0] && builder.topOwner(pods[0]);
  const limitField =
    object.spec?.minAvailable === undefined ? ".spec.maxUnavailable" : ".spec.minAvailable";
  const label = builder.label(tracked);
  const text = say(
    `${label} allows no eviction. It requires ${formatCount(desiredHealthy, "healthy pod")}, and there are ${currentHealthy}.`,
    `${label} 不允许任何驱逐：它要求 ${desiredHealthy} 个健康的 Pod，而现在有 ${currentHealthy} 个。`,
  );
  // If all pods are healthy, the workload has too few replicas for the budget.
  const replicasWrite =
    podProblems.length === 0 &&
    owner?.tracked.kind !== "Pod" &&
    owner &&
    builder.field(owner, ".spec.replicas");
  return builder.finding(text, {
    tracked,
    because: [builder.field(budget, limitField), replicasWrite, ...podProblems],
    topic: "budgets",
  });
}
