import type { Clock, RequestRateLimiter } from "@reconcile/api";

/**
 * A bucket of at most `burst` tokens that gets `qps` a second, evenly, and is full at the beginning: util/flowcontrol/throttle.go on
 * golang.org/x/time/rate.
 */
export class TokenBucketRateLimiter implements RequestRateLimiter {
  readonly #clock: Clock;
  readonly #rate: number;
  readonly #burst: number;
  #tokens: number;
  #last: number;

  constructor(clock: Clock, qps: number, burst: number) {
    this.#clock = clock;
    this.#rate = qps;
    this.#burst = burst;
    this.#tokens = burst;
    this.#last = clock.now();
  }

  qps(): number {
    return this.#rate;
  }

  tryAccept(): boolean {
    this.#refill();
    if (this.#tokens < 1) return false;
    this.#tokens -= 1;
    return true;
  }

  async wait(): Promise<void> {
    this.#refill();
    // A token may be taken before it is there: whoever comes next has to wait for one after it.
    this.#tokens -= 1;
    if (this.#tokens < 0) await this.#clock.sleep((-this.#tokens / this.#rate) * 1000);
  }

  #refill(): void {
    const now = this.#clock.now();
    this.#tokens = Math.min(this.#burst, this.#tokens + ((now - this.#last) * this.#rate) / 1000);
    this.#last = now;
  }
}
