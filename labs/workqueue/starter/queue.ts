import type { Clock, GetResult, TypedInterface, TypedQueueConfig } from "@reconcile/api";
import { Condition } from "./condition";
import { QueueMetrics } from "./metrics";

/**
 * A first-in, first-out work queue. An item is queued at most once, and only one worker processes
 * it at a time. Hover over a method (or TypedInterface) to see what it must do.
 */
export class Queue<T> implements TypedInterface<T> {
  protected readonly clock: Clock;
  /** Stage 3. The numbers that an operator sees. */
  protected readonly metrics: QueueMetrics<T>;

  // Three collections, as in client-go. You may change them, but the trace
  // shows their contents only if they keep these names.

  /** The items that are ready for workers, in order. */
  protected readonly queue = new Fifo<T>();
  /** Every item that needs to be processed. */
  protected readonly dirty = new Set<T>();
  /** Every item that a worker has taken and not finished yet. */
  protected readonly processing = new Set<T>();

  /** Stage 2. Workers can wait on this. */
  readonly #ready = new Condition();

  constructor(config: TypedQueueConfig) {
    this.clock = config.clock;
    this.metrics = new QueueMetrics(config);
  }

  /** Stage 1. Notes that the item needs to be processed. */
  add(item: T): void {
    throw new Error("not written yet: Queue.add");
  }

  /** Stage 1. Counts the items that are ready for workers. */
  len(): number {
    throw new Error("not written yet: Queue.len");
  }

  /** Stage 1. Gives the first item to a worker. */
  async get(): Promise<GetResult<T>> {
    throw new Error("not written yet: Queue.get");
  }

  /** Stage 1. Notes that a worker has finished the item. */
  done(item: T): void {
    throw new Error("not written yet: Queue.done");
  }

  /** Stage 4. Stops accepting items. */
  shutDown(): void {
    throw new Error("not written yet: Queue.shutDown");
  }

  /** Stage 5. Shuts down, and waits for the workers. */
  async shutDownWithDrain(): Promise<void> {
    throw new Error("not written yet: Queue.shutDownWithDrain");
  }

  /** Stage 4. Whether a shutdown has begun. */
  shuttingDown(): boolean {
    throw new Error("not written yet: Queue.shuttingDown");
  }

  /** Puts the item at the end of the list. */
  #enqueue(item: T): void {
    this.queue.push(item);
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
