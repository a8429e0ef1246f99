import type { EtcdEvent, KeyRange, WatchChan, WatchCreateRequest, Watcher } from "@reconcile/api";
import type { StoredKeyValue } from "./backend";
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

/** Stage 7. A store that can be watched. */
export class WatchableStore extends TxnStore implements Watcher {
  // Watchers are kept in two groups, as in etcd. You may change this, but the trace shows the
  // watchers only if the fields keep these names.

  /** Watchers that are up to date. */
  readonly synced = new Set<Watching>();
  /**
   * Watchers that are behind, because they started at a past revision or their channel was full.
   */
  readonly unsynced = new Set<Watching>();

  watch({ startRevision = 0, prevKv = false, ...request }: WatchCreateRequest): WatchChan {
    const channel = new WatchChannel(() => {
      // Stage 13: the client has canceled the watch.
    });
    throw new Error("not written yet: WatchableStore.watch");
  }

  /** Called after each write transaction, with its changes. They always include `prevKv`. */
  protected override committed(events: readonly EtcdEvent[]): void {
    super.committed(events);
  }

  /**
   * Sends events in one response, with `prevKv` only if the client asked for it. Returns false if
   * the channel is full.
   */
  #send({ channel, prevKv }: Watching, events: readonly EtcdEvent[]): boolean {
    return channel.send({
      header: { revision: this.currentRevision },
      events: prevKv ? events : events.map(({ type, kv }) => ({ type, kv })),
      canceled: false,
      compactRevision: 0,
    });
  }

  /** Turns a backend record into an event, with the key's previous state if it can still be read. */
  #eventOf({ kv, tombstone }: StoredKeyValue): EtcdEvent {
    const before = kv.modRevision - 1;
    const prevKv =
      before >= this.compactRevision
        ? this.rangeAt({ key: kv.key, revision: before }, this.currentRevision).kvs[0]
        : undefined;
    return { type: tombstone ? "DELETE" : "PUT", kv, ...(prevKv && { prevKv }) };
  }
}
