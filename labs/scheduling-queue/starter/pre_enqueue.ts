import type { ClusterEvent, PreEnqueuePlugin, QueuedPodInfo } from "@reconcile/api";

/**
 * Stage 5. Runs the PreEnqueue plugins, and records on the pod which plugin gates it. `eventsOf`
 * returns the events that a plugin has registered for.
 */
export function runPreEnqueuePlugins(
  plugins: readonly PreEnqueuePlugin[],
  info: QueuedPodInfo,
  eventsOf: (pluginName: string) => readonly ClusterEvent[],
): void {
  // Until you reach stage 5, no pod is gated.
}
