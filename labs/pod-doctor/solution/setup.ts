import type { Event } from "@reconcile/api";
import type { Diagnosis } from "./diagnosis";
import { quote } from "./events";
import { recognize, setupErrors } from "./patterns";

/**
 * Stage 4. Explains why a pending pod's volumes or network aren't ready. `events` are oldest first.
 * Returns undefined if no warning still applies.
 */
export function diagnoseSetup(events: readonly Event[]): Diagnosis | undefined {
  let warnings: string[] = [];
  for (const event of events) {
    // The kubelet only pulls images once the volumes and the sandbox are ready.
    if (event.reason === "Pulling" || event.reason === "Pulled") warnings = [];
    if (event.type === "Warning" && event.reason !== "FailedScheduling")
      warnings.unshift(quote(event));
  }
  const [newest] = warnings;
  if (newest === undefined) return undefined;
  return recognize(setupErrors, ...warnings) ?? { cause: "unknown", evidence: newest };
}
