import type { Random, Timers } from "@reconcile/api";

/**
 * Stage 4. The timer that turns a server into a candidate if it has not heard from a leader for too
 * long. When it fires, `Raft.onTimer("election")` is called.
 */
export class ElectionTimer {
  readonly #timers: Timers;
  readonly #random: Random;
  readonly #electionTimeout: number;

  constructor(timers: Timers, random: Random, electionTimeout: number) {
    this.#timers = timers;
    this.#random = random;
    this.#electionTimeout = electionTimeout;
  }

  /** Starts the timeout over. */
  reset(): void {
    // Stage 4: so far, no timer is set.
  }

  stop(): void {
    this.#timers.cancel("election");
  }
}
