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

/** Stage 4. Exponential backoff. */
export class Backoff {
  readonly #options: BackoffOptions;
  /** The next base delay, in ms. */
  #next: number;
  /** When the delays last started over. */
  #lastStart: number;

  constructor(options: BackoffOptions) {
    this.#options = options;
    this.#next = options.duration;
    this.#lastStart = options.clock.now();
  }

  /** Returns the next delay, in ms. */
  step(): number {
    throw new Error("not written yet: Backoff.step");
  }
}
