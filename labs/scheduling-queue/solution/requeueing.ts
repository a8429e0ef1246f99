import {
  matchClusterEvents,
  wildCardEvent,
  type ClusterEvent,
  type Pod,
  type PreEnqueueCheck,
  type QueuedPodInfo,
  type QueueingStrategy,
} from "@reconcile/api";
import type { InFlightEvent } from "./active_queue";
import { newQueuedPodInfo, podKey, podUID, rejectorPlugins } from "./queued_pod";
import { isPodWorthRequeuing } from "./queueing_hints";
import { ThreeQueues } from "./three_queues";

/**
 * How often backoffQ is flushed, how often unschedulablePods is flushed, and how long a pod must
 * have waited there to be flushed. All are in ms.
 */
export const flushBackoffInterval = 1000;
export const flushUnschedulableInterval = 30_000;
export const defaultMaxInUnschedulablePods = 5 * 60_000;

/**
 * Adds pods, pops them, and requeues them after a failed attempt
 * (backend/queue/scheduling_queue.go).
 */
export class Requeueing extends ThreeQueues {
  #closed = false;

  /** Adds a new pod. */
  add(pod: Pod): void {
    this.moveToActiveQ(newQueuedPodInfo(this.config.newPodInfo(pod), this.config.clock.now()));
  }

  pop(): Promise<QueuedPodInfo | undefined> {
    return this.activeQ.pop();
  }

  done(uid: string): void {
    this.activeQ.done(uid);
  }

  /**
   * Puts a pod back after a failed attempt. If `info` names no rejecting plugin, the attempt ended
   * with an error.
   */
  addUnschedulableIfNotPresent(info: QueuedPodInfo): void {
    const { pod } = info.podInfo;
    try {
      if (this.find(podKey(pod)) !== undefined)
        throw new Error(`Pod ${podKey(pod)} is already present in the scheduling queue`);
      if (rejectorPlugins(info).size === 0) {
        info.consecutiveErrorsCount += 1;
      } else {
        // Stage 3. A rejection has its own count.
        info.unschedulableCount += 1;
        info.consecutiveErrorsCount = 0;
      }
      info.timestamp = this.config.clock.now();
      info.backoffExpiration = undefined;
      this.requeue(info, this.#strategyFor(info));
    } finally {
      this.done(podUID(pod));
    }
  }

  /** Handles a cluster event: requeues the unschedulable pods that it may help. */
  moveAllToActiveOrBackoffQueue(
    event: ClusterEvent,
    oldObj: object | undefined,
    newObj: object | undefined,
    preCheck?: PreEnqueueCheck,
  ): void {
    const happened = { event, oldObj, newObj };
    for (const info of [...this.unschedulable.values()]) {
      if (preCheck !== undefined && !preCheck(info.podInfo.pod)) continue;
      // A gated pod moves only for an event that the gating plugin has registered for.
      if (
        info.gatingPlugin !== undefined &&
        !info.gatingPluginEvents.some((registered) => matchClusterEvents(registered, event))
      )
        continue;
      this.moveIfWorth(info, happened);
    }
    // Stage 4. Pods in flight are checked against the event when they return.
    this.activeQ.addEventIfAnyInFlight(happened);
  }

  /** Moves a pod out of unschedulablePods if the event may help it. */
  protected moveIfWorth(info: QueuedPodInfo, happened: InFlightEvent): void {
    const strategy = isPodWorthRequeuing(info, happened, this.hints);
    if (strategy === "QueueSkip") return;
    this.unschedulable.delete(podKey(info.podInfo.pod));
    this.requeue(info, strategy);
  }

  run(): void {
    this.#repeat(flushBackoffInterval, () => this.flushBackoffQCompleted());
    this.#repeat(flushUnschedulableInterval, () => this.flushUnschedulablePodsLeftover());
  }

  close(): void {
    this.#closed = true;
    this.activeQ.close();
  }

  flushBackoffQCompleted(): void {
    for (const info of this.backoffQ.popAllBackoffCompleted()) this.moveToActiveQ(info, true);
  }

  /**
   * Retries pods that have been unschedulable for too long (5 minutes by default), because an event
   * may have been missed or a hint may be wrong. Gated pods stay.
   */
  flushUnschedulablePodsLeftover(): void {
    const { clock, podMaxInUnschedulablePods = defaultMaxInUnschedulablePods } = this.config;
    for (const info of [...this.unschedulable.values()]) {
      if (
        info.gatingPlugin !== undefined ||
        clock.now() - info.timestamp <= podMaxInUnschedulablePods
      )
        continue;
      this.moveIfWorth(info, { event: wildCardEvent, oldObj: undefined, newObj: undefined });
    }
  }

  /** Stage 4. An event that arrived while the pod was in flight may have helped it. */
  #strategyFor(info: QueuedPodInfo): QueueingStrategy {
    if (rejectorPlugins(info).size === 0) return "QueueAfterBackoff";
    let strategy: QueueingStrategy = "QueueSkip";
    for (const happened of this.activeQ.eventsSincePop(podUID(info.podInfo.pod))) {
      const one = isPodWorthRequeuing(info, happened, this.hints);
      if (one === "QueueImmediately") return one;
      if (one === "QueueAfterBackoff") strategy = one;
    }
    return strategy;
  }

  #repeat(interval: number, action: () => void): void {
    this.config.clock.setTimer(interval, () => {
      if (this.#closed) return;
      action();
      this.#repeat(interval, action);
    });
  }
}
