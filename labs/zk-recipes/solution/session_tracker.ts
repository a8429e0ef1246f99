import type { Clock, Timer } from "@reconcile/api";

/** The length of a tick, the server's basic unit of time, in milliseconds. */
export const tickTime = 3000;

/** The timeout that the server grants. */
export function negotiateTimeout(asked: number, tick = tickTime): number {
  return Math.min(Math.max(asked, 2 * tick), 20 * tick);
}

/**
 * Returns the time at which a session expires if its last contact is at `now`. The server checks
 * once per tick, so this is the first tick after the timeout.
 */
export function expiryTime(now: number, timeout: number, tick = tickTime): number {
  return (Math.floor((now + timeout) / tick) + 1) * tick;
}

interface Session {
  readonly timeout: number;
  timer: Timer;
}

/**
 * Tracks which sessions are alive. It follows server/SessionTrackerImpl.java and ExpiryQueue.java.
 */
export class SessionTracker {
  readonly #clock: Clock;
  readonly #expire: (session: number) => void;
  readonly #sessions = new Map<number, Session>();
  #lastId = 0;

  constructor(clock: Clock, expire: (session: number) => void) {
    this.#clock = clock;
    this.#expire = expire;
  }

  createSession(asked: number): { sessionId: number; timeout: number } {
    const sessionId = ++this.#lastId;
    const timeout = negotiateTimeout(asked);
    this.#sessions.set(sessionId, { timeout, timer: this.#timer(sessionId, timeout) });
    return { sessionId, timeout };
  }

  touchSession(sessionId: number): boolean {
    const session = this.#sessions.get(sessionId);
    if (session === undefined) return false;
    session.timer.stop();
    session.timer = this.#timer(sessionId, session.timeout);
    return true;
  }

  closeSession(sessionId: number): void {
    this.#sessions.get(sessionId)?.timer.stop();
    this.#sessions.delete(sessionId);
  }

  #timer(sessionId: number, timeout: number): Timer {
    const now = this.#clock.now();
    return this.#clock.setTimer(expiryTime(now, timeout) - now, () => {
      this.#sessions.delete(sessionId);
      this.#expire(sessionId);
    });
  }
}
