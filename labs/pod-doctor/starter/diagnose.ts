import type { Event, Pod } from "@reconcile/api";
import type { Clues, Diagnosis } from "./diagnosis";
import { containerOf, messagesOf, quote } from "./events";
import { diagnoseExit } from "./exit";
import { podErrors, recognize } from "./patterns";
import { diagnoseScheduling } from "./scheduling";
import { diagnoseSetup } from "./setup";
import { diagnoseWaiting } from "./waiting";

/**
 * Stage 5. Returns the pod's root cause. `events` are the pod's own, oldest first. `logs` is keyed
 * by container name.
 */
export function diagnose(
  pod: Pod,
  events: readonly Event[],
  logs: ReadonlyMap<string, string> = new Map(),
): Diagnosis {
  throw new Error("not written yet: diagnose");
}
