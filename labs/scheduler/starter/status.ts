import type { Code, PluginStatus } from "@reconcile/api";

/** Creates a status. To reject a node, `unschedulable("Insufficient cpu")` is easier to read. */
export function newStatus(code: Code, ...reasons: string[]): PluginStatus {
  return { code, reasons };
}

/** The pod does not fit on this node at the moment. Preempting pods may help. */
export function unschedulable(...reasons: string[]): PluginStatus {
  return newStatus("Unschedulable", ...reasons);
}

/** The pod does not fit on this node, and preempting pods cannot change that. */
export function unresolvable(...reasons: string[]): PluginStatus {
  return newStatus("UnschedulableAndUnresolvable", ...reasons);
}

/** Returning nothing also means success. */
export function isSuccess(status: PluginStatus | undefined): boolean {
  return status === undefined || status.code === "Success";
}

export function isSkip(status: PluginStatus | undefined): boolean {
  return status?.code === "Skip";
}

/**
 * Whether the pod was rejected, or has to wait for a component outside the scheduler. An Error is
 * not a rejection.
 */
export function isRejected(status: PluginStatus | undefined): boolean {
  return (
    status !== undefined &&
    (status.code === "Unschedulable" ||
      status.code === "UnschedulableAndUnresolvable" ||
      status.code === "Pending")
  );
}
