import type { CycleState, PluginStatus, Pod, ReservePlugin } from "@reconcile/api";
import { blame } from "./blame";
import { isSuccess } from "./status";

/** Stage 2. Calls the Reserve plugins in order, and returns the first rejection. */
export function runReservePluginsReserve(
  plugins: readonly ReservePlugin[],
  state: CycleState,
  pod: Pod,
  nodeName: string,
): PluginStatus | undefined {
  throw new Error("not written yet: runReservePluginsReserve");
}

/** Stage 2. Undoes what the Reserve plugins have done. */
export function runReservePluginsUnreserve(
  plugins: readonly ReservePlugin[],
  state: CycleState,
  pod: Pod,
  nodeName: string,
): void {
  throw new Error("not written yet: runReservePluginsUnreserve");
}
