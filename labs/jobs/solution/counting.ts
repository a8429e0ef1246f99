import type { Job, JobStatus, Pod } from "@reconcile/api";
import { isTracked, outcomeOf, outcomes, uidOf } from "./objects";

/** The two kinds of write that counting needs. Either can fail, before or after it takes effect. */
export interface CountingApi {
  /**
   * Stores the Job's status, and returns the Job with its new `resourceVersion`. Rejects with a
   * conflict if the Job has changed since this copy of it was read.
   */
  updateStatus(job: Job): Promise<Job>;
  /** Removes the pod's tracking finalizer. Also succeeds if the finalizer or the pod is gone. */
  removeFinalizer(pod: Pod): Promise<void>;
}

/** Counts one Job's finished pods (pkg/controller/job, trackJobStatusAndRemoveFinalizers). */
export class PodCounter {
  /**
   * The UIDs of the pods whose finalizer this process has removed, although its cache may still
   * show the finalizer. Losing this set in a crash is safe, because the stale cache is lost too.
   */
  readonly #released = new Set<string>();

  /** Stages 1 and 2. Adds each finished pod to the Job's counters, exactly once. */
  async count(job: Job, pods: readonly Pod[], api: CountingApi): Promise<void> {
    const tracked = pods.filter((pod) => isTracked(pod) && !this.#released.has(uidOf(pod)));
    const finished = tracked.filter((pod) => outcomeOf(job, pod) !== undefined);

    // Write 1: record the UIDs. Unlike adding 1 to a counter, this is safe to repeat.
    const listed = uncounted(job);
    const unlisted = finished.filter((pod) => !listed.includes(uidOf(pod)));
    if (unlisted.length > 0) job = await api.updateStatus(withListed(job, unlisted));

    // Write 2: remove the finalizers. After that, no sync treats these pods as newly finished.
    const removals = await Promise.allSettled(
      finished.map(async (pod) => {
        await api.removeFinalizer(pod);
        this.#released.add(uidOf(pod));
      }),
    );

    // Write 3: remove each UID from its list, and increment the counter. Both are in the Job's
    // status, so the change is atomic.
    const held = tracked.map(uidOf).filter((uid) => !this.#released.has(uid));
    if (uncounted(job).some((uid) => !held.includes(uid)))
      await api.updateStatus(withCounted(job, held));

    for (const removal of removals) if (removal.status === "rejected") throw removal.reason;
  }
}

function uncounted({ status }: Job): string[] {
  return outcomes.flatMap((outcome) => status?.uncountedTerminatedPods?.[outcome] ?? []);
}

function withListed(job: Job, pods: readonly Pod[]): Job {
  const lists = { ...job.status?.uncountedTerminatedPods };
  for (const outcome of outcomes) {
    const uids = pods.filter((pod) => outcomeOf(job, pod) === outcome).map(uidOf);
    lists[outcome] = [...(lists[outcome] ?? []), ...uids];
  }
  return { ...job, status: { ...job.status, uncountedTerminatedPods: lists } };
}

/** Moves the listed UIDs into the counters, except for the pods that still hold their finalizer. */
function withCounted(job: Job, held: readonly string[]): Job {
  const lists = { ...job.status?.uncountedTerminatedPods };
  const status: JobStatus = { ...job.status, uncountedTerminatedPods: lists };
  for (const outcome of outcomes) {
    const before = lists[outcome] ?? [];
    const after = before.filter((uid) => held.includes(uid));
    lists[outcome] = after;
    status[outcome] = (status[outcome] ?? 0) + before.length - after.length;
  }
  return { ...job, status };
}
