import type { Clock, TypedRateLimiter } from "@reconcile/api";

/** Stage 8. An item's delay doubles with each failure, from `baseDelay` up to `maxDelay`. */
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
 * Stage 10. A token bucket that all items share. It allows `burst` retries at once, and `qps` a
 * second in the long run.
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

/** Stage 11. Makes several limiters act as one. */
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

/** Stage 11. The limiter that client-go's controllers use by default. */
export function defaultControllerRateLimiter<T>(clock: Clock): TypedRateLimiter<T> {
  throw new Error("not written yet: defaultControllerRateLimiter");
}
