import type { Simulation } from "@/lib/sim";
import { frozen } from "@/labs/world/testing/given";
import { cacheDefaults, found, withTtl } from "../play/fixtures";
import type { CacheOptions, DNSResponse, RecordType } from "../starter/messages";
import type { Modules } from "./student";

/** A cache in front of an upstream that the test controls. */
export class Bench {
  /** The upstream's response from now on. */
  response: DNSResponse | undefined = found("10.96.0.5");
  /** The time that the upstream takes, in ms. */
  delay = 0;
  /** The number of queries that the upstream has got. */
  queries = 0;
  readonly #sim: Simulation;
  readonly #cache: InstanceType<Modules["cache"]["Cache"]>;

  constructor(sim: Simulation, { cache }: Modules, options: Partial<CacheOptions> = {}) {
    this.#sim = sim;
    this.#cache = new cache.Cache(sim.clock, { ...cacheDefaults, ...options }, async () => {
      this.queries++;
      const { response } = this;
      if (this.delay > 0) await sim.clock.sleep(this.delay);
      return response && Object.freeze({ ...response });
    });
  }

  /** Queries the cache at a time in ms. */
  async responseAt(
    time: number,
    name = "web.",
    type: RecordType = "A",
  ): Promise<DNSResponse | undefined> {
    await this.#sim.advance(Math.max(0, time - this.#sim.now));
    return this.#sim.drive(() => this.#cache.query(frozen({ name, type })));
  }

  /** The same in the form `NOERROR, A 10.96.0.5, ttl 30`. */
  async at(...args: Parameters<Bench["responseAt"]>): Promise<string> {
    return withTtl(await this.responseAt(...args));
  }
}
