import type { Clock, KubernetesObject, Watch, WatchEvent } from "@reconcile/api";
import type { WatchCacheEvent } from "./watch_cache_event";

export interface CacheWatcherOptions<T extends KubernetesObject> {
  /** The events that the client gets first. They do not count against `chanSize`. */
  readonly initial: readonly WatchEvent<T>[];
  /** The version that the client has reached once it has read the initial events. */
  readonly resourceVersion: number;
  /** The maximum number of events that can be buffered for the client. */
  readonly chanSize: number;
  readonly key: string;
  readonly selected: (object: T) => boolean;
  /** Called once, when the watch is over. */
  readonly forget: () => void;
}

/**
 * One watch, and the events that its client has not read yet
 * (k8s.io/apiserver/pkg/storage/cacher/cache_watcher.go).
 */
export class CacheWatcher<T extends KubernetesObject> implements Watch<T> {
  protected readonly input: WatchEvent<T>[] = [];
  readonly #initial: WatchEvent<T>[];
  readonly #options: CacheWatcherOptions<T>;
  /** All events up to this version have been buffered for the client, or filtered out. */
  #sent: number;
  #stopped = false;
  #wake: (() => void) | undefined;
  #taken: (() => void) | undefined;

  constructor(options: CacheWatcherOptions<T>) {
    this.#options = options;
    this.#sent = options.resourceVersion;
    this.#initial = [...options.initial].reverse();
  }

  add(event: WatchCacheEvent<T>): boolean {
    if (this.#stopped || event.resourceVersion <= this.#options.resourceVersion) return true;
    const told = toWatchEvent(event, this.#options);
    if (told !== undefined && !this.#send(told)) return false;
    this.#sent = event.resourceVersion;
    return true;
  }

  addBookmark(bookmark: T, resourceVersion: number): boolean {
    if (this.#stopped || resourceVersion < this.#sent) return true;
    return this.#send({ type: "BOOKMARK", object: bookmark });
  }

  /** Waits until the buffer has room, or for at most `ms` milliseconds. */
  waitForRoom(clock: Clock, ms: number): Promise<void> {
    return new Promise((resolve) => {
      const done = () => {
        timer.stop();
        this.#taken = undefined;
        resolve();
      };
      const timer = clock.setTimer(ms, done);
      this.#taken = done;
    });
  }

  async next(): Promise<WatchEvent<T> | undefined> {
    for (;;) {
      const event = this.#initial.pop() ?? this.input.shift();
      if (event !== undefined) {
        this.#taken?.();
        return event;
      }
      if (this.#stopped) return undefined;
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
    }
  }

  stop(): void {
    this.#initial.length = 0;
    this.input.length = 0;
    this.close();
  }

  close(): void {
    if (this.#stopped) return;
    this.#stopped = true;
    this.#options.forget();
    this.#wake?.();
    this.#taken?.();
  }

  #send(event: WatchEvent<T>): boolean {
    if (this.input.length >= this.#options.chanSize) return false;
    this.input.push(event);
    this.#wake?.();
    return true;
  }
}

/**
 * Converts a cache event into the event that this watcher should get, if any. With a selector, an
 * object that starts to match is ADDED, and one that stops matching is DELETED.
 */
export function toWatchEvent<T extends KubernetesObject>(
  event: WatchCacheEvent<T>,
  { key, selected }: Pick<CacheWatcherOptions<T>, "key" | "selected">,
): WatchEvent<T> | undefined {
  const { type, object, prevObject, resourceVersion } = event;
  if (!event.key.startsWith(key)) return undefined;
  const is = type !== "DELETED" && selected(object);
  const was = prevObject !== undefined && selected(prevObject);
  if (is) return { type: was ? "MODIFIED" : "ADDED", object };
  if (!was) return undefined;
  return {
    type: "DELETED",
    object: {
      ...prevObject,
      metadata: { ...prevObject.metadata, resourceVersion: String(resourceVersion) },
    },
  };
}
