// The typed work queue of client-go (util/workqueue/{queue,delaying_queue,rate_limiting_queue}.go) as interfaces.
import type { Clock } from "@/lib/sim/capabilities";
import type { MetricsProvider } from "./metrics";

/**
 * The result of `TypedInterface.get`: an item to process, or a signal that the queue has shut down.
 */
export type GetResult<T> =
  | { readonly item: T; readonly shutdown: false }
  | { readonly item?: undefined; readonly shutdown: true };

/**
 * A work queue. Event handlers `add` keys to it. Workers `get` them, reconcile, and call `done`:
 *
 * ```ts
 * for (;;) {
 * const { item, shutdown } = await queue.get();
 * if (shutdown) return;
 * try { await reconcile(item); } finally { queue.done(item); }
 * }
 * ```
 *
 * It makes two guarantees:
 * - **an item is in the queue at most once**, however often it is added before a worker takes it;
 * - **an item is processed by at most one worker at a time.** If it is added while a worker has it,
 * it is queued again when that worker calls `done`.
 *
 * Items are compared as the keys of a `Set` are. In practice they are strings such as `"default/nginx"`.
 */
export interface TypedInterface<T> {
  /** Marks the item as needing work. Does nothing if it is marked already, or after a shutdown began. */
  add(item: T): void;

  /** How many items are ready to be taken. Items being worked on, and items that wait for a later time, do not count. */
  len(): number;

  /**
   * Waits for an item, and returns the oldest. `shutdown: true` means that the queue is shut down
   * **and** empty, so the worker should exit. Call `done` for every item that you get.
   */
  get(): Promise<GetResult<T>>;

  /** Marks the item as processed. If it was added again in the meantime, it is queued now. */
  done(item: T): void;

  /**
   * Ignores all later adds. Workers still get the queued items, and then `shutdown: true`. Safe to
   * call more than once.
   */
  shutDown(): void;

  /**
   * Like `shutDown`, but resolves when the workers have finished all queued and in-progress items,
   * including those added again during processing. A later `shutDown` ends the wait immediately.
   */
  shutDownWithDrain(): Promise<void>;

  /** True from the first `shutDown` or `shutDownWithDrain` on. */
  shuttingDown(): boolean;
}

/** A work queue that can add an item later: to retry after a failure without spinning, or to look again at a deadline. */
export interface TypedDelayingInterface<T> extends TypedInterface<T> {
  /**
   * Adds the item after `duration` milliseconds, or immediately if `duration <= 0`. Nothing is
   * added after a shutdown has begun. An item that is already waiting keeps the **earlier** of its
   * two times.
   */
  addAfter(item: T, duration: number): void;
}

/** Decides how long an item has to wait before its next try. */
export interface TypedRateLimiter<T> {
  /**
   * Records one more failure of the item, and returns the delay before its next retry, in
   * milliseconds.
   */
  when(item: T): number;

  /** Stops tracking the item, because it succeeded or was abandoned. */
  forget(item: T): void;

  /** How many failures were counted since the item was last forgotten. */
  numRequeues(item: T): number;
}

/** A work queue whose retries are delayed by a `TypedRateLimiter`. Controllers use this one. */
export interface TypedRateLimitingInterface<T> extends TypedDelayingInterface<T> {
  /** Adds the item as soon as the rate limiter allows it. */
  addRateLimited(item: T): void;

  /**
   * Makes the rate limiter forget the item's failures. This affects only the limiter, so the worker
   * must still call `TypedInterface.done`.
   */
  forget(item: T): void;

  /** How often the item was added by `addRateLimited` since it was last forgotten. */
  numRequeues(item: T): number;
}

/** The options that every queue takes. */
export interface TypedQueueConfig {
  /** The queue's only source of time. */
  readonly clock: Clock;
  /** The queue's name in metrics. Without a name nothing is measured. */
  readonly name?: string;
  /** Where the metrics come from. Without a provider nothing is measured. */
  readonly metricsProvider?: MetricsProvider;
}
