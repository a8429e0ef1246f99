import type {
  CycleState,
  Framework,
  NominatingInfo,
  PluginStatus,
  Pod,
  PostFilterReturn,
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

/** The dependencies of the scheduling cycle and the binding cycle. */
export interface CycleContext extends FailureContext {
  readonly framework: Framework;
  /**
   * Filters and scores the nodes, and chooses one (ScheduleAlgorithm). Throws a FitError if no node
   * fits.
   */
  readonly algorithm: {
    schedulePod(
      state: CycleState,
      pod: Pod,
      snapshot: SharedLister,
    ): ScheduleResult | Promise<ScheduleResult>;
  };
  /** Called for every failure, after the pod is back in the queue. */
  readonly report: (
    pod: Pod,
    failure: {
      readonly reason: "Unschedulable" | "SchedulerError";
      readonly message: string;
      readonly nominatingInfo?: NominatingInfo;
    },
  ) => void;
}

/** A pod that has been assigned a node, but is not bound to it yet. */
export interface Placed {
  readonly state: CycleState;
  /** A copy of the pod with `spec.nodeName` set. */
  readonly assumed: Pod;
  readonly nodeName: string;
}

/**
 * Chooses and reserves a node for one pod (schedulingCycle in pkg/scheduler/schedule_one.go). If
 * that fails, it requeues the pod and returns undefined. It never rejects, so an exception fails
 * only this pod and not the scheduler's loop.
 */
export async function schedulingCycle(
  context: CycleContext,
  info: QueuedPodInfo,
): Promise<Placed | undefined> {
  const { framework, cache, queue } = context;
  const { pod } = info.podInfo;
  const state = new MapCycleState();
  let nodeName: string;
  try {
    nodeName = (await context.algorithm.schedulePod(state, pod, cache.updateSnapshot()))
      .suggestedHost;
  } catch (error) {
    await noNodeFits(context, info, state, error);
    return undefined;
  }
  const assumed: Pod = {
    ...pod,
    spec: { ...pod.spec, containers: pod.spec?.containers ?? [], nodeName },
  };
  try {
    cache.assumePod(assumed);
  } catch (error) {
    failed(context, info, error);
    return undefined;
  }
  queue.deleteNominatedPodIfExists(pod);
  const placed = { state, assumed, nodeName };
  let status: PluginStatus | undefined;
  try {
    const reserved = framework.runReservePluginsReserve(state, assumed, nodeName);
    status = isSuccess(reserved) ? framework.runPermitPlugins(state, assumed, nodeName) : reserved;
  } catch (error) {
    status = errorStatus(error);
  }
  if (isSuccess(status) || status?.code === "Wait") return placed;
  giveUp(context, info, placed, status);
  return undefined;
}

/**
 * Waits for the Permit plugins, and binds the pod (bindingCycle in pkg/scheduler/schedule_one.go).
 * It runs while other pods are being scheduled.
 */
export async function bindingCycle(
  context: CycleContext,
  info: QueuedPodInfo,
  placed: Placed,
): Promise<void> {
  const { framework, cache, queue } = context;
  const { state, assumed, nodeName } = placed;
  let status: PluginStatus | undefined;
  try {
    status = await framework.waitOnPermit(assumed);
    if (isSuccess(status)) {
      // After Permit, no plugin can reject the pod for a reason that a cluster event could fix, so
      // the queue can stop recording events for it.
      queue.done(assumed.metadata?.uid ?? "");
      status = await framework.runPreBindPlugins(state, assumed, nodeName);
    }
    if (isSuccess(status)) status = await framework.runBindPlugins(state, assumed, nodeName);
  } catch (error) {
    status = errorStatus(error);
  }
  if (!isSuccess(status)) {
    giveUp(context, info, placed, status);
    return;
  }
  cache.finishBinding(assumed);
  framework.runPostBindPlugins(state, assumed, nodeName);
}

/**
 * Handles an exception from the algorithm. After a FitError, the PostFilter plugins may make room
 * for the pod.
 */
async function noNodeFits(
  context: CycleContext,
  info: QueuedPodInfo,
  state: CycleState,
  error: unknown,
): Promise<void> {
  if (!(error instanceof FitError)) {
    failed(context, info, error);
    return;
  }
  const { status, nominatingInfo } = await context.framework
    .runPostFilterPlugins(state, info.podInfo.pod, error.diagnosis)
    .catch((thrown: unknown): PostFilterReturn => ({ status: errorStatus(thrown) }));
  const { message } = new FitError(error.numAllNodes, {
    ...error.diagnosis,
    postFilterMsg: status.reasons.join(", "),
  });
  handleSchedulingFailure(context, info, error.diagnosis);
  // Record the nomination before the next pod is scheduled, so that no other pod takes the room
  // that was made.
  if (
    nominatingInfo?.nominatingMode === "override" &&
    context.getPod(info.podInfo.pod) !== undefined
  )
    context.queue.addNominatedPod(info.podInfo, nominatingInfo);
  context.report(info.podInfo.pod, {
    reason: "Unschedulable",
    message,
    ...(nominatingInfo === undefined ? {} : { nominatingInfo }),
  });
}

/**
 * Handles an error before the pod has a node. It requeues the pod, and reports that its nomination
 * should be cleared.
 */
function failed(context: CycleContext, info: QueuedPodInfo, error: unknown): void {
  handleSchedulingFailure(context, info, undefined);
  context.report(info.podInfo.pod, {
    reason: "SchedulerError",
    message: messageOf(error),
    nominatingInfo: { nominatedNodeName: "", nominatingMode: "override" },
  });
}

/** Turns a plugin's exception into an Error status. */
function errorStatus(error: unknown): PluginStatus {
  return { code: "Error", reasons: [messageOf(error)] };
}

/**
 * Handles a failure in or after Reserve. It calls Unreserve on the plugins, then removes the
 * assumed pod from the cache and requeues it.
 */
function giveUp(
  context: CycleContext,
  info: QueuedPodInfo,
  { state, assumed, nodeName }: Placed,
  status: PluginStatus | undefined,
): void {
  context.framework.runReservePluginsUnreserve(state, assumed, nodeName);
  handleBindingCycleFailure(context, info, assumed, refusalOf(status));
  context.report(info.podInfo.pod, {
    reason: refusalOf(status) === undefined ? "SchedulerError" : "Unschedulable",
    message: status?.reasons.join(", ") ?? "",
  });
}

function refusalOf(status: PluginStatus | undefined): Refusal | undefined {
  if (status === undefined || !isRejected(status)) return undefined;
  const by = new Set(status.plugin === undefined ? [] : [status.plugin]);
  return status.code === "Pending"
    ? { unschedulablePlugins: new Set(), pendingPlugins: by }
    : { unschedulablePlugins: by, pendingPlugins: new Set() };
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
