import type { Clock, TypedRateLimiter } from "@reconcile/api";

/**
 * Stage 8. Returns a delay of `baseDelay` × 2^failures milliseconds, but at most `maxDelay`.
 * Failures are counted per item.
 */
export class ItemExponentialFailureRateLimiter<T> implements TypedRateLimiter<T> {
  readonly #baseDelay: number;
  readonly #maxDelay: number;

  constructor(baseDelay: number, maxDelay: number) {
    this.#baseDelay = baseDelay;
    this.#maxDelay = maxDelay;
  }

  when(item: T): number {
    throw new Error("not written yet: ItemExponentialFailureRateLimiter.when");
  }

  forget(item: T): void {
    throw new Error("not written yet: ItemExponentialFailureRateLimiter.forget");
  }

  numRequeues(item: T): number {
    throw new Error("not written yet: ItemExponentialFailureRateLimiter.numRequeues");
  }
}

/**
 * Stage 8. Returns `fastDelay` for an item's first `maxFastAttempts` failures, then `slowDelay`.
 */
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
    throw new Error("not written yet: ItemFastSlowRateLimiter.when");
  }

  forget(item: T): void {
    this.#failures.delete(item);
  }

  numRequeues(item: T): number {
    return this.#failures.get(item) ?? 0;
  }
}

/**
 * Stage 10. A token bucket that all items share. It starts with `burst` tokens, never holds more,
 * and gains `qps` tokens per second. Each call takes a token. If none is left, the call reserves a
 * future token and returns the time until it arrives.
 */
export class BucketRateLimiter<T> implements TypedRateLimiter<T> {
  readonly #clock: Clock;
  readonly #qps: number;
  readonly #burst: number;

  constructor(clock: Clock, qps: number, burst: number) {
    this.#clock = clock;
    this.#qps = qps;
    this.#burst = burst;
  }

  when(_item: T): number {
    throw new Error("not written yet: BucketRateLimiter.when");
  }

  /** A bucket does not count per item, so there is nothing to do. */
  forget(_item: T): void {}

  numRequeues(_item: T): number {
    return 0;
  }
}

/** Stage 11. Asks several limiters, and returns the longest delay. */
export class MaxOfRateLimiter<T> implements TypedRateLimiter<T> {
  readonly #limiters: readonly TypedRateLimiter<T>[];

  constructor(...limiters: TypedRateLimiter<T>[]) {
    this.#limiters = limiters;
  }

  when(item: T): number {
    throw new Error("not written yet: MaxOfRateLimiter.when");
  }

  forget(item: T): void {
    throw new Error("not written yet: MaxOfRateLimiter.forget");
  }

  numRequeues(item: T): number {
    throw new Error("not written yet: MaxOfRateLimiter.numRequeues");
  }
}

/**
 * Stage 11. The default limiter for controllers. It returns the longer of two delays: a per-item
 * backoff that doubles from 5 ms to 1000 s, and a shared bucket of 100 tokens that gains 10 per
 * second.
 */
export function defaultControllerRateLimiter<T>(clock: Clock): TypedRateLimiter<T> {
  throw new Error("not written yet: defaultControllerRateLimiter");
}
