/**
 * Batches disk flushes (group commit). Writes that arrive during one flush share the next, because
 * a flush takes milliseconds however little there is to write.
 */
export class SharedFlush {
  readonly #flush: () => Promise<void>;
  #running: Promise<void> = Promise.resolve();
  #next: Promise<void> | undefined;

  constructor(flush: () => Promise<void>) {
    this.#flush = flush;
  }

  /** Resolves when every write before this call is on disk. */
  flushed(): Promise<void> {
    if (this.#next) return this.#next;
    const next = this.#running
      .catch(() => undefined)
      .then(() => {
        this.#next = undefined;
        return this.#flush();
      });
    this.#running = this.#next = next;
    return next;
  }
}
