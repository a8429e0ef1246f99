import type { Timer, TypedDelayingInterface } from "@reconcile/api";
import { Heap, type HeapItem } from "./heap";
import { Queue } from "./queue";

/** An item that will be added later. */
interface WaitFor<T> extends HeapItem {
  readonly item: T;
  /** When it will be added, in milliseconds of virtual time. */
  readyAt: number;
}

/** Stage 6. A work queue that can add an item later. */
export class DelayingQueue<T> extends Queue<T> implements TypedDelayingInterface<T> {
  /** The waiting items, earliest first. Keep this field's name so that the trace can show them. */
  protected readonly waiting = new Heap<WaitFor<T>>((a, b) => a.readyAt < b.readyAt);
  /** A timer that a shutdown stops, for a design that needs only one. */
  #timer: Timer | undefined;

  addAfter(item: T, duration: number): void {
    throw new Error("not written yet: DelayingQueue.addAfter");
  }

  override shutDown(): void {
    super.shutDown();
    this.#timer?.stop();
  }

  override shutDownWithDrain(): Promise<void> {
    this.#timer?.stop();
    return super.shutDownWithDrain();
  }
}
