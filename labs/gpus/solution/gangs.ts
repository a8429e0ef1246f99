import type { Pod } from "@reconcile/api";
import { gangOf, isLeaving, type Gang, type Planner } from "./objects";

/** Reserves room for the gang's waiting pods, and returns those that the scheduler should bind. */
export function placeGang(gang: Gang, pods: readonly Pod[], planner: Planner): Pod[] {
  const members = pods.filter((pod) => gangOf(pod)?.key === gang.key && !isLeaving(pod));
  const waiting = members.filter((pod) => !pod.spec?.nodeName);
  const missing = gang.minCount - (members.length - waiting.length);
  const reserved: Pod[] = [];
  let isComplete = false;
  try {
    for (const pod of waiting) if (planner.reserve(pod)) reserved.push(pod);
    isComplete = reserved.length >= missing;
    return isComplete ? reserved : [];
  } finally {
    // An incomplete gang releases its reservations, so two gangs can never block each other.
    if (!isComplete) for (const pod of reserved) planner.unreserve(pod);
  }
}
