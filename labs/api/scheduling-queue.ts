// The scheduling queue (k8s.io/kubernetes/pkg/scheduler/backend/queue). Durations and times are milliseconds of virtual time.
import type { Clock } from "@/lib/sim/capabilities";
import type { Pod } from "./kubernetes/pod";
import type { ClusterEvent, PodInfo, QueuedPodInfo, QueueingHintFn } from "./scheduling";
import type {
  EnqueueExtensions,
  PodNominator,
  PreEnqueuePlugin,
  QueueSortPlugin,
} from "./scheduling-plugins";

/** An event's effect on a rejected pod: none, retry after the backoff, or retry immediately. */
export type QueueingStrategy = "QueueSkip" | "QueueAfterBackoff" | "QueueImmediately";

/** An event that a plugin registered, and the function to call when it occurs. */
export interface QueueingHintFunction {
  readonly pluginName: string;
  readonly event: ClusterEvent;
  /** Absent: every such event is a reason to try again. */
  readonly queueingHintFn?: QueueingHintFn;
}

/** Decides whether a pod should be considered at all for an event. */
export type PreEnqueueCheck = (pod: Pod) => boolean;

export interface SchedulingQueueConfig {
  readonly clock: Clock;
  /** The order of the active queue. */
  readonly less: QueueSortPlugin["less"];
  /** Converts a pod to the form that the queue stores (framework.NewPodInfo). */
  readonly newPodInfo: (pod: Pod) => PodInfo;
  readonly preEnqueuePlugins?: readonly PreEnqueuePlugin[];
  readonly enqueueExtensions?: readonly EnqueueExtensions[];
  /** Defaults to 1000. */
  readonly podInitialBackoff?: number;
  /** Defaults to 10,000. */
  readonly podMaxBackoff?: number;
  /**
   * How long a pod may stay in unschedulablePods before it is retried without an event. Defaults to
   * 5 minutes.
   */
  readonly podMaxInUnschedulablePods?: number;
  /** May an idle scheduler take pods that are still backing off? True unless given (feature gate SchedulerPopFromBackoffQ, on since 1.33). */
  readonly popFromBackoffQ?: boolean;
}

/** Where pods wait to be scheduled. A pod is in at most one of activeQ, backoffQ and unschedulablePods; from `pop` to `done` it is in flight. */
export interface SchedulingQueue extends PodNominator {
  /** A new pod: into the active queue, unless a PreEnqueue plugin gates it. */
  add(pod: Pod): void;
  /**
   * Waits for a pod in the active queue, and removes the first. Resolves to undefined once the
   * queue is closed and has no pod to return.
   */
  pop(): Promise<QueuedPodInfo | undefined>;
  /** Marks the popped pod with this uid as no longer in flight. */
  done(uid: string): void;
  /**
   * Requeues a popped pod that plugins rejected (`unschedulablePlugins`, `pendingPlugins`) or that
   * had an error (both empty). Calls `done`. Throws if the pod is already in the queue.
   */
  addUnschedulableIfNotPresent(podInfo: QueuedPodInfo): void;
  /** Handles a cluster event, by moving the pods that it may help out of unschedulablePods. */
  moveAllToActiveOrBackoffQueue(
    event: ClusterEvent,
    oldObj: object | undefined,
    newObj: object | undefined,
    preCheck?: PreEnqueueCheck,
  ): void;
  /** The pod's object has changed. */
  update(oldPod: Pod | undefined, newPod: Pod): void;
  /** Removes a pod that was deleted or assigned to a node. */
  delete(pod: Pod): void;
  /**
   * Moves the pods to the active queue from wherever they are waiting. A pod in flight is retried
   * after it returns.
   */
  activate(pods: readonly Pod[]): void;
  /**
   * Starts the periodic flushes: backoffQ every second, and timed-out pods in unschedulablePods
   * every 30 seconds.
   */
  run(): void;
  close(): void;
  /** In no particular order, like the next three. */
  podsInActiveQ(): readonly QueuedPodInfo[];
  podsInBackoffQ(): readonly QueuedPodInfo[];
  unschedulablePods(): readonly QueuedPodInfo[];
  inFlightPods(): readonly string[];
}
