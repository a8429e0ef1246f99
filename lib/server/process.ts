/** How a server process communicates with its parent process and with the host's terminal. */

/**
 * Whether this is one of several web processes. Their supervisor runs the graders and background
 * jobs.
 */
export function isWorker(): boolean {
  return process.env.RECONCILE_WORKER === "1";
}

/**
 * Whether an update started this process. It starts up first, then takes over the old version's
 * port.
 */
export function isSuccessor(): boolean {
  return process.env.RECONCILE_SUCCESSOR === "1";
}

export function announceReady(): void {
  process.send?.("ready");
}

/** Prints a message that the host must read. It bypasses the structured log. */
export function tellHost(message: string): void {
  process.stdout.write(`\n  ${message}\n\n`);
}

export function cannotStart(error: unknown): never {
  const reason = error instanceof Error ? error.message : String(error);
  process.stderr.write(`\n  ✗ Reconcile cannot start. ${reason}\n\n`);
  process.exit(1);
}
