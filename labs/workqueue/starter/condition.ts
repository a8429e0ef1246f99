/**
 * A condition variable, like Go's `sync.Cond`. Async functions wait on it until other code signals
 * a change.
 *
 * JavaScript is single-threaded, so Go's lock is not needed. But other code can run between the
 * signal and the moment the waiter resumes, so always recheck in a loop:
 *
 * ```ts
 * while (!somethingIsThere) await this.changed.wait();
 * ```
 */
export class Condition {
  readonly #waiters: (() => void)[] = [];

  /** Resolves after a later `signal` or `broadcast`. */
  wait(): Promise<void> {
    // Only a loop that does not await the promise can create this many waiters.
    if (this.#waiters.length >= 10_000)
      throw new Error(
        "wait() was called 10,000 times, and nobody was woken: it returns a promise, so `await` it",
      );
    return new Promise((resolve) => {
      this.#waiters.push(resolve);
    });
  }

  /** Wakes the waiter that has waited longest. If there are no waiters, the signal is lost. */
  signal(): void {
    this.#waiters.shift()?.();
  }

  /** Wakes all waiters. */
  broadcast(): void {
    for (const wake of this.#waiters.splice(0)) wake();
  }
}
