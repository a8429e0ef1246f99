import type { Event } from "@reconcile/api";
import type { Diagnosis } from "./diagnosis";
import { quote } from "./events";
import { recognize, setupErrors } from "./patterns";

/**
 * Stage 4. Explains why a pending pod's volumes or network aren't ready. `events` are oldest first.
 * Returns undefined if no warning still applies.
 */
export function diagnoseSetup(events: readonly Event[]): Diagnosis | undefined {
  throw new Error("not written yet: diagnoseSetup");
}
