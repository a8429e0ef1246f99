import {
  isWildCardEvent,
  matchClusterEvents,
  type EnqueueExtensions,
  type Pod,
  type QueuedPodInfo,
  type QueueingHintFunction,
  type QueueingStrategy,
} from "@reconcile/api";
import type { InFlightEvent } from "./active_queue";
import { podUID, rejectorPlugins } from "./queued_pod";

/**
 * Collects the events that each plugin registers for, with their queueing hints. It is called once
 * (buildQueueingHintMap in pkg/scheduler/scheduler.go).
 */
export function queueingHintsOf(plugins: readonly EnqueueExtensions[]): QueueingHintFunction[] {
  return plugins.flatMap((plugin) =>
    plugin.eventsToRegister().map(({ event, queueingHintFn }) => ({
      pluginName: plugin.name,
      event,
      ...(queueingHintFn === undefined ? {} : { queueingHintFn }),
    })),
  );
}

/**
 * Decides whether and how an event requeues a rejected pod. Only the plugins that rejected the pod
 * are asked (isPodWorthRequeuing in backend/queue/scheduling_queue.go).
 */
export function isPodWorthRequeuing(
  info: QueuedPodInfo,
  { event, oldObj, newObj }: InFlightEvent,
  hints: readonly QueueingHintFunction[],
): QueueingStrategy {
  const rejectors = rejectorPlugins(info);
  const { pod } = info.podInfo;
  // If no plugin rejected the pod, its attempt ended with an error, so it is retried without
  // waiting for a particular event.
  if (rejectors.size === 0) return "QueueAfterBackoff";
  if (isWildCardEvent(event))
    return newObj === undefined || podUID(newObj as Pod) === podUID(pod)
      ? "QueueAfterBackoff"
      : "QueueSkip";
  let strategy: QueueingStrategy = "QueueSkip";
  for (const hint of hints) {
    if (
      !rejectors.has(hint.pluginName) ||
      !matchClusterEvents(hint.event, event) ||
      !helps(hint, pod, oldObj, newObj)
    )
      continue;
    if (info.pendingPlugins.has(hint.pluginName)) return "QueueImmediately";
    strategy = "QueueAfterBackoff";
  }
  return strategy;
}

function helps(
  { queueingHintFn }: QueueingHintFunction,
  pod: Pod,
  oldObj: object | undefined,
  newObj: object | undefined,
): boolean {
  if (queueingHintFn === undefined) return true;
  try {
    return queueingHintFn(pod, oldObj, newObj) === "Queue";
  } catch {
    // If the hint throws, requeue the pod. A needless retry costs less than a pod that is stuck.
    return true;
  }
}
