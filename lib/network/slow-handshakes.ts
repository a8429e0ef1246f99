import {
  getDefaultAutoSelectFamilyAttemptTimeout,
  setDefaultAutoSelectFamilyAttemptTimeout,
} from "node:net";

/** This is enough for a distant server, even if a packet of the handshake is lost. */
const attemptTimeoutMs = 3_000;

/**
 * Call this before connecting to another machine. If its name has several addresses, Node abandons
 * each but the last after 250 or 500 ms. The limit is raised for the whole process, because the
 * PostgreSQL driver and the proxy libraries open their own sockets.
 */
export function allowSlowHandshakes(): void {
  const current = getDefaultAutoSelectFamilyAttemptTimeout();
  setDefaultAutoSelectFamilyAttemptTimeout(Math.max(current, attemptTimeoutMs));
}
