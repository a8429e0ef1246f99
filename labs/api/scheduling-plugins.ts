// kube-scheduler's extension points (k8s.io/kube-scheduler/framework/interface.go) and the framework that runs them. What upstream computes
// in memory is synchronous; what it waits for is a Promise. An optional method is an interface that a Go plugin may leave out.
import type { Node } from "./kubernetes/node";
import type { Pod, PodCondition } from "./kubernetes/pod";
import type {
  ClusterEventWithHint,
  CycleState,
  Diagnosis,
  Listers,
  NodeInfo,
  NodePluginScores,
  NodeScore,
  PluginStatus,
  PodInfo,
  QueuedPodInfo,
  SharedLister,
} from "./scheduling";

/** The base of all plugins. One class may implement several extension points. */
export interface SchedulerPlugin {
  readonly name: string;
}

/** Called before a pod enters the active queue. Anything but success keeps it out: it is gated. */
export interface PreEnqueuePlugin extends SchedulerPlugin {
  preEnqueue(pod: Pod): PluginStatus | undefined;
}

/** The order of the active queue. There is exactly one such plugin. */
export interface QueueSortPlugin extends SchedulerPlugin {
  /** Whether `a` should be scheduled before `b`. */
  less(a: QueuedPodInfo, b: QueuedPodInfo): boolean;
}

/**
 * Lists the events that may help a pod that the plugin rejected. Called once, when the scheduler
 * starts.
 */
export interface EnqueueExtensions extends SchedulerPlugin {
  eventsToRegister(): readonly ClusterEventWithHint[];
}

/** The nodes to consider. If `nodeNames` is undefined, all nodes are considered. */
export interface PreFilterResult {
  readonly nodeNames?: ReadonlySet<string>;
}

/**
 * The return value of PreFilter. Returning nothing means success, with all nodes. With `Skip`, the
 * result is ignored.
 */
export interface PreFilterReturn {
  readonly result?: PreFilterResult;
  readonly status?: PluginStatus;
}

/**
 * Updates a plugin's PreFilter state when the scheduler simulates adding a pod to a node or
 * removing one.
 */
export interface PreFilterExtensions {
  addPod(
    state: CycleState,
    podToSchedule: Pod,
    podInfoToAdd: PodInfo,
    nodeInfo: NodeInfo,
  ): PluginStatus | undefined;
  removePod(
    state: CycleState,
    podToSchedule: Pod,
    podInfoToRemove: PodInfo,
    nodeInfo: NodeInfo,
  ): PluginStatus | undefined;
}

/**
 * Called once per cycle, before any node is checked. It precomputes shared data, and may reject the
 * pod or narrow down the nodes.
 */
export interface PreFilterPlugin extends SchedulerPlugin {
  preFilter(state: CycleState, pod: Pod, nodes: readonly NodeInfo[]): PreFilterReturn | undefined;
  preFilterExtensions?(): PreFilterExtensions;
}

/**
 * Checks whether the pod can run on a node (formerly called a predicate). Use the `nodeInfo`
 * argument rather than the snapshot, because preemption passes a copy with some pods removed.
 */
export interface FilterPlugin extends SchedulerPlugin {
  filter(state: CycleState, pod: Pod, nodeInfo: NodeInfo): PluginStatus | undefined;
}

/** Where room was made for a pod. `mode` "noop" leaves a nomination as it is. */
export interface NominatingInfo {
  readonly nominatedNodeName: string;
  readonly nominatingMode: "noop" | "override";
}

/** The return value of PostFilter. */
export interface PostFilterReturn {
  readonly nominatingInfo?: NominatingInfo;
  /** `Success`: the pod can be made schedulable. `Unschedulable`: it cannot. */
  readonly status: PluginStatus;
}

/** Called when no node passed. Preemption is one. */
export interface PostFilterPlugin extends SchedulerPlugin {
  postFilter(state: CycleState, pod: Pod, diagnosis: Diagnosis): Promise<PostFilterReturn>;
}

/**
 * Called once per cycle with the feasible nodes, to precompute data for `score`. Returning `Skip`
 * skips the plugin's Score.
 */
export interface PreScorePlugin extends SchedulerPlugin {
  preScore(state: CycleState, pod: Pod, nodes: readonly NodeInfo[]): PluginStatus | undefined;
}

/** Rates how well a node suits the pod (formerly called a priority). */
export interface ScorePlugin extends SchedulerPlugin {
  /**
   * Returns an integer from 0 to 100, unless `normalizeScore` scales it to that range. Throws where
   * Go returns an Error status.
   */
  score(state: CycleState, pod: Pod, nodeInfo: NodeInfo): number;
  /** Scales the plugin's scores for all nodes to 0–100, in place. Upstream: ScoreExtensions. */
  normalizeScore?(
    state: CycleState,
    pod: Pod,
    scores: readonly NodeScore[],
  ): PluginStatus | undefined;
}

/** Called when the pod is assumed to be on the node. If a later step fails, `unreserve` of all Reserve plugins is called, in reverse order; it must be idempotent. */
export interface ReservePlugin extends SchedulerPlugin {
  reserve(state: CycleState, pod: Pod, nodeName: string): PluginStatus | undefined;
  unreserve(state: CycleState, pod: Pod, nodeName: string): void;
}

/**
 * The return value of Permit. Returning nothing means success. With `Wait`, the pod waits up to
 * `timeout` ms for the plugin to allow or reject it.
 */
export interface PermitReturn {
  readonly status?: PluginStatus;
  /** At most 15 minutes. */
  readonly timeout?: number;
}

/** Approves, rejects or delays the binding. */
export interface PermitPlugin extends SchedulerPlugin {
  permit(state: CycleState, pod: Pod, nodeName: string): PermitReturn | undefined;
}

/**
 * Called in the binding cycle before binding, for example to provision a volume and wait for it.
 */
export interface PreBindPlugin extends SchedulerPlugin {
  /**
   * Whether the plugin has work to do for this pod. `Skip` skips `preBind`. It must be fast and
   * have no side effects.
   */
  preBindPreFlight?(
    state: CycleState,
    pod: Pod,
    nodeName: string,
  ): { readonly allowParallel?: boolean; readonly status?: PluginStatus } | undefined;
  preBind(state: CycleState, pod: Pod, nodeName: string): Promise<PluginStatus | undefined>;
}

/** Sends the binding to the API server. `Skip` passes the pod to the next Bind plugin. */
export interface BindPlugin extends SchedulerPlugin {
  bind(state: CycleState, pod: Pod, nodeName: string): Promise<PluginStatus | undefined>;
}

/** Called after the pod is bound. It is informational only. */
export interface PostBindPlugin extends SchedulerPlugin {
  postBind(state: CycleState, pod: Pod, nodeName: string): void;
}

/** A plugin in a profile, with any combination of extension points. */
export type FrameworkPlugin = SchedulerPlugin &
  Partial<
    PreEnqueuePlugin &
      QueueSortPlugin &
      EnqueueExtensions &
      PreFilterPlugin &
      FilterPlugin &
      PostFilterPlugin &
      PreScorePlugin &
      ScorePlugin &
      ReservePlugin &
      PermitPlugin &
      PreBindPlugin &
      BindPlugin &
      PostBindPlugin
  >;

/** A plugin, and the weight of its score; 1 unless given. */
export interface WeightedPlugin {
  readonly plugin: FrameworkPlugin;
  readonly weight?: number;
}

/** A pod that waits in Permit. */
export interface WaitingPod {
  readonly pod: Pod;
  /** The Permit plugins that have not allowed it yet. */
  readonly pendingPlugins: readonly string[];
  /** Approves the pod for this plugin. The pod continues once no plugin is pending. */
  allow(pluginName: string): void;
  /** Ends the wait, and marks the pod as unschedulable. */
  reject(pluginName: string, message: string): void;
}

/** A waiting pod that a plugin has looked up. */
export interface PreemptibleWaitingPod extends WaitingPod {
  /**
   * Ends the wait with an Error. The pod does not count as unschedulable: it backs off and is
   * retried.
   */
  preempt(pluginName: string, message: string): void;
}

/**
 * Tracks the pods for which preemption has made room. Filters count them as being on the node,
 * unless the pod being scheduled has a higher priority.
 */
export interface PodNominator {
  addNominatedPod(podInfo: PodInfo, nominatingInfo?: NominatingInfo): void;
  deleteNominatedPodIfExists(pod: Pod): void;
  updateNominatedPod(oldPod: Pod, newPodInfo: PodInfo): void;
  nominatedPodsForNode(nodeName: string): readonly PodInfo[];
}

/** The scheduler's writes to the API server. Errors are StatusErrors. */
export interface SchedulerClient {
  /** POST …/pods/NAME/binding. */
  bind(pod: Pod, nodeName: string): Promise<void>;
  /** Deletes a victim of preemption. If `preemptor` is given, the victim's `Preempted` event has its UID. */
  deletePod(pod: Pod, preemptor?: Pod): Promise<void>;
  /** Sets a condition and, if given, `status.nominatedNodeName`. */
  patchPodStatus(
    pod: Pod,
    patch: { readonly condition?: PodCondition; readonly nominatedNodeName?: string },
  ): Promise<void>;
}

/** Gives a plugin access to the scheduler that runs it. */
export interface FrameworkHandle extends PodNominator {
  snapshotSharedLister(): SharedLister;
  readonly listers: Listers;
  readonly client: SchedulerClient;
  /** Filters with the nominated pods of the node and, if there are any, once more without. */
  runFilterPluginsWithNominatedPods(
    state: CycleState,
    pod: Pod,
    nodeInfo: NodeInfo,
  ): PluginStatus | undefined;
  runPreFilterExtensionAddPod(
    state: CycleState,
    podToSchedule: Pod,
    podInfoToAdd: PodInfo,
    nodeInfo: NodeInfo,
  ): PluginStatus | undefined;
  runPreFilterExtensionRemovePod(
    state: CycleState,
    podToSchedule: Pod,
    podInfoToRemove: PodInfo,
    nodeInfo: NodeInfo,
  ): PluginStatus | undefined;
  iterateOverWaitingPods(callback: (waiting: WaitingPod) => void): void;
  getWaitingPod(uid: string): PreemptibleWaitingPod | undefined;
  /** False if no such pod waits. */
  rejectWaitingPod(uid: string): boolean;
  /** Moves the pods to the active queue, if they wait elsewhere. */
  activate(pods: readonly Pod[]): void;
}

/** The combined result of all PreFilter plugins. */
export interface PreFilterOutcome {
  readonly result?: PreFilterResult;
  readonly status?: PluginStatus;
  /** The plugins that narrowed the nodes down. */
  readonly plugins: ReadonlySet<string>;
}

/** Runs the plugins of a profile, extension point by extension point (framework/runtime/framework.go). */
export interface Framework extends FrameworkHandle {
  readonly profileName: string;
  preEnqueuePlugins(): readonly PreEnqueuePlugin[];
  enqueueExtensions(): readonly EnqueueExtensions[];
  queueSortFunc(): QueueSortPlugin["less"];
  hasScorePlugins(): boolean;
  /**
   * Records in the state which plugins returned `Skip`. Stops at the first rejection, and
   * intersects the results.
   */
  runPreFilterPlugins(state: CycleState, pod: Pod): PreFilterOutcome;
  /** Stops at the first plugin that refuses. */
  runFilterPlugins(state: CycleState, pod: Pod, nodeInfo: NodeInfo): PluginStatus | undefined;
  runPostFilterPlugins(
    state: CycleState,
    pod: Pod,
    diagnosis: Diagnosis,
  ): Promise<PostFilterReturn>;
  runPreScorePlugins(
    state: CycleState,
    pod: Pod,
    nodes: readonly NodeInfo[],
  ): PluginStatus | undefined;
  /**
   * Scores the nodes, normalizes the scores and applies the weights. Results are in the order of
   * `nodes`. Throws where Go returns an error status.
   */
  runScorePlugins(
    state: CycleState,
    pod: Pod,
    nodes: readonly NodeInfo[],
  ): readonly NodePluginScores[];
  runReservePluginsReserve(state: CycleState, pod: Pod, nodeName: string): PluginStatus | undefined;
  runReservePluginsUnreserve(state: CycleState, pod: Pod, nodeName: string): void;
  /** `Wait` means that the pod must be allowed first; see {@link waitOnPermit}. */
  runPermitPlugins(state: CycleState, pod: Pod, nodeName: string): PluginStatus | undefined;
  /**
   * Resolves when the pod is allowed (success), is rejected or times out (Unschedulable), or is
   * preempted (Error). Resolves immediately if it is not waiting.
   */
  waitOnPermit(pod: Pod): Promise<PluginStatus | undefined>;
  runPreBindPlugins(
    state: CycleState,
    pod: Pod,
    nodeName: string,
  ): Promise<PluginStatus | undefined>;
  runBindPlugins(state: CycleState, pod: Pod, nodeName: string): Promise<PluginStatus | undefined>;
  runPostBindPlugins(state: CycleState, pod: Pod, nodeName: string): void;
}

/** The part of the framework that is needed to find a node for one pod. */
export type PluginsRunner = Pick<
  Framework,
  | "runPreFilterPlugins"
  | "runFilterPluginsWithNominatedPods"
  | "runPreScorePlugins"
  | "runScorePlugins"
  | "hasScorePlugins"
>;

/** The node chosen for a pod. */
export interface ScheduleResult {
  readonly suggestedHost: string;
  /** How many nodes were looked at. */
  readonly evaluatedNodes: number;
  /** How many of them passed. */
  readonly feasibleNodes: number;
}

/**
 * The scheduler's view of the cluster (pkg/scheduler/backend/cache): the informers' data, plus
 * assumed pods whose binding the API server has not confirmed yet.
 */
export interface SchedulerCache {
  /** Puts a pod on `spec.nodeName` in the cache before it is bound. Throws if the pod is there already. */
  assumePod(pod: Pod): void;
  /** The binding has been sent: an assumed pod may expire from now on. */
  finishBinding(pod: Pod): void;
  /** Removes an assumed pod whose binding failed. */
  forgetPod(pod: Pod): void;
  isAssumedPod(pod: Pod): boolean;
  /** An informer has seen a pod on a node; confirms an assumed one. */
  addPod(pod: Pod): void;
  updatePod(oldPod: Pod, newPod: Pod): void;
  removePod(pod: Pod): void;
  addNode(node: Node): NodeInfo;
  updateNode(oldNode: Node, newNode: Node): NodeInfo;
  removeNode(node: Node): void;
  /**
   * Returns the current nodes for one cycle. The cost depends only on what changed since the last
   * call.
   */
  updateSnapshot(): SharedLister;
}
