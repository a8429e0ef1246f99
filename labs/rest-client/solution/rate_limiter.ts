import type { Clock, RequestRateLimiter } from "@reconcile/api";

/**
 * A token bucket that holds up to `burst` tokens, starts full, and gains `qps` tokens per second at
 * an even rate (util/flowcontrol/throttle.go, which uses golang.org/x/time/rate).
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
    // The count may become negative. That reserves a future token, so the next caller waits for a
    // later one.
    this.#tokens -= 1;
    if (this.#tokens < 0) await this.#clock.sleep((-this.#tokens / this.#rate) * 1000);
  }

  #refill(): void {
    const now = this.#clock.now();
    this.#tokens = Math.min(this.#burst, this.#tokens + ((now - this.#last) * this.#rate) / 1000);
    this.#last = now;
  }
}
