import type {
  ClusterEvent,
  QueuedPodInfo,
  QueueingHintFunction,
  QueueingStrategy,
  SchedulingQueueConfig,
} from "@reconcile/api";
import { ActiveQueue } from "./active_queue";
import { BackoffQueue } from "./backoff_queue";
import { runPreEnqueuePlugins } from "./pre_enqueue";
import { podKey } from "./queued_pod";
import { queueingHintsOf } from "./queueing_hints";

/** The initial and maximum backoff, in ms. */
export const defaultPodInitialBackoff = 1000;
export const defaultPodMaxBackoff = 10_000;

/**
 * The three queues in which a pod can wait, and the moves between them (moveToActiveQ,
 * moveToBackoffQ and requeuePodWithQueueingStrategy in Kubernetes).
 */
export class ThreeQueues {
  protected readonly config: SchedulingQueueConfig;
  protected readonly hints: readonly QueueingHintFunction[];
  protected readonly backoffQ: BackoffQueue;
  protected readonly activeQ: ActiveQueue;
  /** Rejected pods that are waiting for an event, and gated pods. Keyed by `podKey`. */
  protected readonly unschedulable = new Map<string, QueuedPodInfo>();

  constructor(config: SchedulingQueueConfig) {
    const {
      clock,
      less,
      podInitialBackoff: initial = defaultPodInitialBackoff,
      podMaxBackoff: max = defaultPodMaxBackoff,
      popFromBackoffQ = true,
    } = config;
    this.config = config;
    this.hints = queueingHintsOf(config.enqueueExtensions ?? []);
    this.backoffQ = new BackoffQueue({ clock, less, initial, max });
    this.activeQ = new ActiveQueue(less, popFromBackoffQ ? this.backoffQ : undefined);
  }

  /** Looks the pod up in all three queues. */
  protected find(key: string): QueuedPodInfo | undefined {
    return this.activeQ.get(key) ?? this.backoffQ.get(key) ?? this.unschedulable.get(key);
  }

  /** Removes the pod from whichever queue it is in. */
  protected remove(key: string): void {
    this.activeQ.delete(key);
    this.backoffQ.delete(key);
    this.unschedulable.delete(key);
  }

  /**
   * Moves the pod to activeQ and wakes any waiting `pop`. A gated pod goes to unschedulablePods
   * instead.
   */
  protected moveToActiveQ(info: QueuedPodInfo, movesFromBackoffQ = false): void {
    // A pod in backoffQ has already passed the PreEnqueue plugins.
    if (!movesFromBackoffQ && this.#isGated(info)) return;
    info.initialAttemptTimestamp ??= this.config.clock.now();
    this.remove(podKey(info.podInfo.pod));
    this.activeQ.add(info);
    this.activeQ.broadcast();
  }

  /**
   * Moves the pod to backoffQ and wakes any waiting `pop`, because an idle scheduler may take it
   * early. A gated pod goes to unschedulablePods instead.
   */
  protected moveToBackoffQ(info: QueuedPodInfo): void {
    if (this.#isGated(info)) return;
    this.remove(podKey(info.podInfo.pod));
    this.backoffQ.add(info);
    this.activeQ.broadcast();
  }

  /** Moves the pod to the queue that `strategy` calls for. */
  protected requeue(info: QueuedPodInfo, strategy: QueueingStrategy): void {
    if (strategy === "QueueSkip") this.unschedulable.set(podKey(info.podInfo.pod), info);
    else if (strategy === "QueueAfterBackoff" && this.backoffQ.isPodBackingOff(info))
      this.moveToBackoffQ(info);
    else this.moveToActiveQ(info);
  }

  /** Runs the PreEnqueue plugins. A pod that doesn't pass is put in unschedulablePods. */
  #isGated(info: QueuedPodInfo): boolean {
    runPreEnqueuePlugins(this.config.preEnqueuePlugins ?? [], info, (name) => this.#eventsOf(name));
    if (info.gatingPlugin === undefined) return false;
    this.unschedulable.set(podKey(info.podInfo.pod), info);
    return true;
  }

  #eventsOf(pluginName: string): readonly ClusterEvent[] {
    return this.hints.filter((hint) => hint.pluginName === pluginName).map(({ event }) => event);
  }
}
