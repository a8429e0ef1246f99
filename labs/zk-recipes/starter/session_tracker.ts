import type { Clock, Timer } from "@reconcile/api";

/** The length of a tick, the server's basic unit of time, in milliseconds. */
export const tickTime = 3000;

/** Stage 3. The timeout that a client gets if it asks for `asked`: at least 2 ticks, at most 20. */
export function negotiateTimeout(asked: number, tick = tickTime): number {
  throw new Error("not written yet: negotiateTimeout");
}

/** Stage 3. Returns the time at which a session expires if its last message arrives at `now`. */
export function expiryTime(now: number, timeout: number, tick = tickTime): number {
  throw new Error("not written yet: expiryTime");
}

/** Stage 3. Tracks which sessions are alive. */
export class SessionTracker {
  readonly #clock: Clock;
  readonly #expire: (session: number) => void;

  /** @param expire call it with the id of each session that times out */
  constructor(clock: Clock, expire: (session: number) => void) {
    this.#clock = clock;
    this.#expire = expire;
  }

  /** Starts a session. Its id is never 0 and never reused. */
  createSession(asked: number): { sessionId: number; timeout: number } {
    throw new Error("not written yet: SessionTracker.createSession");
  }

  /**
   * Restarts the session's timeout after a message from its client. Returns false if the session
   * has ended.
   */
  touchSession(sessionId: number): boolean {
    throw new Error("not written yet: SessionTracker.touchSession");
  }

  /** Ends a session at the client's request, without calling `expire`. */
  closeSession(sessionId: number): void {
    throw new Error("not written yet: SessionTracker.closeSession");
  }
}
