import type { ContainerStateTerminated } from "@reconcile/api";
import type { Cause, Clues, Diagnosis } from "./diagnosis";
import { messagesOf, quote, timeOf } from "./events";
import { execErrors, recognize, shellErrors, startErrors } from "./patterns";

/**
 * Stage 2. Explains why a container that was started has exited or isn't ready. Returns undefined
 * if there is no sign of a problem.
 */
export function diagnoseExit(clues: Clues): Diagnosis | undefined {
  throw new Error("not written yet: diagnoseExit");
}
