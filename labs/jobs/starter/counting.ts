import { deepCopy, type Job, type Pod } from "@reconcile/api";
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
  /** Stages 1 and 2. Adds each finished pod to the Job's counters, exactly once. */
  async count(job: Job, pods: readonly Pod[], api: CountingApi): Promise<void> {
    throw new Error("not written yet: PodCounter.count");
  }
}
