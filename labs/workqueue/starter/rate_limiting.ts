import type {
  TypedQueueConfig,
  TypedRateLimiter,
  TypedRateLimitingInterface,
} from "@reconcile/api";
import { DelayingQueue } from "./delaying";

/** Stage 9. A delaying queue that gets its delays from a rate limiter. */
export class RateLimitingQueue<T>
  extends DelayingQueue<T>
  implements TypedRateLimitingInterface<T>
{
  readonly #rateLimiter: TypedRateLimiter<T>;

  constructor(rateLimiter: TypedRateLimiter<T>, config: TypedQueueConfig) {
    super(config);
    this.#rateLimiter = rateLimiter;
  }

  addRateLimited(item: T): void {
    throw new Error("not written yet: RateLimitingQueue.addRateLimited");
  }

  forget(item: T): void {
    throw new Error("not written yet: RateLimitingQueue.forget");
  }

  numRequeues(item: T): number {
    throw new Error("not written yet: RateLimitingQueue.numRequeues");
  }
}
