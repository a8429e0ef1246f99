import { JobStore, lostNode, newJob, newPod } from "@/labs/jobs/public/predictions";
import { PodCounter } from "@/labs/jobs/solution/counting";

/** Syncs twice with the same cached pod. Each sync gets a new counter, so nothing is remembered. */
export async function countFromStaleCache(): Promise<string[]> {
  const cachedPods = [newPod("a", "Succeeded")];
  const store = new JobStore(newJob(), cachedPods);
  const lines: string[] = [];
  for (const sync of [1, 2]) {
    await new PodCounter().count(store.job, cachedPods, store);
    lines.push(`after sync ${sync}: succeeded=${store.books().succeeded}`);
  }
  return lines;
}

export async function payFromLostNode(): Promise<string[]> {
  const { succeeded, payments } = await lostNode.outcome({ id: "attempt" });
  return [`succeeded: ${succeeded}`, `payments: ${payments}`];
}
