import type { PluginStatus, SchedulerPlugin } from "@reconcile/api";
import { isRejected, newStatus } from "./status";

/**
 * Adds the plugin's name to its status. Any status other than a success or a rejection becomes an
 * Error that names the extension point.
 */
export function blame(
  plugin: SchedulerPlugin,
  point: string,
  status: PluginStatus | undefined,
): PluginStatus {
  if (status !== undefined && isRejected(status)) return { ...status, plugin: plugin.name };
  return {
    ...newStatus(
      "Error",
      `running ${point} plugin "${plugin.name}": ${status?.reasons.join(", ") ?? ""}`,
    ),
    plugin: plugin.name,
  };
}
