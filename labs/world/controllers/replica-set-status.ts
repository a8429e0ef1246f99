import type { Pod, ReplicaSet, ReplicaSetCondition, ReplicaSetStatus } from "@reconcile/api";
import { timeOf, timestamp } from "../apiserver/timestamp";
import { hasEnded, isActive, isReady, readySince } from "./pod-state";

/**
 * A ReplicaSet's status, and the ms until its next pod becomes available, which causes no event (Infinity if none is waiting).
 *
 * @param failure what creating or deleting pods threw in this sync
 */
export function replicaSetStatus(
  set: ReplicaSet,
  pods: readonly Pod[],
  now: number,
  failure: unknown,
): { status: ReplicaSetStatus; recheckAfter: number } {
  const active = pods.filter(isActive);
  const ready = active.filter(isReady);
  const minReady = (set.spec?.minReadySeconds ?? 0) * 1000;
  const waits = (minReady === 0 ? [] : ready)
    .map(readySince)
    .map((since) => (since === undefined ? Infinity : timeOf(since) + minReady - now))
    .filter((wait) => wait > 0);
  return {
    status: {
      replicas: active.length,
      readyReplicas: ready.length,
      availableReplicas: ready.length - waits.length,
      terminatingReplicas: pods.filter((pod) => !hasEnded(pod)).length - active.length,
      observedGeneration: set.metadata?.generation ?? 0,
      ...(failure === undefined
        ? {}
        : { conditions: [replicaFailure(set, active.length, now, failure)] }),
    },
    recheckAfter: Math.min(...waits),
  };
}

function replicaFailure(
  { spec, status }: ReplicaSet,
  pods: number,
  now: number,
  failure: unknown,
): ReplicaSetCondition {
  return (
    status?.conditions?.find(({ type }) => type === "ReplicaFailure") ?? {
      type: "ReplicaFailure",
      status: "True",
      reason: pods < (spec?.replicas ?? 1) ? "FailedCreate" : "FailedDelete",
      message: failure instanceof Error ? failure.message : String(failure),
      lastTransitionTime: timestamp(now),
    }
  );
}
