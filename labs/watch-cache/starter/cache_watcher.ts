import type { Clock, KubernetesObject, Watch, WatchEvent } from "@reconcile/api";
import type { WatchCacheEvent } from "./watch_cache_event";

export interface CacheWatcherOptions<T extends KubernetesObject> {
  /** The events that the client gets first. They do not count towards chanSize. */
  readonly initial: readonly WatchEvent<T>[];
  /** After the initial events, the client knows everything up to this version. */
  readonly resourceVersion: number;
  /** How many events may wait for the client. */
  readonly chanSize: number;
  /** Only objects whose keys begin with this are watched. */
  readonly key: string;
  readonly selected: (object: T) => boolean;
  /** Called once when the watch is over, whichever side has ended it. */
  readonly forget: () => void;
}

/** Stage 3. One watch, with the events that the client has not read yet. */
export class CacheWatcher<T extends KubernetesObject> implements Watch<T> {
  // The trace shows this field if it keeps its name.
  protected readonly input: WatchEvent<T>[] = [];
  readonly #options: CacheWatcherOptions<T>;

  constructor(options: CacheWatcherOptions<T>) {
    this.#options = options;
  }

  /**
   * Queues a change for the client, if its selector matches. If there is no
   * room, does nothing and returns false. Returns true once the watch is over.
   */
  add(event: WatchCacheEvent<T>): boolean {
    throw new Error("not written yet: CacheWatcher.add");
  }

  /** The same for a bookmark with that version. Skips it if the client has already been sent something newer. */
  addBookmark(bookmark: T, resourceVersion: number): boolean {
    throw new Error("not written yet: CacheWatcher.addBookmark");
  }

  /** Waits until the client reads something or the watch is over, but at most this many milliseconds. */
  waitForRoom(clock: Clock, ms: number): Promise<void> {
    throw new Error("not written yet: CacheWatcher.waitForRoom");
  }

  async next(): Promise<WatchEvent<T> | undefined> {
    throw new Error("not written yet: CacheWatcher.next");
  }

  /** The client ends the watch. Nothing more can be read. */
  stop(): void {
    throw new Error("not written yet: CacheWatcher.stop");
  }

  /** The server ends the watch. Waiting events can still be read. */
  close(): void {
    throw new Error("not written yet: CacheWatcher.close");
  }
}

/** The event that a watcher gets for a change; undefined if it gets none. */
export function toWatchEvent<T extends KubernetesObject>(
  event: WatchCacheEvent<T>,
  { key, selected }: Pick<CacheWatcherOptions<T>, "key" | "selected">,
): WatchEvent<T> | undefined {
  throw new Error("not written yet: toWatchEvent");
}
