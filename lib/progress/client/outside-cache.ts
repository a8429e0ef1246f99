/**
 * IndexedDB's requests do not survive the back/forward cache. Safari suspends a cached page's
 * transactions, so other pages wait for their locks indefinitely. Firefox drops their events, so
 * the restored page waits for them indefinitely. A page therefore gives up its requests when it
 * enters that cache, and continues them in the same order if it is restored.
 */

export interface StorageAttempt<T> {
  readonly result: Promise<T>;
  /**
   * This function runs if the page enters the cache before the attempt has ended. It may return a
   * function for the restored page to call. Otherwise, that page makes a new attempt.
   */
  readonly interrupt?: () => (() => Promise<T>) | void;
}

/** Each running attempt has a function here that interrupts and postpones it. */
const running = new Set<() => void>();
/** This list exists only while the page is in the cache. */
let postponed: (() => void)[] | undefined;

globalThis.addEventListener?.("pagehide", ({ persisted }) => {
  if (!persisted) return;
  postponed ??= [];
  for (const postpone of running) postpone();
});
globalThis.addEventListener?.("pageshow", () => {
  const waiting = postponed ?? [];
  postponed = undefined;
  for (const resume of waiting) resume();
});

/** Settles like the first attempt that the back/forward cache does not interrupt. */
export function runOutsideCache<T>(attempt: () => StorageAttempt<T>): Promise<T> {
  const repeat = (): Promise<T> => runOutsideCache(attempt);
  return new Promise((resolve, reject) => {
    if (postponed) return void postponed.push(() => resolve(repeat()));
    const { result, interrupt } = attempt();
    function postpone(): void {
      running.delete(postpone);
      const resume = interrupt?.() ?? repeat;
      postponed?.push(() => resolve(resume()));
    }
    running.add(postpone);
    result.then(
      (value) => running.delete(postpone) && resolve(value),
      (error: Error) => running.delete(postpone) && reject(error),
    );
  });
}
