// Small groups: coordination/v1 Lease, policy/v1 PodDisruptionBudget and Eviction, scheduling/v1 PriorityClass.
import type { Condition, IntOrString, LabelSelector, ObjectMeta, TypeMeta } from "./meta";
import type { DeleteOptions } from "./options";

/**
 * A claim that expires unless it is renewed. It is used for leader election and node heartbeats.
 */
export interface Lease extends TypeMeta {
  metadata?: ObjectMeta;
  spec?: LeaseSpec;
}

/** Times are RFC 3339 with microseconds. */
export interface LeaseSpec {
  holderIdentity?: string;
  leaseDurationSeconds?: number;
  acquireTime?: string;
  renewTime?: string;
  /** How often the holder changed. */
  leaseTransitions?: number;
  strategy?: string;
  preferredHolder?: string;
}

/** Limits how many of the selected pods may be unavailable because of voluntary disruptions. */
export interface PodDisruptionBudget extends TypeMeta {
  metadata?: ObjectMeta;
  spec?: PodDisruptionBudgetSpec;
  status?: PodDisruptionBudgetStatus;
}

/** One of `minAvailable` and `maxUnavailable`. */
export interface PodDisruptionBudgetSpec {
  minAvailable?: IntOrString;
  maxUnavailable?: IntOrString;
  selector?: LabelSelector;
  unhealthyPodEvictionPolicy?: "IfHealthyBudget" | "AlwaysAllow";
}

export interface PodDisruptionBudgetStatus {
  observedGeneration?: number;
  disruptionsAllowed: number;
  currentHealthy: number;
  desiredHealthy: number;
  expectedPods: number;
  /** Pods whose eviction was allowed but not yet observed, as a map from name to time. */
  disruptedPods?: { [name: string]: string };
  conditions?: Condition[];
}

/** Asks for a pod's deletion, unless a budget forbids it (POST …/pods/NAME/eviction). */
export interface Eviction extends TypeMeta {
  metadata?: ObjectMeta;
  deleteOptions?: DeleteOptions;
}

/** Maps a class name to a priority value. */
export interface PriorityClass extends TypeMeta {
  metadata?: ObjectMeta;
  value: number;
  globalDefault?: boolean;
  preemptionPolicy?: "PreemptLowerPriority" | "Never";
  description?: string;
}
