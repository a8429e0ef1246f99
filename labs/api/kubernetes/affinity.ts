// core/v1: where a pod may, should and should not run.
import type { LabelSelector } from "./meta";

/** A pod's scheduling constraints on nodes and other pods. */
export interface Affinity {
  nodeAffinity?: NodeAffinity;
  podAffinity?: PodAffinity;
  podAntiAffinity?: PodAntiAffinity;
}

/**
 * The nodes that a pod requires or prefers. Later changes to a node's labels do not affect running
 * pods.
 */
export interface NodeAffinity {
  requiredDuringSchedulingIgnoredDuringExecution?: NodeSelector;
  preferredDuringSchedulingIgnoredDuringExecution?: PreferredSchedulingTerm[];
}

/** Matches a node if **any** term does. */
export interface NodeSelector {
  nodeSelectorTerms: NodeSelectorTerm[];
}

/** Matches a node if **all** of its requirements do; a term without any matches none. */
export interface NodeSelectorTerm {
  matchExpressions?: NodeSelectorRequirement[];
  /** Requirements on the node's fields. Only `metadata.name` is supported. */
  matchFields?: NodeSelectorRequirement[];
}

/** One condition on a label (or field) of a node. */
export interface NodeSelectorRequirement {
  key: string;
  /** `Gt` and `Lt` compare whole numbers with the one value. */
  operator: "In" | "NotIn" | "Exists" | "DoesNotExist" | "Gt" | "Lt";
  values?: string[];
}

/** Adds `weight` to a node's score if the preference matches it. An empty preference matches none. */
export interface PreferredSchedulingTerm {
  /** 1 to 100. */
  weight: number;
  preference: NodeSelectorTerm;
}

/** Rules for placing the pod near certain other pods. */
export interface PodAffinity {
  requiredDuringSchedulingIgnoredDuringExecution?: PodAffinityTerm[];
  preferredDuringSchedulingIgnoredDuringExecution?: WeightedPodAffinityTerm[];
}

/** Rules for placing the pod away from certain other pods. */
export interface PodAntiAffinity {
  requiredDuringSchedulingIgnoredDuringExecution?: PodAffinityTerm[];
  preferredDuringSchedulingIgnoredDuringExecution?: WeightedPodAffinityTerm[];
}

/**
 * Selects a set of pods. A node is "near" one of them if both nodes have the same value for the
 * label `topologyKey`.
 */
export interface PodAffinityTerm {
  labelSelector?: LabelSelector;
  /**
   * Namespace names. If neither this nor `namespaceSelector` is set, the pod's own namespace is
   * used.
   */
  namespaces?: string[];
  /** Namespaces by their labels; the empty selector means all. */
  namespaceSelector?: LabelSelector;
  topologyKey: string;
  /** Labels of the incoming pod whose values are added to `labelSelector` (In). */
  matchLabelKeys?: string[];
  /** The same with NotIn. */
  mismatchLabelKeys?: string[];
}

/** A term that counts towards the score. */
export interface WeightedPodAffinityTerm {
  /** 1 to 100. */
  weight: number;
  podAffinityTerm: PodAffinityTerm;
}

/** Lets the pod run despite matching taints. */
export interface Toleration {
  /** An empty key with `Exists` matches every key. */
  key?: string;
  /** `Equal` if absent. `Lt` and `Gt` compare whole numbers (1.35, alpha). */
  operator?: "Exists" | "Equal" | "Lt" | "Gt";
  value?: string;
  /** If empty, it matches every effect. */
  effect?: TaintEffect | "";
  /** For `NoExecute` only: how long the pod may stay. If absent, it may stay forever. */
  tolerationSeconds?: number;
}

/**
 * A taint's effect on pods that do not tolerate it: block new pods, avoid new pods if possible, or
 * also evict running pods.
 */
export type TaintEffect = "NoSchedule" | "PreferNoSchedule" | "NoExecute";

/** Keeps pods away from a node. */
export interface Taint {
  key: string;
  value?: string;
  effect: TaintEffect;
  /** When a `NoExecute` taint was added. */
  timeAdded?: string;
}

/** How evenly the pods that `labelSelector` selects are to be spread over the values of a node label. */
export interface TopologySpreadConstraint {
  /** The largest difference allowed between any domain and the least used one. */
  maxSkew: number;
  topologyKey: string;
  whenUnsatisfiable: "DoNotSchedule" | "ScheduleAnyway";
  labelSelector?: LabelSelector;
  /**
   * If there are fewer domains than this, the global minimum counts as 0. For `DoNotSchedule` only.
   */
  minDomains?: number;
  /** Whether nodes that the pod's node affinity rules out count; `Honor` (they do not) if absent. */
  nodeAffinityPolicy?: "Honor" | "Ignore";
  /** Whether nodes whose taints the pod does not tolerate count; `Ignore` (they do) if absent. */
  nodeTaintsPolicy?: "Honor" | "Ignore";
  matchLabelKeys?: string[];
}
