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

/** The intervals of the two flushes, and the longest time that a rejected pod waits for an event, in ms. */
export const flushBackoffInterval = 1000;
export const flushUnschedulableInterval = 30_000;
export const defaultMaxInUnschedulablePods = 5 * 60_000;

/**
 * Adds pods to the queue, pops them, and requeues them after a failure. ThreeQueues performs the
 * actual moves.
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
   * Stage 2. Requeues a pod that failed with an error, which leaves both of its plugin sets empty.
   * From stage 3 on, also requeues a pod that was rejected.
   */
  addUnschedulableIfNotPresent(info: QueuedPodInfo): void {
    throw new Error("not written yet: Requeueing.addUnschedulableIfNotPresent");
  }

  /** Handles a cluster event by moving the pods that it could help. */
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
  }

  /** Moves a pod out of unschedulablePods if the event may help it. */
  protected moveIfWorth(info: QueuedPodInfo, happened: InFlightEvent): void {
    const strategy = isPodWorthRequeuing(info, happened, this.hints);
    if (strategy === "QueueSkip") return;
    this.unschedulable.delete(podKey(info.podInfo.pod));
    this.requeue(info, strategy);
  }

  /** Starts the two periodic flushes. */
  run(): void {
    this.#repeat(flushBackoffInterval, () => this.flushBackoffQCompleted());
    this.#repeat(flushUnschedulableInterval, () => this.flushUnschedulablePodsLeftover());
  }

  close(): void {
    this.#closed = true;
    this.activeQ.close();
  }

  /** Moves the pods whose backoff is over to the active queue. */
  flushBackoffQCompleted(): void {
    for (const info of this.backoffQ.popAllBackoffCompleted()) this.moveToActiveQ(info, true);
  }

  /** Moves the pods that have been in unschedulablePods for too long. */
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

  #repeat(interval: number, action: () => void): void {
    this.config.clock.setTimer(interval, () => {
      if (this.#closed) return;
      action();
      this.#repeat(interval, action);
    });
  }
}
