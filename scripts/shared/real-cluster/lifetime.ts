import { randomInt } from "node:crypto";
import { setMaxListeners } from "node:events";
import type { Clock, Random, RoundTripper } from "@reconcile/api";
import { timeOf } from "@/labs/world/apiserver/timestamp";
import { randomFrom, stream } from "@/lib/sim/random/streams";

/** Node fires a longer timer at once. This is about 25 days. */
const longestDelay = 2 ** 31 - 1;
const never = () => new Promise<never>(() => {});

/**
 * The real clock and randomness for one run of a program. After {@link end}, its timers never fire
 * and its requests never settle, like those of a crashed process in the simulation.
 */
export class Lifetime {
  readonly #ended = new AbortController();
  /** The labs format timestamps relative to the simulation's epoch. From here on, time is monotonic. */
  readonly #origin = timeOf(new Date().toISOString()) - performance.now();
  readonly signal: AbortSignal = this.#ended.signal;
  readonly random: Random = randomFrom(() => stream(randomInt(2 ** 47)));
  readonly clock: Clock = {
    now: () => this.#origin + performance.now(),
    sleep: (ms) => new Promise((resolve) => void this.clock.setTimer(ms, resolve)),
    setTimer: (ms, callback) => {
      const due = this.clock.now() + ms;
      let timeout: NodeJS.Timeout | undefined;
      const wait = () => {
        const delay = Math.min(Math.max(due - this.clock.now(), 0), longestDelay);
        timeout = setTimeout(() => {
          if (this.signal.aborted) return;
          // Node's timers can fire up to a millisecond early, which the simulation's never do.
          if (this.clock.now() < due) return wait();
          timeout = undefined;
          callback();
        }, delay);
      };
      wait();
      return {
        stop() {
          const wasPending = timeout !== undefined;
          clearTimeout(timeout);
          timeout = undefined;
          return wasPending;
        },
      };
    },
  };

  constructor() {
    // Each open request listens to it.
    setMaxListeners(0, this.signal);
  }

  /** Wraps a transport so that its requests and watches go silent when the lifetime ends. */
  confine(transport: RoundTripper): RoundTripper {
    return async (request) => {
      const response = await this.#whileAlive(() => transport(request));
      const { body } = response;
      if (typeof body === "string") return response;
      const read = () => this.#whileAlive(() => body.read());
      return { ...response, body: { read, close: () => body.close() } };
    };
  }

  end(): void {
    this.#ended.abort();
  }

  #whileAlive<T>(work: () => Promise<T>): Promise<T> {
    if (this.signal.aborted) return never();
    return work().finally(() => (this.signal.aborted ? never() : undefined));
  }
}
