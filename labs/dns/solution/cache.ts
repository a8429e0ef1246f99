import type { Clock } from "@reconcile/api";
import type { CacheOptions, DNSResponse, Question, Upstream } from "./messages";
import { failureTtl } from "./messages";

interface Entry {
  readonly response: DNSResponse;
  /** In ms, on the cache's clock. */
  readonly expiresAt: number;
}

/** A cache in front of a name server (CoreDNS, plugin/cache). It has no capacity and no prefetching. */
export class Cache {
  readonly #clock: Clock;
  readonly #options: CacheOptions;
  readonly #upstream: Upstream;
  readonly #entries = new Map<string, Entry>();

  constructor(clock: Clock, options: CacheOptions, upstream: Upstream) {
    this.#clock = clock;
    this.#options = options;
    this.#upstream = upstream;
  }

  /** Resolves to `undefined` if it has no usable entry and the upstream does not respond. */
  async query(question: Question): Promise<DNSResponse | undefined> {
    const key = `${question.type} ${question.name.toLowerCase()}`;
    const entry = this.#entries.get(key);
    if (entry) {
      const left = (entry.expiresAt - this.#clock.now()) / 1_000;
      // Return only the remaining TTL. With the full TTL, a downstream cache would keep the
      // response after it has expired here.
      if (left > 0) return { ...entry.response, ttl: Math.ceil(left) };
      if (-left < this.#options.serveStale) {
        // Serve the stale entry and refresh it in the background. If the server is down, waiting
        // would cost the client a timeout.
        void this.#fetch(key, question);
        return { ...entry.response, ttl: 0 };
      }
    }
    return this.#fetch(key, question);
  }

  async #fetch(key: string, question: Question): Promise<DNSResponse | undefined> {
    const received = await this.#upstream(question);
    if (!received) return undefined;
    const response = { ...received, ttl: this.#lifetimeOf(received) };
    this.#entries.set(key, { response, expiresAt: this.#clock.now() + response.ttl * 1_000 });
    return response;
  }

  #lifetimeOf({ rcode, answers, ttl }: DNSResponse): number {
    if (rcode === "SERVFAIL") return failureTtl;
    const { minTtl, maxTtl, maxNegativeTtl } = this.#options;
    return Math.min(Math.max(ttl, minTtl), answers.length > 0 ? maxTtl : maxNegativeTtl);
  }
}
