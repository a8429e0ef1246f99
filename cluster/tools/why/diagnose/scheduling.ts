/** Why the scheduler rejected nodes for a pod. It starts from what the plugins said, and adds the fields that each plugin compares. */
import { labelSelectorAsSelector, type Node, type Pod } from "@reconcile/api";
import { claimNameOf, podClaimsOf } from "@/cluster/kubernetes/controllers/pod-claims";
import type { ObjectSnapshot } from "../archive";
import { componentOf, type Topic } from "../components";
import { segment } from "../fields";
import type { Decision, TrackedObject } from "@/cluster/live/causes/facts";
import type { Causes, PendingStep, ExplanationBuilder } from "../explanation-builder";
import { groupedBy, formatNames, say, verbatim } from "../words";
import { explainStall } from "./control-plane";
import { diagnoseGang } from "./gangs";
import { avoidedPods, diagnoseDevices, portHolders, resourceHolders } from "./holders";
import { noCause } from "./no-cause";
import { diagnoseClaims } from "./storage";

/** How many of the nodes with the same reason are followed. */
const followedNodes = 3;

const topics: Readonly<Record<string, Topic>> = {
  NodeResourcesFit: "fit",
  PodTopologySpread: "neighbors",
  InterPodAffinity: "neighbors",
  VolumeBinding: "volumes",
  DynamicResources: "devices",
};

/** A node's labels, if somebody has changed them since it registered. */
function changedLabels(
  builder: ExplanationBuilder,
  node: ObjectSnapshot<Node>,
  keys: readonly string[],
): Causes {
  return keys.map((key) => {
    const field = `.metadata.labels${segment(key)}`;
    return builder.setter(node.version, field)?.follows !== 0 && builder.field(node, field);
  });
}

/** The pods on these nodes whose anti-affinity selects the pod. */
function traceRepellingPods(
  builder: ExplanationBuilder,
  pod: ObjectSnapshot<Pod>,
  nodes: readonly ObjectSnapshot<Node>[],
): Causes {
  const repels = ({ spec }: Pod) =>
    nodes.some(({ tracked }) => tracked.name === spec?.nodeName) &&
    spec?.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.some(
      ({ labelSelector }) =>
        labelSelectorAsSelector(labelSelector).matches(pod.object.metadata?.labels ?? {}),
    );
  return builder
    .list<Pod>("pods")
    .filter(({ object }) => repels(object))
    .slice(0, followedNodes)
    .map((one) => builder.field(one, ".spec.affinity.podAntiAffinity"));
}

/** Returns the writes of the pod's and the nodes' fields that a plugin compares. */
function traceComparedFields(
  builder: ExplanationBuilder,
  plugin: string,
  reason: string,
  pod: ObjectSnapshot<Pod>,
  nodes: readonly ObjectSnapshot<Node>[],
): Causes {
  const { spec } = pod.object;
  const traceIfSet = (field: string) =>
    builder.value(pod.version, field) !== undefined && builder.field(pod, field);
  const ofContainers = (field: string) =>
    (spec?.containers ?? []).map(({ name }) => traceIfSet(`.spec.containers[${name}]${field}`));
  switch (plugin) {
    case "NodeUnschedulable":
      return nodes.map((node) => builder.field(node, ".spec.unschedulable"));
    case "TaintToleration":
      return [
        ...nodes.map((node) => builder.field(node, ".spec.taints")),
        // Admission gives every pod two tolerations of its own.
        spec?.tolerations?.some(({ key }) => !key?.startsWith("node.kubernetes.io/")) &&
          traceIfSet(".spec.tolerations"),
      ];
    case "NodeAffinity":
      return [
        traceIfSet(".spec.nodeSelector"),
        traceIfSet(".spec.affinity.nodeAffinity"),
        ...nodes.flatMap((node) =>
          changedLabels(builder, node, Object.keys(spec?.nodeSelector ?? {})),
        ),
      ];
    case "NodeResourcesFit":
      return ofContainers(".resources.requests");
    case "NodePorts":
      return ofContainers(".ports");
    case "PodTopologySpread": {
      const keys = (spec?.topologySpreadConstraints ?? []).map(({ topologyKey }) => topologyKey);
      const labels = reason.includes("label")
        ? nodes.flatMap((node) => changedLabels(builder, node, keys))
        : [];
      return [traceIfSet(".spec.topologySpreadConstraints"), ...labels];
    }
    case "InterPodAffinity":
      return reason.includes("existing pods")
        ? traceRepellingPods(builder, pod, nodes)
        : [traceIfSet(".spec.affinity")];
    default:
      return plugin.includes("Volume") ? diagnoseClaims(builder, pod) : [];
  }
}

/** One step for each reason for which nodes were rejected. */
export function explainRejectedNodes(
  builder: ExplanationBuilder,
  tracked: TrackedObject,
  decision: Decision,
): PendingStep[] {
  const pod = builder.read<Pod>(decision.podVersion) ?? builder.last<Pod>(tracked);
  if (!pod) return [];
  const label = builder.label(tracked);
  const rejected = decision.verdicts.filter(({ reasons }) => reasons);
  const { refusal, chosen, time } = decision;
  const verdicts = refusal ? [{ ...refusal, node: "", resourceVersion: "" }] : rejected;

  return [...groupedBy(verdicts, ({ reasons }) => reasons!.join(", "))].flatMap(
    ([reason, group]) => {
      const plugin = group[0]!.plugin ?? "";
      const names = formatNames(group.map(({ node }) => node));
      const nodes = group
        .slice(0, followedNodes)
        .flatMap(({ resourceVersion }) => builder.read<Node>(resourceVersion) ?? []);

      const text = say(
        `The scheduler rejected ${names || "every node"} for ${label}: ${reason}.`,
        `调度器为 ${label} 排除了${names ? ` ${names}` : "所有节点"}：${reason}。`,
      );
      const details = (plugin === "NodeResourcesFit" ? nodes.slice(0, 1) : []).map(
        ({ tracked, object }) => {
          const allocatableText = Object.entries(object.status?.allocatable ?? {})
            .map((entry) => entry.join(" "))
            .join(", ");
          return say(
            `All pods on ${tracked.name} together may request: ${allocatableText}`,
            `${tracked.name} 上所有 Pod 合计最多可以请求：${allocatableText}`,
          );
        },
      );

      const because = traceComparedFields(builder, plugin, reason, pod, nodes);
      const component = componentOf({ process: "scheduler" });
      const extras = {
        tracked,
        component,
        because,
        details,
        topic: topics[plugin] ?? "nodeConstraints",
      };

      if (chosen) return builder.action(time, undefined, text, extras);
      return [
        builder.finding(text, { ...extras, time: Math.min(time, builder.moment.time) }),
        ...(plugin === "NodePorts"
          ? portHolders(builder, pod, nodes)
          : resourceHolders(builder, pod, reason, nodes)),
        ...(reason.includes("match pod anti-affinity") ? avoidedPods(builder, pod, nodes) : []),
      ];
    },
  );
}

export function explainUnscheduledPod(
  builder: ExplanationBuilder,
  pod: ObjectSnapshot<Pod>,
): PendingStep {
  const { tracked, object } = pod;
  const { schedulingGates = [], schedulerName } = object.spec ?? {};
  const label = builder.label(tracked);

  const reportPending = (
    en: string,
    zh: string,
    because: Causes,
    topic: Topic = "filter",
    decision?: Decision,
  ) =>
    builder.finding(
      say(`${label} is Pending, because ${en}.`, `${label} 处于 Pending 状态，因为${zh}。`),
      { tracked, because, topic, decision },
    );

  if (schedulingGates.length > 0) {
    return reportPending(
      "it has a scheduling gate",
      "它带有调度门控",
      [builder.field(pod, ".spec.schedulingGates")],
      "gates",
    );
  }
  if (schedulerName !== "default-scheduler") {
    return reportPending(
      `it waits for a scheduler named "${schedulerName}", and the default scheduler ignores it`,
      `它在等待名为“${schedulerName}”的调度器，默认调度器不会处理它`,
      [builder.field(pod, ".spec.schedulerName")],
    );
  }

  const withoutClaim = podClaimsOf(object).find((one) => {
    const name = claimNameOf(object, one);
    return (
      !name || builder.list("resource.k8s.io/resourceclaims", tracked.namespace, name).length === 0
    );
  });
  if (withoutClaim) {
    return reportPending(
      `no ResourceClaim exists for its entry "${withoutClaim.name}"`,
      `它的条目“${withoutClaim.name}”还没有对应的 ResourceClaim`,
      [builder.field(pod, ".spec.resourceClaims")],
      "devices",
    );
  }

  const { decision } = tracked;
  const gang = diagnoseGang(builder, pod);
  if (gang?.isShort)
    return reportPending("its gang is incomplete", "它所在的 gang 还没有凑齐", [gang.step]);

  const reasons =
    decision && !decision.chosen ? explainRejectedNodes(builder, tracked, decision) : [];
  const problem = explainStall(builder, "scheduler");

  const lacksDevices = [decision?.refusal, ...(decision?.verdicts ?? [])].some(
    (one) => one?.plugin === "DynamicResources",
  );
  // A member of a gang may fit by itself, and an error in a selector is no verdict on a node.
  const devices =
    lacksDevices || (reasons.length === 0 && !problem) ? diagnoseDevices(builder, pod) : [];
  if (devices.length > 0 || gang) {
    return reportPending(
      gang ? "the scheduler has not placed it with its gang" : "its claim has no devices",
      gang ? "调度器还没能把它和所在的 gang 一起放下" : "它的 ResourceClaim 没有分配到设备",
      [...reasons, ...devices, gang?.step, problem],
      "devices",
      reasons.length > 0 ? decision : undefined,
    );
  }
  if (reasons.length > 0) {
    return reportPending(
      "no node fits it",
      "没有节点适合它",
      [...reasons, problem],
      "filter",
      decision,
    );
  }

  const message = object.status?.conditions?.find(({ type }) => type === "PodScheduled")?.message;
  const cause = problem ?? (message ? builder.finding(verbatim(message)) : noCause(builder, pod));
  return reportPending("the scheduler has not assigned it to a node", "调度器还没有给它分配节点", [
    cause,
  ]);
}
