import type { Clock, Random } from "@/lib/sim/capabilities";

export interface BackoffConfig {
  readonly clock: Clock;
  /** The first delay, in milliseconds. */
  readonly initial: number;
  /** The maximum delay, in milliseconds. */
  readonly max: number;
  /**
   * Each step adds random jitter of up to this fraction of the previous delay. Requires `random`.
   */
  readonly maxJitterFactor?: number;
  readonly random?: Random;
  /**
   * Whether an entry has expired, so that its delay resets. By default it expires after more than
   * twice `max` without an update. Times are in milliseconds.
   */
  readonly hasExpired?: (eventTime: number, lastUpdate: number, max: number) => boolean;
}

interface Entry {
  readonly backoff: number;
  readonly lastUpdate: number;
}

/**
 * Per-key delays that double with each step (client-go util/flowcontrol/backoff.go). The kubelet
 * uses them for crashing containers and failed image pulls. This class does not wait; it only
 * reports whether a key is still in backoff.
 */
export class Backoff {
  readonly #config: BackoffConfig;
  readonly #entries = new Map<string, Entry>();

  constructor(config: BackoffConfig) {
    this.#config = config;
  }

  /** The delay now, in milliseconds; 0 for a key that is not known. */
  get(id: string): number {
    return this.#entries.get(id)?.backoff ?? 0;
  }

  /**
   * Advances the backoff: a new or expired key gets the first delay, and any other key's delay
   * doubles.
   */
  next(id: string, eventTime: number): void {
    const { clock, initial, max } = this.#config;
    const entry = this.#entries.get(id);
    const backoff =
      entry === undefined || this.#expired(eventTime, entry)
        ? initial + this.#jitter(initial)
        : Math.min(2 * entry.backoff + this.#jitter(entry.backoff), max);
    this.#entries.set(id, { backoff, lastUpdate: clock.now() });
  }

  /** Forgets the key. */
  reset(id: string): void {
    this.#entries.delete(id);
  }

  /** Whether less time than the delay has passed since the event. */
  isInBackOffSince(id: string, eventTime: number): boolean {
    const entry = this.#entries.get(id);
    return (
      entry !== undefined &&
      !this.#expired(eventTime, entry) &&
      this.#config.clock.now() - eventTime < entry.backoff
    );
  }

  /** Whether the event comes within the delay that the latest step began. */
  isInBackOffSinceUpdate(id: string, eventTime: number): boolean {
    const entry = this.#entries.get(id);
    return (
      entry !== undefined &&
      !this.#expired(eventTime, entry) &&
      eventTime - entry.lastUpdate < entry.backoff
    );
  }

  /** Deletes expired entries. Call it periodically. */
  gc(): void {
    const now = this.#config.clock.now();
    for (const [id, entry] of this.#entries) {
      if (this.#expired(now, entry)) this.#entries.delete(id);
    }
  }

  #expired(eventTime: number, { lastUpdate }: Entry): boolean {
    const { hasExpired = (event, update, max) => event - update > 2 * max } = this.#config;
    return hasExpired(eventTime, lastUpdate, this.#config.max);
  }

  #jitter(delay: number): number {
    const { maxJitterFactor = 0, random } = this.#config;
    return maxJitterFactor > 0 && random ? random.next() * maxJitterFactor * delay : 0;
  }
}
