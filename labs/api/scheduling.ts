// What kube-scheduler's plugins work with (k8s.io/kube-scheduler/framework: interface.go, types.go, cycle_state.go, listers.go):
// statuses, the scheduler's picture of a node and of a pod, the state of one scheduling cycle, cluster events. The extension points
// are in scheduling-plugins.ts. Where Go has a getter (`GetRequested()`), here is a read-only property (`requested`).
import type { Namespace } from "./kubernetes/core";
import type { LabelSelector } from "./kubernetes/meta";
import type { Node } from "./kubernetes/node";
import type { Pod } from "./kubernetes/pod";
import type { PodDisruptionBudget } from "./kubernetes/policy";
import type {
  CSINode,
  PersistentVolume,
  PersistentVolumeClaim,
  StorageClass,
} from "./kubernetes/storage";

/**
 * A plugin's status code.
 * - `Success`: no objection. A plugin may also return `undefined`.
 * - `Error`: an unexpected failure, including an exception thrown by a plugin. The pod is retried
 * soon.
 * - `Unschedulable`: the pod does not fit, but preemption might help.
 * - `UnschedulableAndUnresolvable`: the pod does not fit, and preemption would not help.
 * - `Wait`: only from Permit. The pod waits before it is bound.
 * - `Skip`: only from PreFilter, PreScore, PreBindPreFlight and Bind. The plugin has nothing to do
 * for this pod. From PreFilter or PreScore, it also skips the plugin's Filter or Score.
 * - `Pending`: scheduling succeeded, but an external component must finish first. The pod is
 * retried without backoff.
 */
export type Code =
  | "Success"
  | "Error"
  | "Unschedulable"
  | "UnschedulableAndUnresolvable"
  | "Wait"
  | "Skip"
  | "Pending";

/**
 * A plugin's result (`framework.Status`). It is called PluginStatus here, because `Status` is the
 * API server's error response.
 */
export interface PluginStatus {
  readonly code: Code;
  /**
   * Human-readable reasons. Each is counted separately in "0/5 nodes are available: 3 Insufficient
   * cpu, …".
   */
  readonly reasons: readonly string[];
  /** The plugin that rejected the pod. Set by the framework, not by the plugin. */
  readonly plugin?: string;
}

/** Amounts of resources, in base units. */
export interface Resource {
  /** Thousandths of a CPU. */
  readonly milliCPU: number;
  /** Bytes. */
  readonly memory: number;
  /** Bytes. */
  readonly ephemeralStorage: number;
  /** How many pods a node may run. Set only in a node's allocatable resources. */
  readonly allowedPodNumber: number;
  /** Extended resources and huge pages, by name; whole numbers. */
  readonly scalarResources: ReadonlyMap<string, number>;
}

/** A preprocessed `PodAffinityTerm`, with parsed selectors and a set of namespaces. */
export interface AffinityTerm {
  readonly topologyKey: string;
  /** Names of namespaces; the pod's own if the term names none and selects none. */
  readonly namespaces: ReadonlySet<string>;
  /** The namespaces' selector, if the term has one. The empty selector means all namespaces. */
  readonly namespaceSelector: LabelSelector | undefined;
  /** Whether the term selects this pod. `namespaceLabels` are the labels of the pod's namespace. */
  matches(pod: Pod, namespaceLabels?: Readonly<Record<string, string>>): boolean;
  /** Whether the selector matches the pod, regardless of its namespace. */
  matchesLabels(pod: Pod): boolean;
}

/** An affinity term that counts towards the score. */
export interface WeightedAffinityTerm extends AffinityTerm {
  readonly weight: number;
}

/** A pod, with precomputed data for the scheduler. */
export interface PodInfo {
  readonly pod: Pod;
  readonly requiredAffinityTerms: readonly AffinityTerm[];
  readonly requiredAntiAffinityTerms: readonly AffinityTerm[];
  readonly preferredAffinityTerms: readonly WeightedAffinityTerm[];
  readonly preferredAntiAffinityTerms: readonly WeightedAffinityTerm[];
  /** The error for terms that cannot be parsed. Those terms are omitted from the lists above. */
  readonly parseError?: string | undefined;
  /** What the pod requests as a whole: init containers, sidecars and overhead included. */
  readonly requests: Resource;
  /** The same with 100m CPU and 200 MiB memory for each container that requests none. For scores only. */
  readonly nonZeroRequests: { readonly milliCPU: number; readonly memory: number };
}

/** Which ports of a node are taken: by IP, protocol and number. An empty IP is `0.0.0.0`, an empty protocol `TCP`. */
export interface HostPortInfo {
  readonly size: number;
  /** Is the port taken on this IP, or on `0.0.0.0`? For `0.0.0.0`: on any IP? Never for a port that is not above 0. */
  checkConflict(ip: string | undefined, protocol: string | undefined, port: number): boolean;
  add(ip: string | undefined, protocol: string | undefined, port: number): void;
  remove(ip: string | undefined, protocol: string | undefined, port: number): void;
}

/** An image that a node has. */
export interface ImageStateSummary {
  /** Bytes. */
  readonly size: number;
  /** How many nodes of the cluster have it. */
  readonly numNodes: number;
}

/**
 * The scheduler's view of a node: the Node object, and totals for the pods that are on it or
 * assumed to be.
 */
export interface NodeInfo {
  readonly node: Node;
  /** `metadata.name` of the node. */
  readonly name: string;
  /** `metadata.labels` of the node, never absent. */
  readonly labels: Readonly<Record<string, string>>;
  readonly pods: readonly PodInfo[];
  /** Those of `pods` that have any affinity or anti-affinity term. */
  readonly podsWithAffinity: readonly PodInfo[];
  /** Those of `pods` that have a required anti-affinity term. */
  readonly podsWithRequiredAntiAffinity: readonly PodInfo[];
  readonly usedPorts: HostPortInfo;
  /** What all its pods request, summed. */
  readonly requested: Resource;
  /** What its pods request, with defaults for containers that request nothing (see `PodInfo.nonZeroRequests`). For scores only. */
  readonly nonZeroRequested: { readonly milliCPU: number; readonly memory: number };
  /** `status.allocatable` of the node. */
  readonly allocatable: Resource;
  /** Images on the node, by each of their names. */
  readonly imageStates: ReadonlyMap<string, ImageStateSummary>;
  /** How many of its pods use a claim; by `namespace/name`. */
  readonly pvcRefCounts: ReadonlyMap<string, number>;
  /**
   * Increases with every change, and is unique across all nodes. Equal generations mean equal
   * contents.
   */
  readonly generation: number;

  /** A copy that can be changed without changing this one. */
  snapshot(): NodeInfo;
  /** Adds a pod to the node. The cost does not depend on how many pods the node has. */
  addPodInfo(podInfo: PodInfo): void;
  /** Removes a pod by its uid (or namespace and name). Returns false if it is not there. */
  removePod(pod: Pod): boolean;
  /** Updates the Node object. */
  setNode(node: Node): void;
}

/** A plugin's data in the cycle state. */
export interface StateData {
  /**
   * Returns a copy for simulating changes. Data that `addPod` and `removePod` modify must be copied
   * deeply, and the rest may be shared. If they modify nothing, it may return the object itself.
   */
  clone(): StateData;
}

/** Storage for plugins during one attempt to schedule one pod. Each plugin uses its own keys. */
export interface CycleState {
  /** Plugins whose PreFilter said `Skip`: their Filter and PreFilterExtensions are left out. */
  skipFilterPlugins: ReadonlySet<string>;
  /** Plugins whose PreScore said `Skip`: their Score is left out. */
  skipScorePlugins: ReadonlySet<string>;
  /** Plugins whose PreBindPreFlight said `Skip`. */
  skipPreBindPlugins: ReadonlySet<string>;
  /** The value written under the key, or undefined. The caller specifies its type. */
  read<T extends StateData>(key: string): T | undefined;
  write(key: string, data: StateData): void;
  delete(key: string): void;
  clone(): CycleState;
}

/** The nodes as they were when the cycle began. */
export interface NodeInfoLister {
  /** All nodes, alternating between zones (zone-a, zone-b, zone-c, zone-a …). */
  list(): readonly NodeInfo[];
  havePodsWithAffinityList(): readonly NodeInfo[];
  havePodsWithRequiredAntiAffinityList(): readonly NodeInfo[];
  get(nodeName: string): NodeInfo | undefined;
}

/** `framework.SharedLister`: the snapshot that a cycle works on. It does not change before the cycle ends. */
export interface SharedLister {
  nodeInfos(): NodeInfoLister;
  /** Is the claim `namespace/name` used by a pod that has a node? */
  isPVCUsedByPods(key: string): boolean;
}

/** Objects of one kind, from an informer's cache. Cluster-scoped objects have the namespace `""`. */
export interface ObjectLister<T> {
  get(namespace: string, name: string): T | undefined;
  list(): readonly T[];
}

/** The listers that plugins use besides the snapshot. */
export interface Listers {
  readonly namespaces: ObjectLister<Namespace>;
  readonly persistentVolumes: ObjectLister<PersistentVolume>;
  readonly persistentVolumeClaims: ObjectLister<PersistentVolumeClaim>;
  readonly storageClasses: ObjectLister<StorageClass>;
  readonly csiNodes: ObjectLister<CSINode>;
  readonly podDisruptionBudgets: ObjectLister<PodDisruptionBudget>;
  /**
   * The combined (ANDed) selectors of the Services, ReplicaSets, StatefulSets and
   * ReplicationControllers that select or own the pod, or undefined if there are none.
   * PodTopologySpread's default constraints use it (helper.DefaultSelector).
   */
  defaultSelector(pod: Pod): LabelSelector | undefined;
}

/** Why each node cannot take a pod, and the framework's summary of those reasons. */
export interface Diagnosis {
  /** The nodes that were checked and rejected. Unchecked nodes are missing. */
  readonly nodeToStatus: ReadonlyMap<string, PluginStatus>;
  /** The status of the nodes that are not in `nodeToStatus`; they were left out by a PreFilterResult. */
  readonly absentNodesStatus?: PluginStatus;
  readonly unschedulablePlugins: ReadonlySet<string>;
  readonly pendingPlugins: ReadonlySet<string>;
  /** Why PreFilter refused the pod altogether; empty if it did not. */
  readonly preFilterMsg: string;
  /** The message from PostFilter (preemption). */
  readonly postFilterMsg: string;
}

/** A node's score from one plugin, or the sum. Whole numbers. `score` is replaced when scores are normalized. */
export interface NodeScore {
  readonly name: string;
  score: number;
}

/** All scores of one node that passed the filters. */
export interface NodePluginScores {
  readonly name: string;
  /** What each plugin's `score` gave, before it was normalized. */
  readonly rawScores: readonly PluginScore[];
  /** Normalized to 0–100 and multiplied by the plugin's weight. */
  readonly scores: readonly PluginScore[];
  /** The sum of `scores`. */
  readonly totalScore: number;
}

/** One plugin's part in a node's score. */
export interface PluginScore {
  readonly name: string;
  readonly score: number;
}

/**
 * The types of change to an object, as bit flags that can be combined. `@reconcile/api` has them as
 * constants, such as `ActionType.Add`.
 */
export type ActionTypeBits = number;

/**
 * The resource that changed. `AssignedPod`, `UnscheduledPod` and `TargetPod` (the pod itself) are
 * special cases of `Pod`, and `*` matches everything.
 */
export type EventResource =
  | "Pod"
  | "AssignedPod"
  | "UnscheduledPod"
  | "TargetPod"
  | "Node"
  | "PersistentVolume"
  | "PersistentVolumeClaim"
  | "storage.k8s.io/CSINode"
  | "storage.k8s.io/CSIDriver"
  | "storage.k8s.io/VolumeAttachment"
  | "storage.k8s.io/CSIStorageCapacity"
  | "storage.k8s.io/StorageClass"
  | "resource.k8s.io/ResourceClaim"
  | "resource.k8s.io/ResourceSlice"
  | "resource.k8s.io/DeviceClass"
  | "*";

/** A kind of change in the cluster that may make a pod schedulable. */
export interface ClusterEvent {
  readonly resource: EventResource;
  readonly actionType: ActionTypeBits;
  /** A human-readable label, instead of one built from the resource and action. */
  readonly customLabel?: string;
}

/** May the event make the pod schedulable (`Queue`), or is it of no use to it (`QueueSkip`)? */
export type QueueingHint = "Queue" | "QueueSkip";

/**
 * Called when an event that the plugin registered arrives, for a pod that the plugin rejected.
 * `oldObj` is undefined for an Add, and `newObj` for a Delete. An exception counts as `Queue`,
 * because an extra retry is better than none.
 */
export type QueueingHintFn = (
  pod: Pod,
  oldObj: Pod | Node | object | undefined,
  newObj: Pod | Node | object | undefined,
) => QueueingHint;

/** An event that a plugin waits for. Without a function every such event is a reason to try again. */
export interface ClusterEventWithHint {
  readonly event: ClusterEvent;
  readonly queueingHintFn?: QueueingHintFn;
}

/** A pod in the scheduling queue. Times are milliseconds of virtual time. */
export interface QueuedPodInfo {
  /** Replaced when the pod is updated. */
  podInfo: PodInfo;
  /** When it was last added to the queue. */
  timestamp: number;
  /** How many times it was popped from the queue. */
  attempts: number;
  /** When its backoff ends, or undefined if it has none. */
  backoffExpiration: number | undefined;
  /** How many times in a row it was found unschedulable. The backoff doubles each time. */
  unschedulableCount: number;
  /** How many attempts in a row ended with an error. */
  consecutiveErrorsCount: number;
  /** When it first entered the active queue. */
  initialAttemptTimestamp: number | undefined;
  /** The plugins that refused it in its last cycle. */
  readonly unschedulablePlugins: Set<string>;
  /** The plugins that said `Pending`. */
  readonly pendingPlugins: Set<string>;
  /** The PreEnqueue plugin that keeps it out of the queue. */
  gatingPlugin: string | undefined;
  /** The events that the gating plugin waits for. */
  gatingPluginEvents: readonly ClusterEvent[];
}
