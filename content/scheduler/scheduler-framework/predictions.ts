import { MapCycleState } from "@/labs/scheduler/public/predictions";
import {
  runReservePluginsReserve,
  runReservePluginsUnreserve,
} from "@/labs/scheduling-framework/solution/reserve";
import { isSuccess, newStatus } from "@/labs/scheduling-framework/solution/status";
import { pod } from "@/labs/world/manifests";

/** Lets the second of three Reserve plugins fail, and logs the calls. */
export function failedReserve(): string[] {
  const calls: string[] = [];
  const plugins = ["Volumes", "GPU", "License"].map((name) => ({
    name,
    reserve() {
      calls.push(`Reserve ${name}`);
      return name === "GPU" ? newStatus("Unschedulable", "no free GPU") : undefined;
    },
    unreserve() {
      calls.push(`Unreserve ${name}`);
    },
  }));
  const state = new MapCycleState();
  const train = pod("train");
  if (!isSuccess(runReservePluginsReserve(plugins, state, train, "n1")))
    runReservePluginsUnreserve(plugins, state, train, "n1");
  const undone = calls.filter((call) => call.startsWith("Unreserve"));
  return [...calls, `Unreserve calls: ${undone.length}`];
}
