import { deepEqual } from "@reconcile/api";
import type { Job, JobCondition, Pod } from "@reconcile/api";
import { PodCounter, type CountingApi } from "./counting";
import { completedIndexesOf, formatIndexes, indexOf, isIndexed } from "./indexes";
import {
  deadlineOf,
  finishTime,
  totalsOf,
  verdictOf,
  withConditions,
  withPodCounts,
} from "./job_status";
import { isActive, isStopping, isTracked, outcomeOf, uidOf, type Outcome } from "./objects";
import { FailureBackoff, wantedActive } from "./retries";

/** The most pods that one sync creates. */
const burst = 500;

/** The parts of the controller that a sync uses: its client, its clock and its work queue. */
export interface JobHost extends CountingApi {
  now(): number;
  /** Creates one pod for each entry, which is a completion index if the Job is Indexed. */
  createPods(indexes: readonly (number | undefined)[]): Promise<void>;
  deletePods(pods: readonly Pod[]): Promise<void>;
  /** Sorts the pods so that those most worth keeping come first. */
  rank(pods: Pod[]): Pod[];
  syncAfter(delay: number): void;
  announce(condition: JobCondition): void;
}

/** Syncs one Job, with your stages 1 to 3. Its fields are lost when the controller restarts. */
export class JobSyncer {
  readonly #counter = new PodCounter();
  readonly #backoff = new FailureBackoff();
  /** The UIDs of the pods that the backoff knows about. */
  readonly #observed = new Set<string>();
  /** The versions of the Job that this process has overwritten. */
  readonly #overwritten = new Set<string | undefined>();

  /** The caller waits until its cache shows the pods that earlier syncs created or deleted. */
  async sync(job: Job, pods: readonly Pod[], host: JobHost): Promise<void> {
    // With a stale Job, a pod that was just counted would look like work that is still to do.
    if (this.#overwritten.has(job.metadata?.resourceVersion)) return;
    this.#overwritten.clear();
    let isPodStuck = false;
    const api: CountingApi = {
      updateStatus: async (next) => {
        const status = withPodCounts(next.status, pods);
        if (deepEqual(status, job.status)) return job;
        job = await host.updateStatus({ ...next, status });
        const version = next.metadata?.resourceVersion;
        if (version !== job.metadata?.resourceVersion) this.#overwritten.add(version);
        return job;
      },
      removeFinalizer: (pod) =>
        host.removeFinalizer(pod).catch((error: unknown) => {
          isPodStuck = true;
          throw error;
        }),
    };

    this.#observe(job, pods);
    const counting = this.#count(job, pods, api);
    // A pod that keeps its finalizer is already listed in the status, so the Job can continue.
    await counting.catch((error: unknown) => {
      if (!isPodStuck) throw error;
    });

    const now = host.now();
    const verdict = verdictOf(job, pods, totalsOf(job), now);
    const { status, changes } = withConditions(job, pods, verdict, now);
    await api.updateStatus({ ...job, status });
    for (const change of changes) host.announce(change);
    if (verdict) await host.deletePods(pods.filter(isActive));
    else {
      host.syncAfter(deadlineOf(job, status.startTime) - now);
      await this.#scale(job, pods, host);
    }
    await counting;
  }

  #observe(job: Job, pods: readonly Pod[]): void {
    const news = pods.filter(
      (pod) => isTracked(pod) && outcomeOf(job, pod) && !this.#observed.has(uidOf(pod)),
    );
    if (news.length === 0) return;
    for (const pod of news) this.#observed.add(uidOf(pod));
    const timesOf = (outcome: Outcome) =>
      news.filter((pod) => outcomeOf(job, pod) === outcome).map(finishTime);
    this.#backoff.observe(timesOf("succeeded"), timesOf("failed"));
  }

  async #count(job: Job, pods: readonly Pod[], api: CountingApi): Promise<void> {
    if (!isIndexed(job)) return this.#counter.count(job, pods, api);
    // An Indexed Job stores its completed indexes in the status, and recording an index twice is
    // harmless. So a succeeded pod needs only two writes: record the index, then remove the
    // finalizer.
    const failed = job.status?.uncountedTerminatedPods?.failed ?? [];
    const isDone = (pod: Pod) =>
      isTracked(pod) && outcomeOf(job, pod) === "succeeded" && !failed.includes(uidOf(pod));
    const indexes = completedIndexesOf(job, pods.filter(isDone));
    const completed = { completedIndexes: formatIndexes(indexes), succeeded: indexes.size };
    if (completed.completedIndexes !== (job.status?.completedIndexes ?? ""))
      job = await api.updateStatus({ ...job, status: { ...job.status, ...completed } });
    const others = pods.filter((pod) => !isDone(pod));
    await this.#counter.count(job, others, api);
    await Promise.all(pods.filter(isDone).map((pod) => api.removeFinalizer(pod)));
  }

  async #scale(job: Job, pods: readonly Pod[], host: JobHost): Promise<void> {
    const { completions = 0, podReplacementPolicy } = job.spec ?? {};
    const active = host.rank(pods.filter(isActive));
    const wanted = wantedActive(job, totalsOf(job).succeeded, active.length);
    const taken = completedIndexesOf(job);
    const useful = active.filter(
      (pod) =>
        !isIndexed(job) ||
        (indexOf(pod) < completions && !taken.has(indexOf(pod)) && taken.add(indexOf(pod))),
    );
    const kept = new Set(useful.slice(0, wanted));
    const surplus = active.filter((pod) => !kept.has(pod));
    if (surplus.length > 0) {
      // Without the finalizer, these pods don't count as failures.
      await Promise.all(surplus.map((pod) => host.removeFinalizer(pod)));
      return host.deletePods(surplus);
    }
    const awaited = podReplacementPolicy === "Failed" ? pods.filter(isStopping) : [];
    for (const pod of awaited) taken.add(indexOf(pod));
    const missing = Math.min(burst, wanted - active.length - awaited.length);
    if (missing <= 0) return;
    const delay = this.#backoff.remaining(host.now());
    if (delay > 0) return host.syncAfter(delay);
    const indexes: (number | undefined)[] = [];
    for (let i = 0; indexes.length < missing && (!isIndexed(job) || i < completions); i++)
      if (!isIndexed(job)) indexes.push(undefined);
      else if (!taken.has(i)) indexes.push(i);
    await host.createPods(indexes);
  }
}
