import {
  StatusError,
  isTooManyRequests,
  type Clock,
  type KubernetesObject,
  type List,
  type ListerWatcher,
  type Log,
  type Random,
  type ReflectorStore,
  type Watch,
} from "@reconcile/api";
import { Backoff } from "./backoff";
import { Stop } from "./stop";
import {
  isExpiredError,
  isTooLargeResourceVersionError,
  isWatchErrorRetriable,
} from "./watch_errors";

export interface ReflectorOptions<T extends KubernetesObject> {
  readonly listerWatcher: ListerWatcher<T>;
  /** The informer's queue, which receives all changes. */
  readonly store: ReflectorStore<T>;
  readonly clock: Clock;
  readonly random: Random;
  readonly log?: Pick<Log, "info" | "warn"> | undefined;
}

/** The backoff between attempts, in ms. */
export const reflectorBackoff = {
  duration: 800,
  factor: 2,
  cap: 30_000,
  jitter: 1,
  resetInterval: 120_000,
};

/** Each watch's timeout is a random time between this value and twice this value, in seconds. */
export const minWatchTimeoutSeconds = 300;

/** A watch that ends within this many ms without any event counts as a failure. */
const veryShort = 1_000;

/**
 * Lists, watches from the list's version, and starts over when necessary
 * (tools/cache/reflector.go). Omits paginated lists and WatchList, the stream that replaces the
 * initial list since Kubernetes 1.35.
 */
export class Reflector<T extends KubernetesObject> {
  protected readonly options: ReflectorOptions<T>;
  protected readonly stopping = new Stop();
  readonly #backoff: Backoff;
  #lastSyncResourceVersion = "";
  /** Stage 6. Whether the server rejected the last version as expired or too large. */
  #lastVersionUnavailable = false;

  constructor(options: ReflectorOptions<T>) {
    this.options = options;
    const { clock, random } = options;
    this.#backoff = new Backoff({ clock, random, ...reflectorBackoff });
  }

  async run(): Promise<void> {
    while (!this.stopping.stopped) {
      try {
        await this.#listAndWatch();
      } catch (error) {
        this.options.log?.warn(`Failed to list or watch: ${messageOf(error)}`);
      }
      await this.#backOff();
    }
  }

  stop(): void {
    this.stopping.stop();
  }

  lastSyncResourceVersion(): string {
    return this.#lastSyncResourceVersion;
  }

  async #listAndWatch(): Promise<void> {
    if (await this.#list()) await this.watch();
  }

  /**
   * Replaces the store's contents with a fresh list. Resolves to false if the Reflector was stopped
   * in the meantime.
   */
  async #list(): Promise<boolean> {
    // Stage 6: the result may come from the first request or from a second one.
    let list: List<T> | undefined;
    // Stage 6: the server may refuse the version.
    try {
      // Stage 1: this request is usually the only one.
      list = await this.#request(this.#relistResourceVersion());
    } catch (error) {
      if (!isExpiredError(error) && !isTooLargeResourceVersionError(error)) throw error;
      // Retry immediately without a version, to get the latest state.
      this.#lastVersionUnavailable = true;
      list = await this.#request(this.#relistResourceVersion());
    }
    // Stage 8: there is no result if the Reflector was stopped.
    if (list === undefined) return false;
    // Stage 6: the new list has a usable version.
    this.#lastVersionUnavailable = false;
    const version = list.metadata?.resourceVersion ?? "";
    this.options.log?.info(`listed ${list.items.length} at version ${version}`);
    this.options.store.replace(list.items, version);
    this.#lastSyncResourceVersion = version;
    return true;
  }

  #request(resourceVersion: string): Promise<List<T> | undefined> {
    return this.stopping.orStopped(this.options.listerWatcher.list({ resourceVersion }));
  }

  /**
   * Stage 5. Returns the minimum version for the next list. It is never older than the last version
   * seen, so the store cannot go back in time.
   */
  #relistResourceVersion(): string {
    // Stage 6: an empty version asks for the latest state.
    if (this.#lastVersionUnavailable) return "";
    // The first list asks for "0", which lets the server respond from its cache at any version.
    return this.#lastSyncResourceVersion === "" ? "0" : this.#lastSyncResourceVersion;
  }

  /** Keeps watching from the last version until an error requires a relist. */
  protected async watch(): Promise<void> {
    while (!this.stopping.stopped) {
      const start = this.options.clock.now();
      // Stage 7: some failures do not need a relist.
      try {
        const watch = await this.#open();
        if (watch === undefined) return;
        try {
          await this.#handle(watch, start);
        } catch (error) {
          // The open watch has failed. After a 429, the version is still valid, so watch again.
          // After any other error, return, so that `run` backs off and relists.
          if (!isTooManyRequests(error)) {
            this.options.log?.warn(`Watch ended: ${messageOf(error)}`);
            return;
          }
          await this.#backOff();
        }
      } catch (error) {
        // The watch could not be opened. Retry it only if the server was busy or unreachable.
        if (!isWatchErrorRetriable(error)) throw error;
        await this.#backOff();
      }
    }
  }

  async #open(): Promise<Watch<T> | undefined> {
    const opening = this.options.listerWatcher.watch({
      resourceVersion: this.#lastSyncResourceVersion,
      // Stage 3: the timeout is random, so that clients do not all reconnect at the same time.
      timeoutSeconds: Math.floor(minWatchTimeoutSeconds * (1 + this.options.random.next())),
      // Stage 3: bookmarks keep the version of a quiet watch from expiring.
      allowWatchBookmarks: true,
    });
    const watch = await this.stopping.orStopped(opening);
    // Stage 8: if the Reflector was stopped in the meantime, close the watch when it opens.
    if (watch === undefined)
      void opening.then(
        (late) => late.stop(),
        () => {},
      );
    return watch;
  }

  /** Forwards the watch's events to the store until it ends. Throws the error in an ERROR event. */
  async #handle(watch: Watch<T>, start: number): Promise<void> {
    const { clock, store } = this.options;
    // Stage 8: stopping the watch ends a pending `next`.
    const cancel = this.stopping.onStop(() => watch.stop());
    // Stage 7: a watch with any event is never too short.
    let events = 0;
    // Stage 8: clean up however the watch ends.
    try {
      // Stage 2: every event also advances the version.
      for (;;) {
        const event = await watch.next();
        if (event === undefined || this.stopping.stopped) break;
        if (event.type === "ERROR") throw new StatusError(event.object);
        switch (event.type) {
          case "ADDED":
            store.add(event.object);
            break;
          case "MODIFIED":
            store.update(event.object);
            break;
          case "DELETED":
            store.delete(event.object);
            break;
          // A bookmark only advances the version.
          case "BOOKMARK":
            break;
        }
        this.#lastSyncResourceVersion = event.object.metadata?.resourceVersion ?? "";
        // Stage 7: bookmarks count too.
        events += 1;
      }
    } finally {
      cancel();
      watch.stop();
    }
    // Stage 7: treat a very short, empty watch as an error, because reopening it at once could
    // flood the server.
    if (events === 0 && clock.now() - start < veryShort && !this.stopping.stopped)
      throw new Error("very short watch: it ended at once, and no event came");
  }

  #backOff(): Promise<void> {
    return this.stopping.sleep(this.options.clock, this.#backoff.step());
  }
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
