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
   * Stages 2 to 4. Requeues a pod that was rejected or failed with an error. After an error, both
   * of its plugin sets are empty.
   */
  addUnschedulableIfNotPresent(info: QueuedPodInfo): void {
    throw new Error("not written yet: Requeueing.addUnschedulableIfNotPresent");
  }

  /** Stage 3. Handles a cluster event by moving the pods that it could help. */
  moveAllToActiveOrBackoffQueue(
    event: ClusterEvent,
    oldObj: object | undefined,
    newObj: object | undefined,
    preCheck?: PreEnqueueCheck,
  ): void {
    throw new Error("not written yet: Requeueing.moveAllToActiveOrBackoffQueue");
  }

  /** Stage 3. Moves a pod out of unschedulablePods if the event may help it. */
  protected moveIfWorth(info: QueuedPodInfo, happened: InFlightEvent): void {
    throw new Error("not written yet: Requeueing.moveIfWorth");
  }

  /**
   * Starts the timers. Stage 2: flushBackoffQCompleted every second. Stage 4:
   * flushUnschedulablePodsLeftover every 30 seconds.
   */
  run(): void {
    throw new Error("not written yet: Requeueing.run");
  }

  close(): void {
    this.#closed = true;
    this.activeQ.close();
  }

  /** Stage 1. */
  flushBackoffQCompleted(): void {}

  /** Stage 3. */
  flushUnschedulablePodsLeftover(): void {}
}
