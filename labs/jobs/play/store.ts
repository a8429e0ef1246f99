import { deepCopy, newConflict } from "@reconcile/api";
import type { Job, JobSpec, JobStatus, Json, Pod } from "@reconcile/api";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import type { CountingApi } from "../solution/counting";
import {
  hasEnded,
  isTracked,
  nameOf,
  outcomes,
  trackingFinalizer,
  uidOf,
} from "../solution/objects";

export type Phase = "Pending" | "Running" | "Succeeded" | "Failed";

export function newJob(spec: Partial<JobSpec> = {}, status: JobStatus = {}): Job {
  const template = { spec: { restartPolicy: "Never" as const, containers: [] } };
  return {
    metadata: { name: "report", uid: "uid-report", resourceVersion: "1" },
    spec: { template, podReplacementPolicy: "TerminatingOrFailed", ...spec },
    status,
  };
}

/** A pod with the tracking finalizer. The UID of the pod `a` is `uid-a`. */
export function newPod(name: string, phase: Phase, metadata: Pod["metadata"] = {}): Pod {
  const identity = { name, uid: `uid-${name}`, creationTimestamp: timestamp(0) };
  return {
    metadata: { ...identity, finalizers: [trackingFinalizer], ...metadata },
    status: { phase },
  };
}

/** The metadata of a pod that is being deleted, and of one that has lost its finalizer. */
export const deleted = { deletionTimestamp: timestamp(30_000), deletionGracePeriodSeconds: 30 };
export const released = { finalizers: [] };

/** The API server's copy of one Job and its pods. Each change replaces an object and the list. */
export class JobStore implements CountingApi {
  job: Job;
  pods: readonly Pod[];
  /** The controller's writes that took effect, such as `removeFinalizer a`. */
  readonly writes: string[] = [];
  onChange: (event: string) => void = () => {};

  constructor(job: Job, pods: readonly Pod[] = []) {
    this.job = job;
    this.pods = pods;
  }

  async updateStatus({ metadata, status }: Job): Promise<Job> {
    const { resourceVersion } = this.job.metadata!;
    // As in Kubernetes, an update without a resourceVersion overwrites whatever is stored.
    if ((metadata?.resourceVersion ?? resourceVersion) !== resourceVersion) {
      throw newConflict(
        { group: "batch", resource: "jobs" },
        "report",
        "the object has been modified",
      );
    }
    this.job = {
      ...this.job,
      metadata: { ...this.job.metadata, resourceVersion: `${Number(resourceVersion) + 1}` },
      status: deepCopy(status),
    };
    this.writes.push("updateStatus");
    this.onChange("updateStatus");
    return deepCopy(this.job);
  }

  async removeFinalizer(pod: Pod): Promise<void> {
    this.writes.push(`removeFinalizer ${nameOf(pod)}`);
    this.change(nameOf(pod), "removeFinalizer", { metadata: released });
  }

  add(pod: Pod): void {
    this.pods = [...this.pods, pod];
    this.onChange(`create ${nameOf(pod)}`);
  }

  /** Merges the fields into the pod. A deleted pod disappears once it has ended and has no finalizer. */
  change(name: string, event: string, { metadata, status }: Pod): void {
    this.pods = this.pods.flatMap((old) => {
      if (nameOf(old) !== name) return old;
      const pod = {
        metadata: { ...old.metadata, ...metadata },
        status: { ...old.status, ...status },
      };
      return pod.metadata.deletionTimestamp && hasEnded(pod) && !isTracked(pod) ? [] : pod;
    });
    this.onChange(`${event} ${name}`);
  }

  /** The counters, the uncounted UIDs, and the names of the pods that have their finalizer. */
  books() {
    const { status = {} } = this.job;
    const lists = status.uncountedTerminatedPods;
    return {
      succeeded: status.succeeded ?? 0,
      failed: status.failed ?? 0,
      uncounted: outcomes.flatMap((outcome) => lists?.[outcome] ?? []).sort(),
      finalizers: this.pods.filter(isTracked).map(nameOf),
    };
  }

  /** The state for the trace. Unfinished code can store anything, and a trace holds only JSON. */
  show(event: string): Json {
    const { succeeded, failed, uncounted } = this.books();
    const pods = this.pods.map((pod) => ({
      name: nameOf(pod),
      phase: pod.status?.phase,
      deleted: pod.metadata?.deletionTimestamp !== undefined,
      finalizer: isTracked(pod),
      listed: uncounted.includes(uidOf(pod)),
    }));
    return JSON.parse(JSON.stringify({ event, succeeded, failed, uncounted, pods })) as Json;
  }
}

/** An API whose process dies after that many writes: no later call reaches the server. */
export function crashingAfter(writes: number, api: CountingApi): CountingApi {
  const unlessCrashed = <T>(write: () => Promise<T>): Promise<T> =>
    writes-- > 0 ? write() : Promise.reject(new Crash("the controller has crashed"));
  return {
    updateStatus: (job) => unlessCrashed(() => api.updateStatus(job)),
    removeFinalizer: (pod) => unlessCrashed(() => api.removeFinalizer(pod)),
  };
}

export class Crash extends Error {}
