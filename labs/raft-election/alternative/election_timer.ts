import type { Random, Timers } from "@reconcile/api";

export class ElectionTimer {
  readonly #timers: Timers;
  readonly #nextTimeout: () => number;

  constructor(timers: Timers, random: Random, electionTimeout: number) {
    this.#timers = timers;
    this.#nextTimeout = () => electionTimeout + Math.floor(random.next() * electionTimeout);
  }

  reset(): void {
    this.#timers.set("election", this.#nextTimeout());
  }

  stop(): void {
    this.#timers.cancel("election");
  }
}
