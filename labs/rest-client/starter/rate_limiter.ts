import type { Clock, RequestRateLimiter } from "@reconcile/api";

/**
 * Stage 3. A token bucket that starts full, holds at most `burst` tokens, and refills continuously
 * at `qps` tokens per second. If it is empty, a caller can reserve a future token and wait for it.
 */
export class TokenBucketRateLimiter implements RequestRateLimiter {
  readonly #clock: Clock;

  constructor(clock: Clock, qps: number, burst: number) {
    this.#clock = clock;
  }

  qps(): number {
    throw new Error("not written yet: TokenBucketRateLimiter.qps");
  }

  tryAccept(): boolean {
    throw new Error("not written yet: TokenBucketRateLimiter.tryAccept");
  }

  async wait(): Promise<void> {
    // Until you implement this, requests are not rate limited.
  }
}
