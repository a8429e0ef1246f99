import type { Random, Timers } from "@reconcile/api";

/**
 * The election timer. It starts an election when the server has not heard from a leader for too
 * long.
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

  /**
   * Restarts the timer with a new random timeout in [electionTimeout, 2 × electionTimeout), so that
   * a split vote is unlikely to repeat. See resetRandomizedElectionTimeout in etcd's raft.go; the
   * paper uses 150–300 ms.
   */
  reset(): void {
    this.#timers.set(
      "election",
      this.#electionTimeout + this.#random.int(0, this.#electionTimeout - 1),
    );
  }

  stop(): void {
    this.#timers.cancel("election");
  }
}
