import type { Deployment } from "@reconcile/api";
import { deadlineOf, progressOf, sizeOf, type Counts } from "./objects";
import { timeOf } from "./timestamp";

const verdicts = new Map([
  ["NewReplicaSetAvailable", false],
  ["ProgressDeadlineExceeded", true],
]);

export function isComplete(deployment: Deployment, counts: Counts): boolean {
  const { replicas, updatedReplicas, availableReplicas } = counts;
  return [replicas, updatedReplicas, availableReplicas].every((n) => n === sizeOf(deployment));
}

export function hasProgressed(before: Counts, after: Counts): boolean {
  const gain = (field: keyof Counts): number => after[field] - before[field];
  const updated = gain("updatedReplicas");
  const oldRemoved = updated - gain("replicas");
  return Math.max(updated, oldRemoved, gain("readyReplicas"), gain("availableReplicas")) > 0;
}

export function hasTimedOut(deployment: Deployment, now: number): boolean {
  const deadline = deadlineOf(deployment);
  if (deadline === Infinity) return false;
  const { reason = "", lastUpdateTime } = progressOf(deployment.status) ?? {};
  const overdue = lastUpdateTime !== undefined && now > timeOf(lastUpdateTime) + deadline;
  return verdicts.get(reason) ?? overdue;
}
