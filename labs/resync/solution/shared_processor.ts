import type { Clock } from "@reconcile/api";
import type { Notification } from "./processor_listener";
import { determineResyncPeriod, type ResyncListener } from "./resync_listener";

/** All listeners of an informer, and which of them take part in the present resync (`sharedProcessor` of tools/cache/shared_informer.go). */
export class SharedProcessor<T> {
  /**
   * For each listener, whether it takes part in the current resync. The value is true for a new
   * listener.
   */
  protected readonly listeners = new Map<ResyncListener<T>, boolean>();
  readonly #clock: Clock;
  readonly #running = new Set<Promise<void>>();
  #started = false;
  #fail: (error: unknown) => void = () => {};
  #end: () => void = () => {};

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Adds a listener. If `run` has already been called, the listener starts immediately. */
  addListener(listener: ResyncListener<T>): void {
    this.listeners.set(listener, true);
    if (this.#started) this.#start(listener);
  }

  removeListener(listener: ResyncListener<T>): void {
    if (this.listeners.delete(listener)) listener.stop();
  }

  /**
   * @param sync true if the object is unchanged. Only the listeners that take part in the current
   * resync get such a notification.
   */
  distribute(notification: Notification<T>, sync: boolean): void {
    for (const [listener, syncing] of this.listeners) {
      if (!sync || syncing) listener.add(notification);
    }
  }

  /**
   * Whether any listener is due for a resync. Each one that is due takes part in this resync, and
   * schedules its next one.
   */
  shouldResync(): boolean {
    const now = this.#clock.now();
    let needed = false;
    for (const listener of this.listeners.keys()) {
      const due = listener.shouldResync(now);
      this.listeners.set(listener, due);
      if (!due) continue;
      needed = true;
      listener.determineNextResync(now);
    }
    return needed;
  }

  resyncCheckPeriodChanged(resyncCheckPeriod: number): void {
    for (const listener of this.listeners.keys()) {
      listener.setResyncPeriod(
        determineResyncPeriod(listener.requestedResyncPeriod, resyncCheckPeriod),
      );
    }
  }

  /** Runs the listeners, including those that are added later, until `stop` is called. */
  async run(): Promise<void> {
    this.#started = true;
    for (const listener of this.listeners.keys()) this.#start(listener);
    await new Promise<void>((resolve, reject) => {
      this.#end = resolve;
      this.#fail = reject;
    });
    await Promise.all(this.#running);
  }

  stop(): void {
    for (const listener of this.listeners.keys()) listener.stop();
    this.listeners.clear();
    this.#started = false;
    this.#end();
  }

  #start(listener: ResyncListener<T>): void {
    const run = listener
      .run()
      .catch((error: unknown) => this.#fail(error))
      .finally(() => this.#running.delete(run));
    this.#running.add(run);
  }
}
