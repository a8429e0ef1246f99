import type { Timer, TypedDelayingInterface } from "@reconcile/api";
import { Queue } from "./queue";

/** Each waiting item has a timer of its own, so the clock does the sorting. */
export class DelayingQueue<T> extends Queue<T> implements TypedDelayingInterface<T> {
  readonly #alarms = new Map<T, { readonly due: number; readonly timer: Timer }>();

  addAfter(item: T, duration: number): void {
    if (this.shuttingDown()) return;
    this.metrics.retry();
    if (duration <= 0) return this.add(item);

    const due = this.clock.now() + duration;
    const alarm = this.#alarms.get(item);
    if (alarm && alarm.due <= due) return;
    alarm?.timer.stop();
    const timer = this.clock.setTimer(duration, () => {
      this.#alarms.delete(item);
      this.add(item);
    });
    this.#alarms.set(item, { due, timer });
  }

  protected override close(): void {
    for (const { timer } of this.#alarms.values()) timer.stop();
    this.#alarms.clear();
    super.close();
  }
}
