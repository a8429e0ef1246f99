import type {
  EtcdEvent,
  KeyRange,
  Timer,
  WatchChan,
  WatchCreateRequest,
  Watcher,
} from "@reconcile/api";
import { WatchChannel } from "./channel";
import { contains } from "./key_range";
import type { StoredKeyValue } from "./backend";
import { TxnStore } from "./txn";

/** The state of one active watch. */
export interface Watching {
  readonly range: KeyRange;
  /** Whether events should include the key's previous value. */
  readonly prevKv: boolean;
  /** The next revision that the watcher needs. */
  minRevision: number;
  readonly channel: WatchChannel;
}

/** The longest time between two attempts to catch up unsynced watchers, in milliseconds. */
export const resyncPeriod = 100;
/** The maximum number of unsynced watchers that are served in one round. */
export const maxWatchersPerSync = 512;
/** The maximum number of revisions in one response to an unsynced watcher. */
const maxRevisionsPerResponse = 1000;

/**
 * A store that can be watched (etcd's server/storage/mvcc/watchable_store.go). Watchers are in two
 * groups. Synced watchers are up to date, and get each change as it happens. Unsynced watchers are
 * behind, because they started in the past or because their channel was full. A timer sends them
 * events from the backend until they have caught up.
 *
 * etcd has a third group, the victims, for which it keeps the events that it could not send. Here
 * such a watcher simply becomes unsynced.
 */
export class WatchableStore extends TxnStore implements Watcher {
  readonly synced = new Set<Watching>();
  readonly unsynced = new Set<Watching>();
  #resync: Timer | undefined;

  watch({ startRevision = 0, prevKv = false, ...request }: WatchCreateRequest): WatchChan {
    // Stage 13: an empty key stands for the smallest one.
    const range = request.key === "" ? { ...request, key: "\0" } : request;
    const channel = new WatchChannel(() => this.#forget(watching));
    const watching: Watching = { range, prevKv, minRevision: startRevision, channel };

    const next = this.currentRevision + 1;
    // etcd refuses both cases: it reports a negative start revision as compacted, and a range that
    // ends before it begins as an empty watcher range.
    if (startRevision < 0 || !contains(range, range.key)) {
      // Stage 13: the watch is canceled immediately.
      this.#end(watching, 0);
    } else if (startRevision === 0 || startRevision >= next) {
      watching.minRevision = Math.max(startRevision, next);
      this.synced.add(watching);
    } else {
      // Stage 8: the watch starts in the past.
      this.#fallBehind(watching);
    }
    return channel;
  }

  protected override committed(events: readonly EtcdEvent[]): void {
    super.committed(events);
    const revision = this.currentRevision;
    for (const watching of [...this.synced]) {
      if (watching.minRevision > revision) continue;
      const wanted = events.filter(({ kv }) => contains(watching.range, kv.key));
      if (wanted.length === 0) continue;
      watching.minRevision = revision;
      if (this.#send(watching, wanted)) watching.minRevision = revision + 1;
      else this.#fallBehind(watching);
    }
  }

  /** Stage 13. Marks a watcher as unsynced, and starts the timer that will catch it up. */
  #fallBehind(watching: Watching): void {
    this.synced.delete(watching);
    this.unsynced.add(watching);
    this.#resync ??= this.clock.setTimer(resyncPeriod, () => {
      this.#resync = undefined;
      this.#syncWatchers();
    });
  }

  /**
   * Sends unsynced watchers the events that they have missed. A watcher that is still behind moves
   * to the end of the line, so that the others get a turn first.
   */
  #syncWatchers(): void {
    const chosen = [...this.unsynced].slice(0, maxWatchersPerSync);
    const stored = this.backend.since(Math.min(...chosen.map(({ minRevision }) => minRevision)));
    for (const watching of chosen) {
      this.unsynced.delete(watching);
      if (watching.minRevision < this.compactRevision) {
        if (!this.#end(watching, this.compactRevision)) this.#fallBehind(watching);
      } else if (this.#catchUp(watching, stored)) {
        this.synced.add(watching);
      } else {
        this.#fallBehind(watching);
      }
    }
    const [waiting] = this.unsynced;
    if (waiting !== undefined) this.#fallBehind(waiting);
  }

  /** Stage 8. Sends the missed events in one response. Returns whether the watcher is now up to date. */
  #catchUp(watching: Watching, stored: readonly StoredKeyValue[]): boolean {
    const missed = stored.filter(
      ({ revision, kv }) =>
        revision.main >= watching.minRevision && contains(watching.range, kv.key),
    );
    const revisions = [...new Set(missed.map(({ revision }) => revision.main))];
    const next = revisions[maxRevisionsPerResponse] ?? this.currentRevision + 1;
    const events = missed
      .filter(({ revision }) => revision.main < next)
      .map((record) => this.#eventOf(record));
    if (events.length > 0 && !this.#send(watching, events)) return false;
    watching.minRevision = next;
    return next > this.currentRevision;
  }

  #send({ channel, prevKv }: Watching, events: readonly EtcdEvent[]): boolean {
    return channel.send({
      header: { revision: this.currentRevision },
      events: prevKv ? events : events.map(({ type, kv }) => ({ type, kv })),
      canceled: false,
      compactRevision: 0,
    });
  }

  /**
   * Sends a final response that cancels the watch, and closes the channel. Returns false if the
   * channel is full.
   */
  #end({ channel }: Watching, compactRevision: number): boolean {
    const sent = channel.send({
      header: { revision: this.currentRevision },
      events: [],
      canceled: true,
      compactRevision,
    });
    if (sent) channel.close();
    return sent;
  }

  /** Stage 13. Removes a watcher whose client has canceled it. */
  #forget(watching: Watching): void {
    this.synced.delete(watching);
    this.unsynced.delete(watching);
  }

  #eventOf({ kv, tombstone }: StoredKeyValue): EtcdEvent {
    const before = kv.modRevision - 1;
    const prevKv =
      before >= this.compactRevision
        ? this.rangeAt({ key: kv.key, revision: before }, this.currentRevision).kvs[0]
        : undefined;
    return { type: tombstone ? "DELETE" : "PUT", kv, ...(prevKv && { prevKv }) };
  }
}
