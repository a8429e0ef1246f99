import { deepEqual, type Condition } from "@reconcile/api";
import type { Api, EtcdCluster, Seen } from "./cluster";

/** Adds a condition to the list, replacing any existing condition of the same type. */
export function setStatusCondition(conditions: Condition[], condition: Condition): void {
  throw new Error("not written yet: setStatusCondition");
}

/** Updates the cluster's status from the observed state. Skips the write if nothing has changed. */
export async function reportStatus(api: Api, cluster: EtcdCluster, seen: Seen): Promise<void> {
  throw new Error("not written yet: reportStatus");
}
