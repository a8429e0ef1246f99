/** Why a pod is not running and ready. */
import type { ContainerStatus, Pod } from "@reconcile/api";
import { isReady } from "@/cluster/basics/objects/pod-state";
import { containerOf } from "@/cluster/kubernetes/node/kubelet/containers";
import type { ObjectSnapshot } from "../archive";
import type { Causes, PendingStep, ExplanationBuilder } from "../explanation-builder";
import { groupedBy, say, verbatim } from "../words";
import { subjectsOf } from "./container-inputs";
import { diagnoseContainer, earlierRestart } from "./containers";
import { faultsAt } from "./control-plane";
import { diagnoseDeletion } from "./deletion";
import { memoryShortage } from "./memory";
import { noCause } from "./no-cause";
import { diagnoseNode, notEvicted } from "./nodes";
import { explainStandIn } from "./programs";
import { explainUnscheduledPod } from "./scheduling";
import { diagnoseClaims } from "./storage";

/** Explains a pod in which some containers have finished, while the others keep running. */
function explainLingeringContainers(
  builder: ExplanationBuilder,
  pod: ObjectSnapshot<Pod>,
  finished: readonly ContainerStatus[],
): PendingStep {
  const running = pod.object.status!.containerStatuses!.filter((one) => !finished.includes(one));
  const [done, left] = [finished, running].map((all) => all.map(({ name }) => name).join(", "));
  const label = builder.label(pod.tracked);
  const text = say(
    `In ${label}, ${done} has finished, but ${left} is still running. A pod completes only when all its \`containers\` have exited.`,
    `${label} 里的 ${done} 已经结束，但 ${left} 还在运行。只有 \`containers\` 里的容器全部退出，Pod 才算完成。`,
  );
  const because = subjectsOf(pod)
    .filter(({ status }) => running.includes(status))
    .map((subject) => explainStandIn(builder, subject) ?? builder.field(pod, subject.field));
  return builder.finding(text, { tracked: pod.tracked, because, topic: "jobs" });
}

export function diagnosePod(
  builder: ExplanationBuilder,
  pod: ObjectSnapshot<Pod>,
): PendingStep | undefined {
  const { tracked, object } = pod;
  const { spec, status } = object;

  if (object.metadata?.deletionTimestamp) return diagnoseDeletion(builder, pod);
  if (status?.phase === "Succeeded") return undefined;
  if (!spec?.nodeName) return explainUnscheduledPod(builder, pod);

  const shortage = memoryShortage(builder, pod);
  if (shortage) return shortage;

  const label = builder.label(tracked);
  const notRunning = (because: Causes) =>
    builder.finding(say(`${label} is not serving.`, `${label} 没有在提供服务。`), {
      tracked,
      because,
      topic: "podStatus",
    });

  const nodeProblem = diagnoseNode(builder, spec.nodeName);
  if (
    nodeProblem &&
    !builder.get("nodes", "", spec.nodeName) &&
    builder.value(tracked.versions[0], ".spec.nodeName")
  )
    return notRunning([builder.link(nodeProblem, [builder.field(pod, ".spec.nodeName")])]);
  if (nodeProblem) {
    return builder.finding(
      say(
        `${label} is on node ${spec.nodeName}, which does not respond.`,
        `${label} 所在的节点 ${spec.nodeName} 没有响应。`,
      ),
      { tracked, because: [nodeProblem, notEvicted(builder, pod)], topic: "lostNode" },
    );
  }
  if (isReady(object)) return earlierRestart(builder, pod);

  const claimProblems = diagnoseClaims(builder, pod);
  if (claimProblems.length > 0) return notRunning(claimProblems);

  // The kubelet stops the sidecars of a pod whose containers have all ended.
  const hasExited = status?.containerStatuses?.every(({ state }) => state?.terminated);
  const pendingInit = status?.initContainerStatuses?.find(
    (one) => !hasExited && !one.ready && one.state?.terminated?.exitCode !== 0,
  );
  const statuses = status?.containerStatuses ?? [];
  const finished = statuses.filter(
    ({ state }) => spec.restartPolicy !== "Always" && state?.terminated?.exitCode === 0,
  );
  const unready = pendingInit ?? statuses.find((one) => !one.ready && !finished.includes(one));
  if (!unready && finished.length > 0) {
    return finished.length < statuses.length
      ? explainLingeringContainers(builder, pod, finished)
      : undefined;
  }

  const container = unready && containerOf(object, unready.name);
  const field = `.spec.${pendingInit ? "initContainers" : "containers"}[${unready?.name}]`;
  if (container) return diagnoseContainer(builder, { pod, container, status: unready, field });

  if (status?.message) return notRunning([builder.finding(verbatim(status.message))]);
  if (spec.readinessGates?.length) return notRunning([builder.field(pod, ".spec.readinessGates")]);
  return notRunning([noCause(builder, pod)]);
}

/** Groups the unhealthy pods by their symptoms, and explains one pod from each of the first three groups. */
export function diagnosePods(
  builder: ExplanationBuilder,
  pods: readonly ObjectSnapshot<Pod>[],
): PendingStep[] {
  const faults = faultsAt(builder, builder.moment.time);
  const isCutOff = (nodeName = "") => faults.some(({ target }) => target === nodeName);
  const unhealthy = pods.filter(
    ({ object }) =>
      !isReady(object) || isCutOff(object.spec?.nodeName) || object.metadata?.deletionTimestamp,
  );
  const symptomKeyOf = ({ object: { metadata, spec, status } }: ObjectSnapshot<Pod>) =>
    `${!!metadata?.deletionTimestamp} ${!!spec?.nodeName} ${status?.phase} ${metadata?.ownerReferences?.[0]?.uid}`;
  return [...groupedBy(unhealthy, symptomKeyOf).values()]
    .slice(0, 3)
    .flatMap(([first]) => diagnosePod(builder, first!) ?? []);
}
