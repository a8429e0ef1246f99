import type { Clock, Timer } from "@reconcile/api";

/** The interval between bookmarks, in ms. */
export const bookmarkFrequency = 60_000;

/** How long before a watch's deadline its final bookmark is sent, in ms. */
export const beforeDeadline = 2_000;

/**
 * Stage 3. Returns when the next bookmark is due, or undefined if no more are needed. `deadline` is
 * when the watch ends, if it has a timeout. All times are in ms.
 */
export function nextBookmarkTime(now: number, deadline: number | undefined): number | undefined {
  throw new Error("not written yet: nextBookmarkTime");
}

/** Stage 5. Calls `send` each time a bookmark is due, until `stop` is called. */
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
