import type { Pod } from "@reconcile/api";
import { addressOf, isTerminating } from "./objects";

/** Returns the pods that own the address in their status. The compiler sees only these. */
export function addressOwners(pods: readonly Pod[]): Pod[] {
  const owners = new Map<string, Pod>();
  for (const pod of pods) {
    const address = addressOf(pod);
    const hasEnded = pod.status?.phase === "Succeeded" || pod.status?.phase === "Failed";
    if (address === "" || hasEnded || pod.spec?.hostNetwork) continue;
    // A terminating pod may still be running, so it keeps its address. But if another pod has the
    // same address, the terminating pod has already stopped.
    if (!owners.has(address) || !isTerminating(pod)) owners.set(address, pod);
  }
  return [...owners.values()];
}
