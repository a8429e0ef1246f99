import {
  assignedPodDelete,
  type Pod,
  type PodInfo,
  type QueuedPodInfo,
  type SchedulerCache,
  type SchedulingQueue,
} from "@reconcile/api";
import { podUID } from "./queued_pod";

/** The parts of the scheduler that failure handling needs. */
export interface FailureContext {
  readonly queue: SchedulingQueue;
  readonly cache: SchedulerCache;
  readonly newPodInfo: (pod: Pod) => PodInfo;
  /** Returns the informer's latest version of the pod, or undefined if it was deleted. */
  getPod(pod: Pod): Pod | undefined;
}

/** The plugins that rejected a pod. Absent if the attempt ended with an error. */
export interface Refusal {
  readonly unschedulablePlugins: ReadonlySet<string>;
  readonly pendingPlugins: ReadonlySet<string>;
}

/**
 * Requeues a pod after a failed attempt, unless it has been deleted, replaced or bound
 * (handleSchedulingFailure in pkg/scheduler/schedule_one.go).
 */
export function handleSchedulingFailure(
  { queue, newPodInfo, getPod }: FailureContext,
  info: QueuedPodInfo,
  refusal: Refusal | undefined,
): void {
  const latest = getPod(info.podInfo.pod);
  const isAnother = latest !== undefined && podUID(latest) !== podUID(info.podInfo.pod);
  if (latest === undefined || isAnother || latest.spec?.nodeName) {
    queue.done(podUID(info.podInfo.pod));
    return;
  }
  for (const plugin of refusal?.unschedulablePlugins ?? []) info.unschedulablePlugins.add(plugin);
  for (const plugin of refusal?.pendingPlugins ?? []) info.pendingPlugins.add(plugin);
  // The pod may have changed since it was popped.
  info.podInfo = newPodInfo(latest);
  queue.addUnschedulableIfNotPresent(info);
}

/**
 * Removes the assumed pod from the cache after its binding cycle has failed, and requeues it
 * (handleBindingCycleError in pkg/scheduler/schedule_one.go).
 */
export function handleBindingCycleFailure(
  context: FailureContext,
  info: QueuedPodInfo,
  assumed: Pod,
  refusal: Refusal | undefined,
): void {
  const { queue } = context;
  if (!forget(context, assumed)) {
    handleSchedulingFailure(context, info, refusal);
    return;
  }
  const uid = podUID(assumed);
  // To other pods, this looks like a deleted pod. The freed resources can't help the pod itself, so
  // requeue it first and exclude it from the event.
  if (refusal !== undefined) handleSchedulingFailure(context, info, refusal);
  queue.moveAllToActiveOrBackoffQueue(
    assignedPodDelete,
    assumed,
    undefined,
    refusal === undefined ? undefined : (pod) => podUID(pod) !== uid,
  );
  if (refusal === undefined) handleSchedulingFailure(context, info, undefined);
}

/**
 * Returns false if the informer has confirmed the pod in the meantime. In that case the binding
 * succeeded and only the response was lost, so no resources are freed.
 */
function forget({ cache }: FailureContext, assumed: Pod): boolean {
  try {
    cache.forgetPod(assumed);
    return true;
  } catch {
    return false;
  }
}
