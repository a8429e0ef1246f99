import type {
  TypedQueueConfig,
  TypedRateLimiter,
  TypedRateLimitingInterface,
} from "@reconcile/api";
import { DelayingQueue } from "./delaying";

export class RateLimitingQueue<T>
  extends DelayingQueue<T>
  implements TypedRateLimitingInterface<T>
{
  readonly #backoff: TypedRateLimiter<T>;

  constructor(rateLimiter: TypedRateLimiter<T>, config: TypedQueueConfig) {
    super(config);
    this.#backoff = rateLimiter;
  }

  addRateLimited(item: T): void {
    this.addAfter(item, this.#backoff.when(item));
  }

  forget(item: T): void {
    this.#backoff.forget(item);
  }

  numRequeues(item: T): number {
    return this.#backoff.numRequeues(item);
  }
}
