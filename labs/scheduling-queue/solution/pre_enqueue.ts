import type { ClusterEvent, PreEnqueuePlugin, QueuedPodInfo } from "@reconcile/api";

/**
 * Runs the PreEnqueue plugins, and records in `info` the first one that rejects (gates) the pod
 * (runPreEnqueuePlugins in backend/queue/scheduling_queue.go). The plugin that gated the pod last
 * time runs first. `eventsOf` returns the events that a plugin has registered for.
 */
export function runPreEnqueuePlugins(
  plugins: readonly PreEnqueuePlugin[],
  info: QueuedPodInfo,
  eventsOf: (pluginName: string) => readonly ClusterEvent[],
): void {
  const first = plugins.find(({ name }) => name === info.gatingPlugin);
  const inOrder =
    first === undefined ? plugins : [first, ...plugins.filter((plugin) => plugin !== first)];
  for (const plugin of inOrder) {
    const status = plugin.preEnqueue(info.podInfo.pod);
    if (status === undefined || status.code === "Success") continue;
    info.gatingPlugin = plugin.name;
    info.gatingPluginEvents = eventsOf(plugin.name);
    info.unschedulablePlugins.add(plugin.name);
    return;
  }
  info.gatingPlugin = undefined;
  info.gatingPluginEvents = [];
}
