import type { EtcdEvent, KeyRange, WatchChan, WatchCreateRequest, Watcher } from "@reconcile/api";
import { WatchChannel } from "./channel";
import { contains } from "./key_range";
import { TxnStore } from "./txn";

/** An open watch. */
export interface Watching {
  readonly range: KeyRange;
  /** Whether the client asked for the state before each change. */
  readonly prevKv: boolean;
  /** The first revision that the client has not been sent yet. */
  minRevision: number;
  readonly channel: WatchChannel;
}

/** The maximum time between catch-up attempts for a watcher that is behind, in milliseconds. */
const resyncPeriod = 100;

/** Stage 6. A store that can be watched. */
export class WatchableStore extends TxnStore implements Watcher {
  // Watchers are kept in two groups, as in etcd. You may change this, but the trace shows the
  // watchers only if the fields keep these names.

  /** Watchers that are up to date. */
  readonly synced = new Set<Watching>();
  /**
   * Watchers that are behind, because they started at a past revision or their channel was full.
   */
  readonly unsynced = new Set<Watching>();

  watch(request: WatchCreateRequest): WatchChan {
    const channel = new WatchChannel(() => {
      // The client has canceled the watch.
    });
    throw new Error("not written yet: WatchableStore.watch");
  }

  protected override committed(events: readonly EtcdEvent[]): void {
    super.committed(events);
  }
}
