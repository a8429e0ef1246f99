import type { Clock, GetResult, TypedInterface, TypedQueueConfig } from "@reconcile/api";
import { Condition } from "./condition";
import { QueueMetrics } from "./metrics";

/**
 * client-go's first-in, first-out work queue (util/workqueue/queue.go). An item is queued at most
 * once, and only one worker processes it at a time.
 */
export class Queue<T> implements TypedInterface<T> {
  protected readonly clock: Clock;
  protected readonly metrics: QueueMetrics<T>;

  /**
   * The ordered list of items that are ready for a worker. An item is in this list exactly when it
   * is dirty and not being processed.
   */
  protected readonly queue = new Fifo<T>();
  /**
   * Every item that needs to be processed: the items in `queue`, and the items that were added
   * again while a worker was processing them.
   */
  protected readonly dirty = new Set<T>();
  /** Every item that a worker has taken and not finished yet. */
  protected readonly processing = new Set<T>();

  /** Wakes the workers in `get` when an item is queued or a shutdown begins. */
  readonly #ready = new Condition();
  /** Stage 5. Wakes a drain when `processing` becomes empty, or when `shutDown` cancels it. */
  readonly #drained = new Condition();
  /** Stage 4. Whether a shutdown has begun. */
  #shuttingDown = false;
  /** Stage 5. Whether a drain should keep waiting. */
  #draining = false;

  constructor(config: TypedQueueConfig) {
    this.clock = config.clock;
    this.metrics = new QueueMetrics(config);
  }

  add(item: T): void {
    if (this.#shuttingDown || this.dirty.has(item)) return;
    // Stage 3: only an item that was not dirty yet counts as an add.
    this.metrics.add(item);
    this.dirty.add(item);
    // A worker is processing this item. Queuing it now would let a second worker take it, so `done`
    // queues it later.
    if (this.processing.has(item)) return;
    this.#enqueue(item);
  }

  len(): number {
    return this.queue.length;
  }

  async get(): Promise<GetResult<T>> {
    // Stage 2: check again after each wake-up, because another worker may have been faster.
    while (this.queue.length === 0 && !this.#shuttingDown) await this.#ready.wait();
    // Stage 4: only a shutdown ends the wait while the list is empty.
    if (this.queue.length === 0) return { shutdown: true };

    const item = this.queue.shift();
    // Stage 3: the item's time in the queue ends here.
    this.metrics.get(item);
    this.processing.add(item);
    // Clear the dirty mark before the work begins. An `add` during the work can then set it again,
    // so that change is not lost.
    this.dirty.delete(item);
    return { item, shutdown: false };
  }

  done(item: T): void {
    // Stage 3: the work ends here, even if the item is queued again.
    this.metrics.done(item);
    this.processing.delete(item);
    if (this.dirty.has(item)) this.#enqueue(item);
    // Stage 5: a drain may be waiting for this item.
    else if (this.processing.size === 0) this.#drained.broadcast();
  }

  shutDown(): void {
    this.#beginShutDown({ drain: false });
  }

  /**
   * Stage 5. Shuts down, and waits until no item is being processed. Like client-go, it does not
   * wait for items that are only queued, because there may be no worker left to take them.
   */
  async shutDownWithDrain(): Promise<void> {
    this.#beginShutDown({ drain: true });
    // Check again after each wake-up, because a worker may have taken another item since its
    // `done`.
    while (this.processing.size !== 0 && this.#draining) await this.#drained.wait();
  }

  shuttingDown(): boolean {
    return this.#shuttingDown;
  }

  #beginShutDown({ drain }: { drain: boolean }): void {
    // Stage 5: a plain shutdown cancels a drain.
    this.#draining = drain;
    this.#shuttingDown = true;
    this.metrics.stop();
    this.#ready.broadcast();
    // Stage 5: a canceled drain has to wake up.
    this.#drained.broadcast();
  }

  #enqueue(item: T): void {
    this.queue.push(item);
    // Stage 2: one item needs only one worker.
    this.#ready.signal();
  }
}

/**
 * A first-in, first-out list. An array's `shift` may move all remaining items, so this class
 * advances an index instead.
 */
class Fifo<T> {
  #items: T[] = [];
  #head = 0;

  get length(): number {
    return this.#items.length - this.#head;
  }

  push(item: T): void {
    this.#items.push(item);
  }

  /** Removes and returns the oldest item. The list must not be empty. */
  shift(): T {
    const item = this.#items[this.#head] as T;
    this.#head += 1;
    // Drop the items that were already taken once they fill half of the array. Copying this rarely
    // keeps the average cost of `shift` constant.
    if (this.#head * 2 >= this.#items.length) {
      this.#items = this.#items.slice(this.#head);
      this.#head = 0;
    }
    return item;
  }

  [Symbol.iterator](): IterableIterator<T> {
    return this.#items.slice(this.#head).values();
  }
}
