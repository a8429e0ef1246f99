import type { Pod } from "@reconcile/api";
import type { Diagnosis } from "./diagnosis";
import { quote } from "./events";
import { filterErrors, filterRank, recognize } from "./patterns";

// Matches the control plane's taint. Newer schedulers only say `taint(s)` without naming the taint,
// so that matches too.
const controlPlaneTaint = /node-role\.kubernetes\.io\/(control-plane|master)|taint\(s\)/;

/**
 * Stage 3. Explains why the pod has no node. Returns undefined unless its `PodScheduled` condition
 * is false.
 */
export function diagnoseScheduling(pod: Pod): Diagnosis | undefined {
  const condition = pod.status?.conditions?.find(({ type }) => type === "PodScheduled");
  if (condition?.status !== "False") return undefined;
  const evidence = quote(condition);
  if (condition.reason === "SchedulingGated")
    return { cause: "schedule.gated", object: pod.spec?.schedulingGates?.[0]?.name, evidence };

  const [filtering = ""] = evidence.split("preemption:");
  const parts = filtering.split(/, (?=\d)/);
  const workers = parts.filter((part) => !controlPlaneTaint.test(part));
  let closest: Diagnosis | undefined;
  for (const part of workers.length > 0 ? workers : parts) {
    const found = recognize(filterErrors, part);
    if (!found) return { cause: "unknown", evidence };
    if (!closest || filterRank(found.cause) > filterRank(closest.cause)) closest = found;
  }
  return closest && { ...closest, evidence };
}
