import type { Clock, RequestRateLimiter } from "@reconcile/api";

/**
 * Stage 3. A bucket of at most `burst` tokens that starts full and gains `qps`
 * tokens a second, evenly. A caller that takes a token in advance has to wait
 * until it arrives.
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
    // As long as this is empty, no request has to wait.
  }
}
