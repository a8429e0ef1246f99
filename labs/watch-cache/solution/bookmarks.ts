import type { Clock, Timer } from "@reconcile/api";

/** The interval between bookmarks, in ms. */
export const bookmarkFrequency = 60_000;

/** A watch gets its last bookmark this many ms before its deadline. */
export const beforeDeadline = 2_000;

/** When the next bookmark is due: `nextBookmarkTime` in k8s.io/apiserver/pkg/storage/cacher/cache_watcher.go. */
export function nextBookmarkTime(now: number, deadline: number | undefined): number | undefined {
  const next = Math.min(
    now + bookmarkFrequency,
    deadline === undefined ? Infinity : deadline - beforeDeadline,
  );
  return next > now ? next : undefined;
}

/** Calls `send` whenever a bookmark is due. Upstream sorts all watchers into buckets of one second; here each has a timer. */
export class BookmarkTimer {
  readonly #clock: Clock;
  readonly #deadline: number | undefined;
  readonly #send: () => void;
  #timer: Timer | undefined;

  constructor(clock: Clock, deadline: number | undefined, send: () => void) {
    this.#clock = clock;
    this.#deadline = deadline;
    this.#send = send;
    this.#schedule();
  }

  stop(): void {
    this.#timer?.stop();
  }

  #schedule(): void {
    const now = this.#clock.now();
    const next = nextBookmarkTime(now, this.#deadline);
    if (next === undefined) return;
    this.#timer = this.#clock.setTimer(next - now, () => {
      this.#schedule();
      this.#send();
    });
  }
}
