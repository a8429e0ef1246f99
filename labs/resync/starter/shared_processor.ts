import type { Clock } from "@reconcile/api";
import { Condition } from "./condition";
import type { Notification } from "./processor_listener";
import { determineResyncPeriod, type ResyncListener } from "./resync_listener";

/**
 * Stage 2. Holds an informer's listeners, and tracks which of them take part in the current resync.
 */
export class SharedProcessor<T> {
  /**
   * Maps each listener to whether it takes part in the current resync. The trace shows the
   * listeners' pending notifications if the field keeps this name.
   */
  protected readonly listeners = new Map<ResyncListener<T>, boolean>();
  protected readonly clock: Clock;
  protected readonly changed = new Condition();

  constructor(clock: Clock) {
    this.clock = clock;
  }

  /**
   * Adds a listener, which initially takes part in resyncs. If `run` has already been called, the
   * listener starts immediately.
   */
  addListener(listener: ResyncListener<T>): void {
    throw new Error("not written yet: SharedProcessor.addListener");
  }

  /** Stops and removes a listener. Does nothing if it is not registered. */
  removeListener(listener: ResyncListener<T>): void {
    throw new Error("not written yet: SharedProcessor.removeListener");
  }

  /**
   * Sends a notification to the listeners. `sync` means that the object is unchanged, so only those
   * that take part in the resync get it.
   */
  distribute(notification: Notification<T>, sync: boolean): void {
    throw new Error("not written yet: SharedProcessor.distribute");
  }

  /**
   * Returns whether any listener is due for a resync. Marks the due listeners as taking part, and
   * schedules their next resync.
   */
  shouldResync(): boolean {
    throw new Error("not written yet: SharedProcessor.shouldResync");
  }

  /** Recalculates each listener's period for a new check period. */
  resyncCheckPeriodChanged(resyncCheckPeriod: number): void {
    throw new Error("not written yet: SharedProcessor.resyncCheckPeriodChanged");
  }

  /**
   * Runs all listeners, including those added later, until `stop`. Then waits for all of them to
   * finish.
   */
  async run(): Promise<void> {
    throw new Error("not written yet: SharedProcessor.run");
  }

  stop(): void {
    throw new Error("not written yet: SharedProcessor.stop");
  }
}
