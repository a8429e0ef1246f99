import type { Pod } from "@reconcile/api";
import { timeOf } from "@/labs/world/apiserver/timestamp";
import { isReady, readySince } from "@/cluster/basics/objects/pod-state";

export const deletionCostAnnotation = "controller.kubernetes.io/pod-deletion-cost";

/**
 * Sorts the pods that a ReplicaSet should delete first to the front (controller_utils.go's ActivePodsWithRanks).
 *
 * @param rankOf how many related pods share the pod's node
 */
export function deletionOrder(now: number, rankOf: (pod: Pod) => number) {
  return (a: Pod, b: Pod): number => {
    const lower = (value: (pod: Pod) => number) => value(a) - value(b);
    /** Undefined if the times are the same. Similar ages go by uid, which spreads deletions at random. */
    const younger = (time: (pod: Pod) => string | undefined) =>
      time(a) === time(b) ? undefined : lower((pod) => ageBucket(time(pod), now)) || byUid(a, b);
    return (
      lower(({ spec }) => (spec?.nodeName ? 1 : 0)) ||
      lower(({ status }) => ["Unknown", "Running"].indexOf(status?.phase ?? "")) ||
      lower((pod) => Number(isReady(pod))) ||
      lower(({ metadata }) => Number(metadata?.annotations?.[deletionCostAnnotation]) || 0) ||
      -lower(rankOf) ||
      (younger(readySince) ??
        (-lower(restartsOf) || younger(({ metadata }) => metadata?.creationTimestamp) || 0))
    );
  };
}

/** The number of binary digits of the age in nanoseconds. A missing time counts as the youngest. */
function ageBucket(time: string | undefined, now: number): number {
  if (time === undefined) return -1;
  const age = Math.floor((now - timeOf(time)) * 1e6);
  return age > 0 ? age.toString(2).length : 0;
}

function byUid(a: Pod, b: Pod): number {
  const left = a.metadata?.uid ?? "";
  const right = b.metadata?.uid ?? "";
  return Number(left > right) - Number(left < right);
}

function restartsOf({ status }: Pod): number {
  return Math.max(0, ...(status?.containerStatuses ?? []).map(({ restartCount }) => restartCount));
}
