import type { Clock, KubernetesObject, Watch, WatchEvent } from "@reconcile/api";
import type { WatchCacheEvent } from "./watch_cache_event";

export interface CacheWatcherOptions<T extends KubernetesObject> {
  /** The events that the client receives first. They do not count toward chanSize. */
  readonly initial: readonly WatchEvent<T>[];
  /** The version that the client has reached once it has the initial events. */
  readonly resourceVersion: number;
  /** The maximum number of unread events to buffer. */
  readonly chanSize: number;
  /** Only objects whose keys have this prefix are watched. */
  readonly key: string;
  readonly selected: (object: T) => boolean;
  /** Called once when the watch ends, whichever side ends it. */
  readonly forget: () => void;
}

/** Stage 3. One client's watch, with its buffer of unread events. */
export class CacheWatcher<T extends KubernetesObject> implements Watch<T> {
  // Keep this field's name so that the trace viewer can show it.
  protected readonly input: WatchEvent<T>[] = [];
  readonly #options: CacheWatcherOptions<T>;

  constructor(options: CacheWatcherOptions<T>) {
    this.#options = options;
  }

  /**
   * Buffers a change for the client, if it matches the selector. Returns false, without buffering
   * it, if the buffer is full. Always returns true after the watch has ended.
   */
  add(event: WatchCacheEvent<T>): boolean {
    throw new Error("not written yet: CacheWatcher.add");
  }

  /**
   * Like `add`, but for a bookmark. Skips it if the client has already been sent a newer version.
   */
  addBookmark(bookmark: T, resourceVersion: number): boolean {
    throw new Error("not written yet: CacheWatcher.addBookmark");
  }

  /** Waits until the client reads an event or the watch ends, for at most `ms` milliseconds. */
  waitForRoom(clock: Clock, ms: number): Promise<void> {
    throw new Error("not written yet: CacheWatcher.waitForRoom");
  }

  async next(): Promise<WatchEvent<T> | undefined> {
    throw new Error("not written yet: CacheWatcher.next");
  }

  /** Ends the watch from the client's side. Buffered events are discarded. */
  stop(): void {
    throw new Error("not written yet: CacheWatcher.stop");
  }

  /** Ends the watch from the server's side. Buffered events can still be read. */
  close(): void {
    throw new Error("not written yet: CacheWatcher.close");
  }
}

/**
 * Converts a change into the event that this watcher should receive. Returns undefined if the
 * change is not relevant to it.
 */
export function toWatchEvent<T extends KubernetesObject>(
  event: WatchCacheEvent<T>,
  { key, selected }: Pick<CacheWatcherOptions<T>, "key" | "selected">,
): WatchEvent<T> | undefined {
  throw new Error("not written yet: toWatchEvent");
}
