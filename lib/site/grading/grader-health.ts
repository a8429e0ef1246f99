/** So long a grade that went well vouches for the next one, in ms. */
const trustedMs = 5 * 60_000;

/**
 * Knows whether grades can be made, without making one for everybody who asks: from those that were made, and from a trial when
 * the last one is long ago or failed by our own fault. Until the first trial has ended, nothing is known against it.
 */
export class GraderHealth {
  readonly #trial: () => Promise<string | undefined>;
  readonly #now: () => number;
  #wentWell = -Infinity;
  #reason: string | undefined;
  #trying: Promise<void> | undefined;

  /** `trial` makes a grade and resolves to what went wrong, if our own fault did. */
  constructor(
    trial: () => Promise<string | undefined>,
    now: () => number = () => performance.now(),
  ) {
    this.#trial = trial;
    this.#now = now;
  }

  /** To be told of each grade. One that fails may do so by itself: a trial decides. */
  note(failure: string | undefined): void {
    if (failure === undefined) this.#set(undefined);
    else void this.try();
  }

  /** Why no grade can be made, if so. Does not wait. */
  problem(): string | undefined {
    if (this.#reason !== undefined || this.#now() - this.#wentWell > trustedMs) void this.try();
    return this.#reason;
  }

  /** Like {@link problem}, but waits for the first trial. */
  async verified(): Promise<string | undefined> {
    if (this.#wentWell === -Infinity && this.#reason === undefined) await this.try();
    return this.problem();
  }

  /** Makes a trial; one at a time. */
  try(): Promise<void> {
    return (this.#trying ??= this.#trial()
      .then(
        (reason) => this.#set(reason),
        (error: unknown) => this.#set(String(error)),
      )
      .finally(() => {
        this.#trying = undefined;
      }));
  }

  #set(reason: string | undefined): void {
    this.#reason = reason;
    if (reason === undefined) this.#wentWell = this.#now();
  }
}
