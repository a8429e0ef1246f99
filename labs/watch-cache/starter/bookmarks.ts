import type { Clock, Timer } from "@reconcile/api";

/** How often a watcher gets a bookmark, in ms. */
export const bookmarkFrequency = 60_000;

/** A watcher gets a last bookmark this long before the watch ends, in ms. */
export const beforeDeadline = 2_000;

/**
 * Stage 3. When the next bookmark is due for a watch that ends at `deadline`
 * (or never). Undefined if there is none to send any more. All times are in
 * ms.
 */
export function nextBookmarkTime(now: number, deadline: number | undefined): number | undefined {
  throw new Error("not written yet: nextBookmarkTime");
}

/** Stage 5. Calls `send` each time a bookmark is due, until `stop`. */
export class BookmarkTimer {
  readonly #clock: Clock;
  readonly #deadline: number | undefined;
  readonly #send: () => void;

  constructor(clock: Clock, deadline: number | undefined, send: () => void) {
    this.#clock = clock;
    this.#deadline = deadline;
    this.#send = send;
  }

  stop(): void {}
}
