import type { Clock, GetResult, TypedInterface, TypedQueueConfig } from "@reconcile/api";
import { Condition } from "./condition";
import { QueueMetrics } from "./metrics";

/**
 * Stage 1. A first-in, first-out work queue. An item is queued at most once, and only one worker
 * processes it at a time. Hover over a method (or TypedInterface) to see what it must do.
 */
export class Queue<T> implements TypedInterface<T> {
  protected readonly clock: Clock;
  protected readonly metrics: QueueMetrics<T>;

  // Three collections, as in client-go. You may change them, but the trace
  // shows their contents only if they keep these names.

  /** The items that are ready for workers, in order. */
  protected readonly queue: T[] = [];
  /** Every item that needs to be processed. */
  protected readonly dirty = new Set<T>();
  /** Every item that a worker has taken and not finished yet. */
  protected readonly processing = new Set<T>();

  /** Use this to wait for a change and to signal one. */
  protected readonly changed = new Condition();

  constructor(config: TypedQueueConfig) {
    this.clock = config.clock;
    this.metrics = new QueueMetrics(config);
  }

  add(item: T): void {
    throw new Error("not written yet: Queue.add");
  }

  len(): number {
    throw new Error("not written yet: Queue.len");
  }

  async get(): Promise<GetResult<T>> {
    throw new Error("not written yet: Queue.get");
  }

  done(item: T): void {
    throw new Error("not written yet: Queue.done");
  }

  shutDown(): void {
    throw new Error("not written yet: Queue.shutDown");
  }

  async shutDownWithDrain(): Promise<void> {
    throw new Error("not written yet: Queue.shutDownWithDrain");
  }

  shuttingDown(): boolean {
    throw new Error("not written yet: Queue.shuttingDown");
  }
}
