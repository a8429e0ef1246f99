import type { Clues, Diagnosis } from "./diagnosis";
import { messagesOf, quote } from "./events";
import { pullErrors, recognize, startErrors } from "./patterns";

/**
 * Stage 1. Explains why the container can't start. Returns undefined if it isn't waiting, or if its
 * waiting reason is only a symptom.
 */
export function diagnoseWaiting({ status, image, events }: Clues): Diagnosis | undefined {
  throw new Error("not written yet: diagnoseWaiting");
}
