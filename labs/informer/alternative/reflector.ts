import {
  StatusError,
  isTooManyRequests,
  type Clock,
  type KubernetesObject,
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
  readonly store: ReflectorStore<T>;
  readonly clock: Clock;
  readonly random: Random;
  readonly log?: Pick<Log, "info" | "warn"> | undefined;
}

/** The request to send next, and whether to back off first. */
interface Next {
  readonly request: "list" | "list newest" | "watch";
  readonly backOff?: boolean;
}

const storeMethods = { ADDED: "add", MODIFIED: "update", DELETED: "delete" } as const;

/** A state machine: the outcome of each request names the next one. */
export class Reflector<T extends KubernetesObject> {
  readonly #options: ReflectorOptions<T>;
  readonly #done = new Stop();
  #version = "";

  constructor(options: ReflectorOptions<T>) {
    this.#options = options;
  }

  async run(): Promise<void> {
    await this.#done.orStopped(this.#loop());
  }

  stop(): void {
    this.#done.stop();
  }

  lastSyncResourceVersion(): string {
    return this.#version;
  }

  async #loop(): Promise<void> {
    const { clock, random } = this.#options;
    const delays = new Backoff({
      clock,
      random,
      duration: 800,
      factor: 2,
      cap: 30_000,
      jitter: 1,
      resetInterval: 120_000,
    });
    let next: Next = { request: "list" };
    while (!this.#done.stopped) {
      if (next.request === "watch") next = await this.#watch();
      else next = await this.#list(next.request === "list" ? this.#version || "0" : "");
      if (next.backOff) await this.#done.sleep(clock, delays.step());
    }
  }

  async #list(resourceVersion: string): Promise<Next> {
    try {
      const { items, metadata } = await this.#options.listerWatcher.list({ resourceVersion });
      if (!this.#done.stopped) {
        this.#version = metadata?.resourceVersion ?? "";
        this.#options.store.replace(items, this.#version);
      }
      return { request: "watch" };
    } catch (error) {
      const unusable = isExpiredError(error) || isTooLargeResourceVersionError(error);
      if (unusable && resourceVersion !== "") return { request: "list newest" };
      return this.#failed(error, "list");
    }
  }

  async #watch(): Promise<Next> {
    const { listerWatcher, clock, random } = this.#options;
    const openedAt = clock.now();
    let watch: Watch<T>;
    try {
      watch = await listerWatcher.watch({
        resourceVersion: this.#version,
        allowWatchBookmarks: true,
        timeoutSeconds: random.int(300, 600),
      });
    } catch (error) {
      return this.#failed(error, isWatchErrorRetriable(error) ? "watch" : "list");
    }
    const unregister = this.#done.onStop(() => watch.stop());
    try {
      const events = await this.#drain(watch);
      if (events > 0 || clock.now() - openedAt >= 1000) return { request: "watch" };
      return this.#failed("very short watch", "list");
    } catch (error) {
      return this.#failed(error, isTooManyRequests(error) ? "watch" : "list");
    } finally {
      unregister();
      watch.stop();
    }
  }

  /** Passes events on until the watch ends, and returns how many there were. */
  async #drain(watch: Watch<T>): Promise<number> {
    for (let count = 0; ; count++) {
      const event = await watch.next();
      if (event === undefined || this.#done.stopped) return count;
      if (event.type === "ERROR") throw new StatusError(event.object);
      if (event.type !== "BOOKMARK") this.#options.store[storeMethods[event.type]](event.object);
      this.#version = event.object.metadata?.resourceVersion ?? this.#version;
    }
  }

  #failed(error: unknown, request: Next["request"]): Next {
    if (this.#done.stopped) return { request };
    this.#options.log?.warn(`backing off before the next ${request}`, { error: String(error) });
    return { request, backOff: true };
  }
}
