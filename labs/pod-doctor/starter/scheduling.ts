import type { Pod } from "@reconcile/api";
import type { Diagnosis } from "./diagnosis";
import { quote } from "./events";
import { filterErrors, filterRank, recognize } from "./patterns";

/**
 * Stage 3. Explains why the pod has no node. Returns undefined unless its `PodScheduled` condition
 * is false.
 */
export function diagnoseScheduling(pod: Pod): Diagnosis | undefined {
  throw new Error("not written yet: diagnoseScheduling");
}
