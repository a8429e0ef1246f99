import type { Clock, TypedRateLimiter } from "@reconcile/api";

/**
 * Returns a delay of `baseDelay` × 2^failures milliseconds, but at most `maxDelay`. Failures are
 * counted per item.
 */
export class ItemExponentialFailureRateLimiter<T> implements TypedRateLimiter<T> {
  readonly #failures = new Map<T, number>();
  readonly #baseDelay: number;
  readonly #maxDelay: number;

  constructor(baseDelay: number, maxDelay: number) {
    this.#baseDelay = baseDelay;
    this.#maxDelay = maxDelay;
  }

  when(item: T): number {
    const failures = this.numRequeues(item);
    this.#failures.set(item, failures + 1);
    // The exponent stops at 1023, because `2 ** 1024` is Infinity, and a `baseDelay` of 0 would
    // then give NaN. `1 << failures` would overflow and turn negative after 31 failures.
    return Math.min(this.#baseDelay * 2 ** Math.min(failures, 1023), this.#maxDelay);
  }

  forget(item: T): void {
    this.#failures.delete(item);
  }

  numRequeues(item: T): number {
    return this.#failures.get(item) ?? 0;
  }
}

/** Returns `fastDelay` for an item's first `maxFastAttempts` failures, then `slowDelay`. */
export class ItemFastSlowRateLimiter<T> implements TypedRateLimiter<T> {
  readonly #failures = new Map<T, number>();
  readonly #fastDelay: number;
  readonly #slowDelay: number;
  readonly #maxFastAttempts: number;

  constructor(fastDelay: number, slowDelay: number, maxFastAttempts: number) {
    this.#fastDelay = fastDelay;
    this.#slowDelay = slowDelay;
    this.#maxFastAttempts = maxFastAttempts;
  }

  when(item: T): number {
    const failures = this.numRequeues(item) + 1;
    this.#failures.set(item, failures);
    return failures <= this.#maxFastAttempts ? this.#fastDelay : this.#slowDelay;
  }

  forget(item: T): void {
    this.#failures.delete(item);
  }

  numRequeues(item: T): number {
    return this.#failures.get(item) ?? 0;
  }
}

/**
 * Stage 10. A token bucket that all items share. It holds up to `burst` tokens, and gains `qps` per
 * second. Each call to `when` takes a token. If none is left, the call reserves a future token and
 * returns the time until it arrives, like `Reserve` in golang.org/x/time/rate. The bucket keeps no
 * state per item, so `forget` does nothing.
 */
export class BucketRateLimiter<T> implements TypedRateLimiter<T> {
  readonly #clock: Clock;
  readonly #qps: number;
  readonly #burst: number;
  /** The number of tokens at the time `#last`. It is negative if future tokens are reserved. */
  #tokens: number;
  #last: number;

  constructor(clock: Clock, qps: number, burst: number) {
    this.#clock = clock;
    this.#qps = qps;
    this.#burst = burst;
    this.#tokens = burst;
    this.#last = clock.now();
  }

  when(_item: T): number {
    const now = this.#clock.now();
    const arrived = ((now - this.#last) * this.#qps) / 1000;
    this.#last = now;
    this.#tokens = Math.min(this.#burst, this.#tokens + arrived) - 1;
    return this.#tokens >= 0 ? 0 : (-this.#tokens * 1000) / this.#qps;
  }

  forget(_item: T): void {}

  numRequeues(_item: T): number {
    return 0;
  }
}

/** Stage 11. Calls every limiter, so that each counts the failure. The longest delay wins. */
export class MaxOfRateLimiter<T> implements TypedRateLimiter<T> {
  readonly #limiters: readonly TypedRateLimiter<T>[];

  constructor(...limiters: TypedRateLimiter<T>[]) {
    this.#limiters = limiters;
  }

  when(item: T): number {
    return Math.max(0, ...this.#limiters.map((limiter) => limiter.when(item)));
  }

  forget(item: T): void {
    for (const limiter of this.#limiters) limiter.forget(item);
  }

  numRequeues(item: T): number {
    return Math.max(0, ...this.#limiters.map((limiter) => limiter.numRequeues(item)));
  }
}

/**
 * The default limiter for controllers. It returns the longer of two delays: a per-item backoff that
 * doubles from 5 ms to 1000 s, and the wait for a token from a shared bucket, which holds 100 and
 * gains 10 per second.
 */
export function defaultControllerRateLimiter<T>(clock: Clock): TypedRateLimiter<T> {
  return new MaxOfRateLimiter(
    new ItemExponentialFailureRateLimiter<T>(5, 1_000_000),
    new BucketRateLimiter<T>(clock, 10, 100),
  );
}
