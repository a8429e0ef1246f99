import type {
  CycleState,
  Framework,
  NominatingInfo,
  PluginStatus,
  Pod,
  QueuedPodInfo,
  ScheduleResult,
  SharedLister,
} from "@reconcile/api";
import { MapCycleState } from "./cycle_state";
import {
  handleBindingCycleFailure,
  handleSchedulingFailure,
  type FailureContext,
  type Refusal,
} from "./failure_handler";
import { FitError } from "./fit_error";
import { isRejected, isSuccess } from "./status";

/** The dependencies of both cycles. */
export interface CycleContext extends FailureContext {
  readonly framework: Framework;
  /** Filters and scores the nodes and chooses one (ScheduleAlgorithm). Throws a FitError if no node fits. */
  readonly algorithm: {
    schedulePod(
      state: CycleState,
      pod: Pod,
      snapshot: SharedLister,
    ): ScheduleResult | Promise<ScheduleResult>;
  };
  /** Called for every failure, after the pod has returned to the queue. */
  readonly report: (
    pod: Pod,
    failure: {
      readonly reason: "Unschedulable" | "SchedulerError";
      readonly message: string;
      readonly nominatingInfo?: NominatingInfo;
    },
  ) => void;
}

/** A pod that has been assigned a node but isn't bound yet. */
export interface Placed {
  readonly state: CycleState;
  /** A copy of the pod with `spec.nodeName` set. */
  readonly assumed: Pod;
  readonly nodeName: string;
}

/**
 * Stage 3. Finds a node for the pod, assumes the pod there, and runs Reserve and Permit. If
 * anything fails, rolls back, requeues the pod, and resolves to undefined.
 */
export async function schedulingCycle(
  context: CycleContext,
  info: QueuedPodInfo,
): Promise<Placed | undefined> {
  throw new Error("not written yet: schedulingCycle");
}

/**
 * Stage 3. Waits for Permit, then binds the pod. The promise never rejects. If anything fails,
 * rolls back and requeues the pod.
 */
export async function bindingCycle(
  context: CycleContext,
  info: QueuedPodInfo,
  placed: Placed,
): Promise<void> {
  throw new Error("not written yet: bindingCycle");
}
