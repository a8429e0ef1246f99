import { isControlledBy } from "@reconcile/api";
import type {
  DaemonSet,
  Deployment,
  Job,
  JobSpec,
  KubernetesObject,
  Pod,
  PodDisruptionBudget,
  ReplicaSet,
  StatefulSet,
} from "@reconcile/api";
import { findIgnoredJobFields } from "@/cluster/basics/objects/ignored-job-fields";
import { joined, none, pairsOf } from "@/cluster/basics/printers/format";
import { findNewReplicaSet } from "@/labs/rolling-update/solution/revisions";
import { storageClassOf } from "@/labs/world/storage/storage-class";
import type { Invocation } from "../command";
import { describeAsYaml } from "./any-kind";
import { describeAutoscaler } from "./autoscaler";
import {
  conditionsOf,
  listRelated,
  selectorText,
  stateFields,
  table,
  unlessBrief,
  type Describers,
  type Fields,
} from "./fields";
import { templateFields } from "./pods";

interface CronJob {
  readonly spec: {
    schedule: string;
    timeZone?: string;
    concurrencyPolicy?: string;
    suspend?: boolean;
    successfulJobsHistoryLimit?: number;
    failedJobsHistoryLimit?: number;
    startingDeadlineSeconds?: number;
    jobTemplate: { spec?: JobSpec };
  };
  readonly status?: {
    lastScheduleTime?: string;
    lastSuccessfulTime?: string;
    active?: { name: string }[];
  };
}

async function podsStatus(owner: KubernetesObject, { api }: Invocation): Promise<string> {
  const all = await api.list<Pod>(`/api/v1/namespaces/${owner.metadata?.namespace}/pods`);
  const phases = all.filter((pod) => isControlledBy(pod, owner)).map(({ status }) => status?.phase);
  return ["Running", "Pending", "Succeeded", "Failed"]
    .map(
      (phase) =>
        `${phases.filter((one) => one === phase).length} ${phase.replace("Pending", "Waiting")}`,
    )
    .join(" / ");
}

async function replicaSetFields(deployment: Deployment, call: Invocation): Promise<Fields> {
  const { namespace } = deployment.metadata ?? {};
  const all = await listRelated<ReplicaSet>(call, "apps", "replicasets", namespace);
  if (!all) return {};
  const sets = all.filter((set) => isControlledBy(set, deployment));
  const newSet = findNewReplicaSet(deployment, sets);
  const format = ({ metadata, spec, status }: ReplicaSet) =>
    `${metadata?.name} (${status?.replicas ?? 0}/${spec?.replicas} replicas created)`;
  return {
    OldReplicaSets:
      sets
        .filter((set) => set !== newSet)
        .map(format)
        .join(", ") || none,
    NewReplicaSet: newSet ? format(newSet) : none,
  };
}

const jobFields = (spec: JobSpec | undefined, call: Invocation): Fields => ({
  Parallelism: spec?.parallelism,
  Completions: spec?.completions,
  "Completion Mode": spec?.completionMode,
  "Backoff Limit": spec?.backoffLimit,
  "TTL Seconds After Finished": unlessBrief(call, spec?.ttlSecondsAfterFinished),
  "Active Deadline Seconds": spec?.activeDeadlineSeconds,
  "Not Simulated": unlessBrief(call, findIgnoredJobFields(spec).join(", ") || undefined),
});

const replicaFields = async (set: ReplicaSet, call: Invocation): Promise<Fields> => ({
  Replicas: `${set.status?.replicas ?? 0} current / ${set.spec?.replicas} desired`,
  "Pods Status": await podsStatus(set, call),
  ...templateFields(call, set.spec?.template),
  Conditions: set.status?.conditions && conditionsOf(set),
});

export const workloadDescribers: Describers = {
  async Deployment(deployment: Deployment, call) {
    const {
      spec,
      status: {
        replicas = 0,
        updatedReplicas = 0,
        availableReplicas = 0,
        unavailableReplicas = 0,
      } = {},
    } = deployment;
    const limits = spec?.strategy?.rollingUpdate;
    return {
      Selector: selectorText(spec?.selector),
      Replicas: `${spec?.replicas} desired | ${updatedReplicas} updated | ${replicas} total | ${availableReplicas} available | ${unavailableReplicas} unavailable`,
      StrategyType: spec?.strategy?.type,
      MinReadySeconds: unlessBrief(call, spec?.minReadySeconds ?? 0),
      RollingUpdateStrategy:
        limits && `${limits.maxUnavailable} max unavailable, ${limits.maxSurge} max surge`,
      ...templateFields(call, spec?.template),
      Conditions: conditionsOf(deployment),
      ...(await replicaSetFields(deployment, call)),
    };
  },
  ReplicaSet: async (set: ReplicaSet, call) => ({
    Selector: selectorText(set.spec?.selector),
    ...(await replicaFields(set, call)),
  }),
  ReplicationController: async (
    set: ReplicaSet & { spec: { selector: Record<string, string> } },
    call,
  ) => ({
    Selector: joined(pairsOf(set.spec.selector)),
    ...(await replicaFields(set, call)),
  }),
  StatefulSet: async (set: StatefulSet, call) => ({
    Selector: selectorText(set.spec?.selector),
    Replicas: `${set.spec?.replicas} desired | ${set.status?.replicas ?? 0} total`,
    "Update Strategy": set.spec?.updateStrategy?.type,
    Partition: set.spec?.updateStrategy?.rollingUpdate?.partition,
    "Pods Status": await podsStatus(set, call),
    ...templateFields(call, set.spec?.template),
    "Volume Claims": table(
      ["Name", "StorageClass", "Capacity", "Access Modes"],
      (set.spec?.volumeClaimTemplates ?? []).map(({ metadata, spec }) => [
        metadata?.name,
        storageClassOf({ metadata, spec }),
        spec?.resources?.requests?.storage,
        spec?.accessModes,
      ]),
    ),
  }),
  DaemonSet: async (set: DaemonSet, call) => ({
    Selector: selectorText(set.spec?.selector),
    "Desired Number of Nodes Scheduled": set.status?.desiredNumberScheduled ?? 0,
    "Current Number of Nodes Scheduled": set.status?.currentNumberScheduled ?? 0,
    "Number of Nodes Scheduled with Up-to-date Pods": set.status?.updatedNumberScheduled ?? 0,
    "Number of Nodes Scheduled with Available Pods": set.status?.numberAvailable ?? 0,
    ...stateFields(call, { "Number of Nodes Misscheduled": set.status?.numberMisscheduled ?? 0 }),
    "Pods Status": await podsStatus(set, call),
    ...templateFields(call, set.spec?.template),
  }),
  Job(job: Job, call) {
    const {
      active = 0,
      ready = 0,
      succeeded = 0,
      failed = 0,
      startTime,
      completionTime,
    } = job.status ?? {};
    return {
      Selector: selectorText(job.spec?.selector),
      ...jobFields(job.spec, call),
      Suspend: job.spec?.suspend,
      "Start Time": startTime,
      "Completed At": completionTime,
      "Pods Statuses": `${active} Active (${ready} Ready) / ${succeeded} Succeeded / ${failed} Failed`,
      "Completed Indexes": unlessBrief(call, job.status?.completedIndexes),
      ...templateFields(call, job.spec?.template),
      Conditions: conditionsOf(job),
    };
  },
  CronJob: ({ spec, status }: CronJob, call) => ({
    Schedule: spec.schedule,
    "Time Zone": spec.timeZone,
    "Concurrency Policy": spec.concurrencyPolicy,
    Suspend: spec.suspend,
    "Successful Job History Limit": spec.successfulJobsHistoryLimit ?? "<unset>",
    "Failed Job History Limit": spec.failedJobsHistoryLimit ?? "<unset>",
    "Starting Deadline Seconds":
      spec.startingDeadlineSeconds === undefined ? "<unset>" : `${spec.startingDeadlineSeconds}s`,
    ...jobFields(spec.jobTemplate.spec, call),
    ...templateFields(call, spec.jobTemplate.spec?.template),
    "Last Schedule Time": status?.lastScheduleTime ?? none,
    "Last Successful Time": status?.lastSuccessfulTime,
    "Active Jobs": joined(status?.active?.map(({ name }) => name)),
  }),
  PodDisruptionBudget(budget: PodDisruptionBudget, call) {
    if (call.oldBehaviors.describeOmitsState) return describeAsYaml(budget);

    const { spec, status } = budget;
    return {
      "Min available": spec?.minAvailable,
      "Max unavailable": spec?.maxUnavailable,
      Selector: selectorText(spec?.selector),
      Status: {
        "Allowed disruptions": status?.disruptionsAllowed ?? 0,
        Current: status?.currentHealthy ?? 0,
        Desired: status?.desiredHealthy ?? 0,
        Total: status?.expectedPods ?? 0,
      },
    };
  },
  HorizontalPodAutoscaler: describeAutoscaler,
};
