import {
  isTooManyRequests,
  StatusError,
  type Clock,
  type KubernetesObject,
  type ListerWatcher,
  type Log,
  type Random,
  type ReflectorStore,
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

/**
 * Stage 3. Lists, watches from the list's version, and starts over when necessary.
 * `watch_errors.ts` classifies errors, and `stop.ts` lets you cancel a wait.
 */
export class Reflector<T extends KubernetesObject> {
  protected readonly options: ReflectorOptions<T>;
  protected readonly stopping = new Stop();
  protected readonly backoff: Backoff;

  constructor(options: ReflectorOptions<T>) {
    this.options = options;
    const { clock, random } = options;
    this.backoff = new Backoff({
      clock,
      random,
      duration: 800,
      factor: 2,
      cap: 30_000,
      jitter: 1,
      resetInterval: 120_000,
    });
  }

  /** Keeps listing and watching until `stop` is called. */
  async run(): Promise<void> {
    throw new Error("not written yet: Reflector.run");
  }

  stop(): void {
    this.stopping.stop();
  }

  /** The last known version, or "" before the first list. */
  lastSyncResourceVersion(): string {
    throw new Error("not written yet: Reflector.lastSyncResourceVersion");
  }
}
