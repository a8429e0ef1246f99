import {
  assignedPodDelete,
  type Pod,
  type PodInfo,
  type QueuedPodInfo,
  type SchedulerCache,
  type SchedulingQueue,
} from "@reconcile/api";
import { podUID } from "./queued_pod";

/** The parts of the scheduler that your failure handlers can use. */
export interface FailureContext {
  readonly queue: SchedulingQueue;
  readonly cache: SchedulerCache;
  readonly newPodInfo: (pod: Pod) => PodInfo;
  /** The latest version of the pod in the informer; undefined if it was deleted. */
  getPod(pod: Pod): Pod | undefined;
}

/** The plugins that rejected the pod. Absent if the attempt ended with an error. */
export interface Refusal {
  readonly unschedulablePlugins: ReadonlySet<string>;
  readonly pendingPlugins: ReadonlySet<string>;
}

/**
 * Handles a popped pod that wasn't scheduled. Returns it to the queue, unless it has been
 * deleted or bound. Either way, it is no longer in flight.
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
 * Stage 8. Handles a failure for a pod that was already assumed on a node
 * (`assumed.spec.nodeName`). Its resources are freed, which may help other pods.
 */
export function handleBindingCycleFailure(
  context: FailureContext,
  info: QueuedPodInfo,
  assumed: Pod,
  refusal: Refusal | undefined,
): void {
  throw new Error("not written yet: handleBindingCycleFailure");
}
