import { EventEmitter, setMaxListeners } from "node:events";
import { processState } from "@/lib/config/process-state";

function getEmitter(): EventEmitter {
  return (processState.gradingEvents ??= new EventEmitter().setMaxListeners(0));
}

/** Announces that this process has started or finished grading a submission. */
export function announceChange(submissionId: string): void {
  getEmitter().emit(submissionId);
}

/**
 * Calls `listener` when this process changes the submission. Returns a function that unsubscribes.
 */
export function onChangeOf(submissionId: string, listener: () => void): () => void {
  getEmitter().on(submissionId, listener);
  return () => getEmitter().off(submissionId, listener);
}

function getShutdownController(): AbortController {
  if (!processState.shutdown) {
    processState.shutdown = new AbortController();
    setMaxListeners(0, processState.shutdown.signal);
  }
  return processState.shutdown;
}

/** Aborts at shutdown. Long-lived streams must then close, or they would delay the exit. */
export function serverStopping(): AbortSignal {
  return getShutdownController().signal;
}

export function announceStop(): void {
  getShutdownController().abort();
}
