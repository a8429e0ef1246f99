/** The number of rejections reported at once. More would add nothing. */
const maxReported = 10;

/** The number of rejections kept, which limits the memory that a program can occupy. */
const maxKept = 1_000;

/**
 * Collects unhandled rejections. Engines notice them at different moments, so every host collects
 * them here and reports them only when the harness asks. @typeParam P the identity of a promise
 */
export class Rejections<P, R> {
  readonly #reasons = new Map<P, R>();

  add(promise: P, reason: R): void {
    if (this.#reasons.size < maxKept) this.#reasons.set(promise, reason);
  }

  handled(promise: P): void {
    this.#reasons.delete(promise);
  }

  /** Returns the first reasons, and forgets all rejections. */
  take(): R[] {
    const reasons = [...this.#reasons.values()].slice(0, maxReported);
    this.#reasons.clear();
    return reasons;
  }
}
