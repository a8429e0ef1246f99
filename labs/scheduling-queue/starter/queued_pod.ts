import { metaNamespaceKeyFunc, type Pod, type PodInfo, type QueuedPodInfo } from "@reconcile/api";

/** `namespace/name`, the key of a pod in the queues. */
export function podKey(pod: Pod): string {
  return metaNamespaceKeyFunc(pod);
}

/**
 * The key of a pod in flight. A pod that is deleted and recreated with the same name has a
 * different uid.
 */
export function podUID(pod: Pod): string {
  return pod.metadata?.uid ?? podKey(pod);
}

/** Creates the queue entry for a pod that hasn't been tried yet. */
export function newQueuedPodInfo(podInfo: PodInfo, timestamp: number): QueuedPodInfo {
  return {
    podInfo,
    timestamp,
    attempts: 0,
    backoffExpiration: undefined,
    unschedulableCount: 0,
    consecutiveErrorsCount: 0,
    initialAttemptTimestamp: undefined,
    unschedulablePlugins: new Set(),
    pendingPlugins: new Set(),
    gatingPlugin: undefined,
    gatingPluginEvents: [],
  };
}

/** The plugins that returned Unschedulable or Pending in the pod's last attempt. */
export function rejectorPlugins({
  unschedulablePlugins,
  pendingPlugins,
}: QueuedPodInfo): ReadonlySet<string> {
  return new Set([...unschedulablePlugins, ...pendingPlugins]);
}
