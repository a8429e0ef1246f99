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

/** Stage 15. Delivers notifications to one handler, at the handler's own pace. */
export class ProcessorListener<T> implements ResourceEventHandlerRegistration {
  /**
   * Notifications that have not been delivered yet. Keep this field's name so that the trace viewer
   * can show it.
   */
  protected readonly pendingNotifications: Notification<T>[] = [];
  protected readonly changed = new Condition();
  protected readonly handler: ResourceEventHandler<T>;
  /** Returns whether all notifications for the initial list have been added. */
  protected readonly upstreamHasSynced: () => boolean;

  constructor(handler: ResourceEventHandler<T>, upstreamHasSynced: () => boolean) {
    this.handler = handler;
    this.upstreamHasSynced = upstreamHasSynced;
  }

  /** Queues a call to the handler. Never waits, and never calls the handler itself. */
  add(notification: Notification<T>): void {
    throw new Error("not written yet: ProcessorListener.add");
  }

  /** Delivers notifications to the handler one at a time, until `stop` is called. */
  async run(): Promise<void> {
    throw new Error("not written yet: ProcessorListener.run");
  }

  /** Stops accepting notifications and drops the pending ones. */
  stop(): void {
    throw new Error("not written yet: ProcessorListener.stop");
  }

  /** True once the informer has synced and the handler has processed the whole initial list. */
  hasSynced(): boolean {
    throw new Error("not written yet: ProcessorListener.hasSynced");
  }
}
