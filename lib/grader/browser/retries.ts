import type { CallOutcome } from "./frame-host";

/** How many frames are tried before a failure is reported. */
export const tries = 3;

/**
 * Retries a call in a new frame if the frame fails, which the network or the computer may have
 * caused. Returns the last outcome.
 */
export async function withRetries(
  call: () => Promise<CallOutcome>,
  attempts = tries,
): Promise<CallOutcome> {
  for (let left = attempts - 1; ; left--) {
    const outcome = await call().catch((error: unknown): CallOutcome => ({
      type: "broken",
      message: String(error),
      begun: false,
    }));
    if (outcome.type !== "broken" || left === 0) return outcome;
  }
}
