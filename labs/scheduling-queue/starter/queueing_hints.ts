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
 * Collects the events that each plugin has registered for, with their queueing hints. Called once.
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

/** Stage 3. Decides whether the event could help a rejected pod. */
export function isPodWorthRequeuing(
  info: QueuedPodInfo,
  { event, oldObj, newObj }: InFlightEvent,
  hints: readonly QueueingHintFunction[],
): QueueingStrategy {
  throw new Error("not written yet: isPodWorthRequeuing");
}

/** Asks a plugin's hint whether an event could help the pod. A hint that is missing or throws counts as yes. */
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
