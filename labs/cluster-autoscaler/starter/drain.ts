import { getControllerOf, type Pod, type PodDisruptionBudget } from "@reconcile/api";
import { annotations, config } from "./config";
import {
  ageOf,
  budgetsOf,
  isDaemonSetPod,
  isLongTerminating,
  isMirrorPod,
  isTerminal,
} from "./pods";

export type BlockingReason =
  | "NotReplicated"
  | "UnmovableKubeSystemPod"
  | "NotSafeToEvictAnnotation"
  | "LocalStorageRequested"
  | "NotEnoughPdb";

export interface DrainPlan {
  /** Pods that must be rescheduled on another node. */
  readonly move: Pod[];
  /** DaemonSet pods, which are deleted with the node. */
  readonly daemonSet: Pod[];
  /** Pods that must finish before the node is removed. */
  readonly onCompletion: Pod[];
  /** The first pod that blocks the node's removal. */
  blocking?: { readonly pod: Pod; readonly reason: BlockingReason };
}

/** The controllers that are known to replace an evicted pod. */
const replicatedKinds = ["ReplicaSet", "ReplicationController", "StatefulSet", "Job"];

/** Decides what happens to each pod if its node is removed (GetPodsToMove in drain.go). */
export function planDrain(
  pods: readonly Pod[],
  budgets: readonly PodDisruptionBudget[],
  now: number,
): DrainPlan {
  throw new Error("not written yet: planDrain");
}
