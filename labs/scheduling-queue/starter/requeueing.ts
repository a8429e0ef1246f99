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
   * Stage 2. Requeues a pod that failed with an error, which leaves both of its plugin sets empty.
   * From stage 3 on, also requeues a pod that was rejected.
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
   * Stage 2: run flushBackoffQCompleted every second. Stage 4: run flushUnschedulablePodsLeftover
   * every 30 seconds.
   */
  run(): void {
    throw new Error("not written yet: Requeueing.run");
  }

  close(): void {
    this.#closed = true;
    this.activeQ.close();
  }

  /** Stage 2. Moves the pods whose backoff is over to the active queue. */
  flushBackoffQCompleted(): void {}

  /** Stage 4. Moves the pods that have been in unschedulablePods for too long. */
  flushUnschedulablePodsLeftover(): void {}
}
