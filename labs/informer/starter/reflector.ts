import {
  isTooManyRequests,
  StatusError,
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
  /** You can use this to write messages into the trace. */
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

/** Lists, watches from the list's version, and starts over when necessary. */
export class Reflector<T extends KubernetesObject> {
  protected readonly options: ReflectorOptions<T>;
  /** Stage 8. Knows whether `stop` was called, and can end a wait then. */
  protected readonly stopping = new Stop();
  readonly #backoff: Backoff;
  /** The last known version, or "" before the first list. */
  #lastSyncResourceVersion = "";

  constructor(options: ReflectorOptions<T>) {
    this.options = options;
    const { clock, random } = options;
    this.#backoff = new Backoff({ clock, random, ...reflectorBackoff });
  }

  /** Stage 5. Keeps the store up to date until `stop` is called. */
  async run(): Promise<void> {
    await this.#listAndWatch();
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

  /** Stage 1. Fills the store. Resolves to true if a watch should follow. */
  async #list(): Promise<boolean> {
    // Stage 6: the server may refuse the version that a list asks for.
    throw new Error("not written yet: Reflector.#list");
  }

  /** Stage 1. Opens a watch for the changes that the store lacks. */
  async #open(): Promise<Watch<T> | undefined> {
    throw new Error("not written yet: Reflector.#open");
  }

  /** Stage 2. Forwards the watch's events to the store. Throws the error in an ERROR event. */
  async #handle(watch: Watch<T>, start: number): Promise<void> {
    const { clock, store } = this.options;
    for (;;) {
      const event = await watch.next();
      if (event === undefined || this.stopping.stopped) break;
      if (event.type === "ERROR") throw new StatusError(event.object);
      throw new Error("not written yet: Reflector.#handle");
    }
  }

  /** Stage 3. Follows the server for as long as no new list is needed. */
  protected async watch(): Promise<void> {
    // Stage 7: not every failure needs a relist.
    const start = this.options.clock.now();
    const watch = await this.#open();
    if (watch === undefined) return;
    await this.#handle(watch, start);
  }

  /** Sleeps for the next delay of the backoff, or until `stop` is called. */
  #backOff(): Promise<void> {
    return this.stopping.sleep(this.options.clock, this.#backoff.step());
  }
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
