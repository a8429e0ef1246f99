import type {
  DeletedFinalStateUnknown,
  ResourceEventHandler,
  ResourceEventHandlerRegistration,
} from "@reconcile/api";
import { Condition } from "./condition";

/** A pending call to a handler. */
export type Notification<T> =
  | { readonly type: "add"; readonly newObj: T; readonly isInInitialList: boolean }
  | { readonly type: "update"; readonly oldObj: T; readonly newObj: T }
  | { readonly type: "delete"; readonly oldObj: T | DeletedFinalStateUnknown<T> };

/**
 * Delivers notifications to one handler, one at a time, at the handler's own pace
 * (`processorListener` in tools/cache/shared_informer.go).
 */
export class ProcessorListener<T> implements ResourceEventHandlerRegistration {
  /**
   * Notifications that have not been delivered yet. The buffer is unbounded, so `add` never blocks.
   */
  protected readonly pendingNotifications: Notification<T>[] = [];
  readonly #handler: ResourceEventHandler<T>;
  readonly #upstreamHasSynced: () => boolean;
  readonly #changed = new Condition();
  /** The number of initial-list notifications that the handler has not finished processing. */
  #initial = 0;
  #stopped = false;

  /**
   * @param upstreamHasSynced returns whether all notifications for the initial list have been added
   */
  constructor(handler: ResourceEventHandler<T>, upstreamHasSynced: () => boolean) {
    this.#handler = handler;
    this.#upstreamHasSynced = upstreamHasSynced;
  }

  add(notification: Notification<T>): void {
    if (this.#stopped) return;
    if (notification.type === "add" && notification.isInInitialList) this.#initial += 1;
    this.pendingNotifications.push(notification);
    this.#changed.signal();
  }

  /**
   * Calls the handler until `stop` is called. Rejects if the handler throws, which ends the
   * program, as a panic does in Go.
   */
  async run(): Promise<void> {
    while (!this.#stopped) {
      const notification = this.pendingNotifications.shift();
      if (notification === undefined) await this.#changed.wait();
      else await this.#call(notification);
    }
  }

  /**
   * Stops accepting notifications and drops the pending ones. `run` resolves when the current call
   * returns.
   */
  stop(): void {
    this.#stopped = true;
    this.#changed.broadcast();
  }

  hasSynced(): boolean {
    return this.#upstreamHasSynced() && this.#initial === 0;
  }

  async #call(notification: Notification<T>): Promise<void> {
    switch (notification.type) {
      case "add":
        await this.#handler.onAdd(notification.newObj, notification.isInInitialList);
        if (notification.isInInitialList) this.#initial -= 1;
        break;
      case "update":
        await this.#handler.onUpdate(notification.oldObj, notification.newObj);
        break;
      case "delete":
        await this.#handler.onDelete(notification.oldObj);
        break;
    }
  }
}
