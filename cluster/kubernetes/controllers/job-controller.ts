import { getControllerOf, metaNamespaceKeyFunc } from "@reconcile/api";
import type { Container, JobCondition, Pod } from "@reconcile/api";
import { completionIndex } from "@/labs/jobs/solution/indexes";
import { isTracked, trackingFinalizer } from "@/labs/jobs/solution/objects";
import { JobSyncer } from "@/labs/jobs/solution/job_sync";
import type { ClusterClient } from "@/cluster/basics/client/cluster-client";
import { onChange } from "@/cluster/basics/client/on-change";
import { finishedCondition, type Job } from "../apiserver/registry/batch/job";
import type { ControllerContext } from "@/cluster/basics/client/controller";
import { controllerKey, type Owner } from "./controller-ref-manager";
import { deletionOrder } from "./deletion-order";
import {
  isTerminating,
  nameOf,
  removeFinalizer,
  uidOf,
  withoutEmpty,
} from "@/cluster/basics/objects/objects";
import { PodOwnerController } from "./pod-owner-controller";

const kind = { group: "batch", version: "v1", kind: "Job" };

/** Marks the keys of pods, which share the queue with those of Jobs. */
const podPrefix = "pod:";

/** Connects the `JobSyncer` of the jobs lab to the informers and the API server (pkg/controller/job). */
export class JobController extends PodOwnerController<Job> {
  /** The syncer of each unfinished Job, by its UID. */
  readonly #syncers = new Map<string, JobSyncer>();

  constructor(context: ControllerContext, client: ClusterClient) {
    super(context, client, kind);
    const checkPod = (pod: Pod) => {
      if (isTracked(pod)) this.queue.add(podPrefix + metaNamespaceKeyFunc(pod));
    };
    onChange(this.pods.informer, checkPod);
    onChange(this.owners.informer, (job, _old, isDeleted) => {
      if (!isDeleted && !isTerminating(job) && !finishedCondition(job)) return;
      this.#syncers.delete(uidOf(job));
      this.pods.informer.getIndexer().byIndex("byOwner", uidOf(job)).forEach(checkPod);
    });
  }

  protected override async reconcile(key: string): Promise<void> {
    if (!key.startsWith(podPrefix)) return super.reconcile(key);
    const pod = this.pods.informer.getIndexer().getByKey(key.slice(podPrefix.length));
    if (pod === undefined) return;
    const job = this.owners.informer.getIndexer().getByKey(controllerKey(pod, kind.kind) ?? "");
    // No Job will ever count this pod.
    if (
      !job ||
      uidOf(job) !== getControllerOf(pod)?.uid ||
      isTerminating(job) ||
      finishedCondition(job)
    )
      await removeFinalizer(this.pods, pod, trackingFinalizer);
  }

  protected override asOwner(job: Job): Owner<Job> {
    return { ...super.asOwner(job), finalizer: trackingFinalizer };
  }

  protected async sync(job: Job, pods: Pod[], isCurrent: boolean): Promise<void> {
    const { managedBy = "kubernetes.io/job-controller" } = job.spec ?? {};
    if (managedBy !== "kubernetes.io/job-controller") return;
    if (!isCurrent || isTerminating(job) || finishedCondition(job)) return;
    const syncer = this.#syncers.get(uidOf(job)) ?? new JobSyncer();
    this.#syncers.set(uidOf(job), syncer);
    const { clock } = this.context;
    let statusSentAt = clock.now();
    await syncer.sync(job, pods, {
      now: () => clock.now(),
      updateStatus: (next) => {
        statusSentAt = clock.now();
        return this.owners.clientFor(job).updateStatus(next);
      },
      removeFinalizer: (pod) => removeFinalizer(this.pods, pod, trackingFinalizer),
      createPods: (indexes) =>
        this.changePods(job, { create: indexes.map((index) => this.#newPod(job, index)) }),
      deletePods: (remove) => this.changePods(job, { remove }),
      rank: (active) => active.sort(deletionOrder(clock.now(), () => 0)).reverse(),
      syncAfter: (delay) => this.syncAfter(job, delay),
      announce: (condition) => this.#announce(job, condition, statusSentAt),
    });
  }

  #newPod(job: Job, index: number | undefined): Pod {
    const { metadata, spec } = this.podFrom(job, job.spec?.template);
    const finalizers = [...(metadata?.finalizers ?? []), trackingFinalizer];
    const pod = { metadata: { ...metadata, finalizers }, spec };
    return index === undefined ? pod : withIndex(pod, job, index);
  }

  #announce(job: Job, { type, reason = "", message = "" }: JobCondition, time: number): void {
    if (type === "Complete") this.record(job, "Normal", "Completed", "Job completed", time);
    if (type === "Failed") this.record(job, "Warning", reason, message, time);
    if (type === "Suspended") this.record(job, "Normal", reason.replace("Job", ""), message, time);
  }
}

/** Tells the pod its index in its name, hostname, metadata and environment. */
function withIndex({ metadata, spec = { containers: [] } }: Pod, job: Job, index: number): Pod {
  const name = "JOB_COMPLETION_INDEX";
  const fieldRef = { fieldPath: `metadata.labels['${completionIndex}']` };
  const withVariable = ({ env = [], ...container }: Container): Container => ({
    ...container,
    env: env.some((one) => one.name === name) ? env : [...env, { name, valueFrom: { fieldRef } }],
  });
  const entry = { [completionIndex]: String(index) };
  return {
    metadata: {
      ...metadata,
      generateName: `${nameOf(job)}-${index}-`,
      labels: { ...metadata?.labels, ...entry },
      annotations: { ...metadata?.annotations, ...entry },
    },
    spec: {
      ...spec,
      hostname: `${nameOf(job)}-${index}`,
      containers: spec.containers.map(withVariable),
      ...withoutEmpty({ initContainers: spec.initContainers?.map(withVariable) }),
    },
  };
}
