import type { Timer, TypedDelayingInterface } from "@reconcile/api";
import { Heap, type HeapItem } from "./heap";
import { Queue } from "./queue";

/** An item that will be added later. */
interface WaitFor<T> extends HeapItem {
  readonly item: T;
  /** When the item will be added, in milliseconds of virtual time. */
  readyAt: number;
}

/**
 * A work queue that can add an item later (client-go's util/workqueue/delaying_queue.go). The
 * waiting items are in a heap, and a single timer is set for the earliest one.
 *
 * client-go also checks the heap every 10 s, in case a timer was missed. This version does not,
 * because simulated timers always fire, and a periodic check would keep the simulation running.
 */
export class DelayingQueue<T> extends Queue<T> implements TypedDelayingInterface<T> {
  protected readonly waiting = new Heap<WaitFor<T>>((a, b) => a.readyAt < b.readyAt);
  /** Stage 7. The heap's entry for each waiting item. */
  readonly #waitingByItem = new Map<T, WaitFor<T>>();
  #timer: Timer | undefined;

  addAfter(item: T, duration: number): void {
    if (this.shuttingDown()) return;
    this.metrics.retry();
    if (duration <= 0) {
      this.add(item);
      return;
    }
    this.#insert(item, this.clock.now() + duration);
    this.#setTimer();
  }

  override shutDown(): void {
    super.shutDown();
    this.#timer?.stop();
  }

  override shutDownWithDrain(): Promise<void> {
    this.#timer?.stop();
    return super.shutDownWithDrain();
  }

  /** Stage 7. Puts the item into the heap. If it is already there, the earlier time wins. */
  #insert(item: T, readyAt: number): void {
    const known = this.#waitingByItem.get(item);
    if (known === undefined) {
      // Stage 6: the heap sets `index`.
      const entry = { item, readyAt, index: -1 };
      this.#waitingByItem.set(item, entry);
      // Stage 6: the heap moves the entry to its place.
      this.waiting.push(entry);
    } else if (readyAt < known.readyAt) {
      known.readyAt = readyAt;
      this.waiting.fix(known);
    }
  }

  /** Stage 6. Sets the timer for the earliest item. */
  #setTimer(): void {
    this.#timer?.stop();
    const first = this.waiting.peek();
    if (first === undefined) return;
    this.#timer = this.clock.setTimer(first.readyAt - this.clock.now(), () => {
      this.#addReady();
      this.#setTimer();
    });
  }

  /** Stage 6. Adds every item that is due. */
  #addReady(): void {
    for (
      let first = this.waiting.peek();
      first !== undefined && first.readyAt <= this.clock.now();
      first = this.waiting.peek()
    ) {
      this.waiting.pop();
      // Stage 7: the item can now be delayed again.
      this.#waitingByItem.delete(first.item);
      this.add(first.item);
    }
  }
}
