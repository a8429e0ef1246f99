import type { Clock } from "@reconcile/api";

/**
 * Like a stop channel in Go. Any number of operations can wait on it, and one call to `stop`
 * cancels them all.
 */
export class Stop {
  readonly #waiting = new Set<() => void>();
  #stopped = false;

  get stopped(): boolean {
    return this.#stopped;
  }

  /** Stops everything that is waiting. You can call it more than once. */
  stop(): void {
    this.#stopped = true;
    for (const give of [...this.#waiting]) give();
    this.#waiting.clear();
  }

  /**
   * Calls `fn` when `stop` is called, or immediately if it already was. Returns a function that
   * unregisters `fn`.
   */
  onStop(fn: () => void): () => void {
    if (this.#stopped) fn();
    else this.#waiting.add(fn);
    return () => void this.#waiting.delete(fn);
  }

  /** Resolves after `ms` milliseconds, or as soon as `stop` is called. */
  sleep(clock: Clock, ms: number): Promise<void> {
    return new Promise((resolve) => {
      const timer = clock.setTimer(ms, () => {
        cancel();
        resolve();
      });
      const cancel = this.onStop(() => {
        timer.stop();
        resolve();
      });
    });
  }

  /** Settles like `promise`, but resolves to undefined if `stop` is called first. */
  orStopped<R>(promise: Promise<R>): Promise<R | undefined> {
    return new Promise((resolve, reject) => {
      const cancel = this.onStop(() => resolve(undefined));
      promise.finally(cancel).then(resolve, reject);
    });
  }
}
