/** Courses for release 0.3 import this module as `@/labs/world/controllers/job-status`. The cluster runs the lab `jobs` instead. */
import type { Job, JobStatus, Pod } from "@reconcile/api";
import { completedIndexesOf, formatIndexes, isIndexed } from "@/labs/jobs/solution/indexes";
import { finishTime } from "@/labs/jobs/solution/job_status";
import {
  isTerminating,
  isTracked,
  outcomeOf,
  uidOf,
  withoutEmpty,
  type Outcome,
} from "@/labs/jobs/solution/objects";
import { FailureBackoff } from "@/labs/jobs/solution/retries";

export { completionIndex, indexOf } from "@/labs/jobs/solution/indexes";
export { deadlineOf, verdictOf, type Verdict } from "@/labs/jobs/solution/job_status";
export { isTracked, trackingFinalizer } from "@/labs/jobs/solution/objects";

const withOutcome = (job: Job, pods: readonly Pod[], outcome: Outcome): Pod[] =>
  pods.filter((pod) => outcomeOf(job, pod) === outcome);

export interface Tally {
  /** The fields of the status that count finished pods. */
  readonly status: JobStatus;
  /** These two include the uncounted pods. */
  readonly succeeded: number;
  readonly failed: number;
  readonly completedIndexes: ReadonlySet<number>;
  /** Finished pods that lose their finalizer once the status is stored. */
  readonly finished: readonly Pod[];
}

/**
 * Counts each finished pod exactly once, whenever the controller crashes. Its uid goes into `uncountedTerminatedPods`, then it loses its finalizer, and
 * only then does it move to a counter.
 */
export function tally(job: Job, pods: readonly Pod[]): Tally {
  const { status = {} } = job;
  const tracked = pods.filter(isTracked);
  const trackedUids = new Set(tracked.map(uidOf));
  const before = status.uncountedTerminatedPods ?? {};
  const listed = new Set([...(before.succeeded ?? []), ...(before.failed ?? [])]);
  const count = (outcome: "succeeded" | "failed", finished: readonly Pod[]) => {
    const uids = [
      ...(before[outcome] ?? []),
      ...finished.map(uidOf).filter((uid) => !listed.has(uid)),
    ];
    const uncounted = uids.filter((uid) => trackedUids.has(uid));
    const total = (status[outcome] ?? 0) + uids.length;
    return { uncounted, total, counted: total - uncounted.length };
  };
  const succeededPods = withOutcome(job, tracked, "succeeded");
  const failedPods = withOutcome(job, tracked, "failed");
  const completedIndexes = isIndexed(job)
    ? completedIndexesOf(job, succeededPods)
    : new Set<number>();
  const succeeded = isIndexed(job)
    ? { uncounted: [], total: completedIndexes.size, counted: completedIndexes.size }
    : count("succeeded", succeededPods);
  const failed = count("failed", failedPods);
  return {
    status: {
      ...withoutEmpty({
        succeeded: succeeded.counted,
        failed: failed.counted,
        completedIndexes: formatIndexes(completedIndexes),
      }),
      uncountedTerminatedPods: withoutEmpty({
        succeeded: succeeded.uncounted,
        failed: failed.uncounted,
      }),
    },
    succeeded: succeeded.total,
    failed: failed.total,
    completedIndexes,
    finished: [...succeededPods, ...failedPods],
  };
}

/** The virtual time before which no pod may be created, given the failures since the last success. */
export function backoffUntil(job: Job, pods: readonly Pod[]): number {
  const failed = withOutcome(job, pods, "failed").filter(
    (pod) => isTracked(pod) || !isTerminating(pod),
  );
  const backoff = new FailureBackoff();
  backoff.observe(withOutcome(job, pods, "succeeded").map(finishTime), failed.map(finishTime));
  return backoff.remaining(0) || -Infinity;
}
