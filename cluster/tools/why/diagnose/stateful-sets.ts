/** Why a StatefulSet's pods still have an old template. */
import type { Pod, ReplicaSet, StatefulSet } from "@reconcile/api";
import { ordinalOf } from "@/labs/statefulsets/solution/identity";
import { isOrdered, ordinalsOf, revisionOf } from "@/labs/statefulsets/solution/objects";
import { isActive, isReady } from "@/cluster/basics/objects/pod-state";
import type { ObjectSnapshot } from "../archive";
import type { PendingStep, ExplanationBuilder } from "../explanation-builder";
import { say } from "../words";
import { diagnoseWorkload } from "./workloads";

/** Returns the field that keeps the outdated pods from being replaced, and the reason. */
function findBlockingField(set: StatefulSet, pods: readonly Pod[], outdated: readonly Pod[]) {
  const { type, rollingUpdate } = set.spec?.updateStrategy ?? {};
  const firstUpdated = ordinalsOf(set).start + (rollingUpdate?.partition ?? 0);
  if (type === "OnDelete") {
    return {
      field: ".spec.updateStrategy.type",
      reason: say(
        "It updates a pod only when somebody deletes it.",
        "只有 Pod 被人删除时，它才会更新。",
      ),
    };
  }
  if (outdated.every((pod) => ordinalOf(pod) < firstUpdated)) {
    return {
      field: ".spec.updateStrategy.rollingUpdate.partition",
      reason: say("It updates no pod below its partition.", "它不更新 partition 以下的 Pod。"),
    };
  }
  if (isOrdered(set) && pods.some((pod) => !isReady(pod) || !isActive(pod))) {
    return {
      field: ".spec.podManagementPolicy",
      reason: say(
        "It updates no pod while any pod is not ready.",
        "只要有 Pod 未就绪，它就不更新任何 Pod。",
      ),
    };
  }
  return undefined;
}

/** Adds a step that says why the update is stuck. If it is not, this diagnoses the set like any workload. */
export function diagnoseStatefulSet(
  builder: ExplanationBuilder,
  owner: ObjectSnapshot<StatefulSet & ReplicaSet>,
): PendingStep | undefined {
  const { tracked, object } = owner;
  const workloadProblem = diagnoseWorkload(builder, owner);
  const pods = builder.ownedBy<Pod>(tracked, "pods").map((pod) => pod.object);
  const outdated = pods.filter((pod) => revisionOf(pod) !== object.status?.updateRevision);
  const blocking = outdated.length > 0 && findBlockingField(object, pods, outdated);
  if (!blocking) return workloadProblem;
  const label = builder.label(tracked);
  const text = say(
    `${label} has an older template in ${outdated.length} of its pods. ${blocking.reason.en}`,
    `${label} 有 ${outdated.length} 个 Pod 还在使用旧模板。${blocking.reason.zh}`,
  );
  const because = [builder.field(owner, blocking.field), workloadProblem];
  return builder.finding(text, { tracked, because, topic: "statefulUpdates" });
}
