import type { Clock } from "@reconcile/api";
import type { ClusterClient } from "@/cluster/basics/client/cluster-client";
import type { RecordEvent } from "@/cluster/basics/client/event-recorder";
import type { Kernel } from "../kernel/kernel";

export type RecordNodeEvent = (type: "Normal" | "Warning", reason: string, message: string) => void;

/** An event needs the node's uid, which only the API server knows. */
export function nodeEventRecorder(
  client: ClusterClient,
  clock: Clock,
  name: string,
  record: RecordEvent,
): RecordNodeEvent {
  return (...event) => {
    // A pod's eviction follows in the same instant, and must be listed after the node's event.
    const time = clock.now() - 1;
    void client
      .nodes()
      .get(name, { resourceVersion: "0" })
      .then(
        (node) => record(node, ...event, time),
        () => {},
      );
  };
}

/** Turns OOM kills into the node's events: the kubelet's own, and those that node-problem-detector adds on most hosted clusters. */
export function reportOOMKills(
  kernel: Kernel,
  clock: Clock,
  recordAs: Readonly<Record<"kubelet" | "kernelMonitor", RecordNodeEvent>>,
): void {
  kernel.onOOMKill = ({ settings: { command }, oomKill }, pid) =>
    // The timer belongs to the kubelet, so one that has crashed reports nothing.
    void clock.setTimer(0, () => {
      const { scope, bytes } = oomKill!;
      const cause = scope === "node" ? "Out of memory" : "Memory cgroup out of memory";
      const victim = `Killed process ${pid} (${command}) anon-rss:${Math.floor(bytes / 1_024)}kB`;
      recordAs.kernelMonitor("Warning", "OOMKilling", `${cause}: ${victim}`);
      const message = `System OOM encountered, victim process: ${command}, pid: ${pid}`;
      if (scope === "node") recordAs.kubelet("Warning", "SystemOOM", message);
    });
}
