import type { CycleState, PluginStatus, Pod, ReservePlugin } from "@reconcile/api";
import { blame } from "./blame";
import { isSuccess } from "./status";

/**
 * Runs the Reserve plugins until one fails (RunReservePluginsReserve in
 * framework/runtime/framework.go). After a failure, the caller must call
 * {@link runReservePluginsUnreserve}.
 */
export function runReservePluginsReserve(
  plugins: readonly ReservePlugin[],
  state: CycleState,
  pod: Pod,
  nodeName: string,
): PluginStatus | undefined {
  for (const plugin of plugins) {
    const status = plugin.reserve(state, pod, nodeName);
    if (!isSuccess(status)) return blame(plugin, "Reserve", status);
  }
  return undefined;
}

/**
 * Calls Unreserve on all plugins, in reverse order. That includes plugins whose Reserve was never
 * called, so Unreserve must be idempotent.
 */
export function runReservePluginsUnreserve(
  plugins: readonly ReservePlugin[],
  state: CycleState,
  pod: Pod,
  nodeName: string,
): void {
  for (const plugin of [...plugins].reverse()) plugin.unreserve(state, pod, nodeName);
}
