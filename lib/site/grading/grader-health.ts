/** How long a successful grade counts as evidence that grading works. */
const trustedMs = 5 * 60_000;

/**
 * Tracks whether grading works, without running a grade for every health check. It watches real
 * grades, and runs a trial when the last success is old or a grade failed through our fault.
 * Grading counts as healthy until the first trial ends.
 */
export class GraderHealth {
  readonly #trial: () => Promise<string | undefined>;
  readonly #now: () => number;
  #lastSuccessAt = -Infinity;
  #reason: string | undefined;
  #runningTrial: Promise<void> | undefined;

  /** `trial` runs a grade, and resolves to an error message if it failed through our fault. */
  constructor(
    trial: () => Promise<string | undefined>,
    now: () => number = () => performance.now(),
  ) {
    this.#trial = trial;
    this.#now = now;
  }

  /** Call after each grade. A failure may be specific to that submission, so a trial decides. */
  note(failure: string | undefined): void {
    if (failure === undefined) this.#recordResult(undefined);
    else void this.try();
  }

  /** Why grading is broken, if it is. Does not wait. */
  problem(): string | undefined {
    if (this.#reason !== undefined || this.#now() - this.#lastSuccessAt > trustedMs)
      void this.try();
    return this.#reason;
  }

  /** Like {@link problem}, but waits for the first trial. */
  async verified(): Promise<string | undefined> {
    if (this.#lastSuccessAt === -Infinity && this.#reason === undefined) await this.try();
    return this.problem();
  }

  /** Runs a trial, unless one is already running. */
  try(): Promise<void> {
    return (this.#runningTrial ??= this.#trial()
      .then(
        (reason) => this.#recordResult(reason),
        (error: unknown) => this.#recordResult(String(error)),
      )
      .finally(() => {
        this.#runningTrial = undefined;
      }));
  }

  #recordResult(reason: string | undefined): void {
    this.#reason = reason;
    if (reason === undefined) this.#lastSuccessAt = this.#now();
  }
}
