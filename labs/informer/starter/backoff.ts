import type { Clock, Random } from "@reconcile/api";

export interface BackoffOptions {
  readonly clock: Clock;
  readonly random: Random;
  /** The first delay, before jitter, in ms. */
  readonly duration: number;
  /** Each delay is this many times as long as the previous one. */
  readonly factor: number;
  /** The maximum delay before jitter, in ms. */
  readonly cap: number;
  /** The maximum random extension, as a fraction of the delay. 1 means up to twice as long. */
  readonly jitter: number;
  /** How long until the delay resets to its initial value, in ms. */
  readonly resetInterval: number;
}

/** Stage 3. Exponential backoff. */
export class Backoff {
  protected readonly options: BackoffOptions;

  constructor(options: BackoffOptions) {
    this.options = options;
  }

  /** Returns the next delay, in ms. */
  step(): number {
    throw new Error("not written yet: Backoff.step");
  }
}
