import type { Clock } from "@reconcile/api";

/** The budget's refill rate per second and its maximum, in ms. */
const [perSecond, most] = [50, 100];

/**
 * The total time you may spend waiting for slow watchers. It refills by 50 ms each second, up to
 * 100 ms (k8s.io/apiserver/pkg/storage/cacher/time_budget.go).
 */
export class TimeBudget {
  readonly #clock: Clock;
  #budget = most;
  #since: number;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#since = clock.now();
  }

  /** Takes the whole budget, in ms. Return any unused time with `returnUnused`. */
  takeAvailable(): number {
    const seconds = Math.floor((this.#clock.now() - this.#since) / 1000);
    this.#since += seconds * 1000;
    const taken = Math.min(most, this.#budget + seconds * perSecond);
    this.#budget = 0;
    return taken;
  }

  returnUnused(ms: number): void {
    this.#budget = Math.min(most, this.#budget + Math.max(0, ms));
  }
}
