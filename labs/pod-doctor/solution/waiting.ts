import type { Clues, Diagnosis } from "./diagnosis";
import { messagesOf, quote } from "./events";
import { pullErrors, recognize, startErrors } from "./patterns";

const explainedElsewhere = ["ContainerCreating", "PodInitializing", "CrashLoopBackOff"];
const pullReasons = [
  "ErrImagePull",
  "ImagePullBackOff",
  "InvalidImageName",
  "ErrImageNeverPull",
  "RegistryUnavailable",
];

/**
 * Stage 1. Explains why the container can't start. Returns undefined if it isn't waiting, or if its
 * waiting reason is only a symptom.
 */
export function diagnoseWaiting({ status, image, events }: Clues): Diagnosis | undefined {
  const waiting = status.state?.waiting;
  if (!waiting?.reason || explainedElsewhere.includes(waiting.reason)) return undefined;
  const evidence = quote(waiting);
  const unknown: Diagnosis = { cause: "unknown", evidence };
  if (!pullReasons.includes(waiting.reason)) return recognize(startErrors, evidence) ?? unknown;

  const pulls = messagesOf(events, "Failed").filter((message) => message.includes(`"${image}"`));
  return { ...(recognize(pullErrors, evidence, ...pulls) ?? unknown), object: image };
}
