import type { Clock } from "@reconcile/api";

/**
 * Given. Works out when rejected clients should retry
 * (util/flowcontrol/dropped_requests_tracker.go).
 */

const maxRetryAfter = 32;

interface Rejections {
  /** How many seconds a client should wait before retrying. */
  retryAfter: number;
  /** When `retryAfter` was last increased, in seconds. */
  raisedAt: number;
  /** The number of rejections in each second, keyed by the time in seconds. */
  readonly perSecond: Map<number, number>;
}

/** The more requests a level rejects, the longer its clients are told to wait. */
export class DroppedRequests {
  readonly #clock: Clock;
  readonly #levels = new Map<string, Rejections>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Records a rejection, and returns the value for the `Retry-After` header, in seconds. */
  retryAfter(level: string): number {
    const second = Math.floor(this.#clock.now() / 1000);
    let rejections = this.#levels.get(level);
    if (rejections === undefined) {
      rejections = { retryAfter: 1, raisedAt: -maxRetryAfter, perSecond: new Map() };
      this.#levels.set(level, rejections);
    }
    // The first rejection in each second adjusts the delay based on earlier ones.
    if (!rejections.perSecond.has(second)) adjust(rejections, second);
    rejections.perSecond.set(second, (rejections.perSecond.get(second) ?? 0) + 1);
    return rejections.retryAfter;
  }
}

/** Doubles the delay after many rejections, and reduces it by one second after few. */
function adjust(rejections: Rejections, now: number): void {
  const { retryAfter, raisedAt, perSecond } = rejections;
  let recent = 0;
  for (const [second, count] of perSecond) {
    if (now - second <= retryAfter) recent += count;
    if (now - second > maxRetryAfter) perSecond.delete(second);
  }
  if (now - raisedAt >= retryAfter && recent >= 3 * retryAfter) {
    rejections.retryAfter = Math.min(2 * retryAfter, maxRetryAfter);
    rejections.raisedAt = now;
  } else if (recent < retryAfter && retryAfter > 1) rejections.retryAfter = retryAfter - 1;
}
