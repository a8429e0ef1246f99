import { Simulation, type SimulationOptions, type Trace, type TraceEvent } from "@/lib/sim";

/**
 * A simulation that records no trace, although its test may expect one. It reports attempts to read
 * it.
 */
export class Untraced extends Simulation {
  readonly #missed: () => void;

  constructor(options: SimulationOptions, missed: () => void) {
    super({ ...options, trace: { limit: 0 } });
    this.#missed = missed;
  }

  override trace(): Trace {
    this.#missed();
    return super.trace();
  }

  override event(id: number): TraceEvent | undefined {
    this.#missed();
    return super.event(id);
  }

  override traceHash(): string {
    this.#missed();
    return super.traceHash();
  }
}

/**
 * The simulations of one test. Those of finished rounds are dropped, because a test may create
 * thousands.
 */
export class Simulations {
  /** The simulations of the current or last round. */
  private open: Simulation[] = [];
  /** The event count and end time of each earlier simulation. */
  private past: string[] = [];
  private pastMs = 0;

  get last(): Simulation | undefined {
    return this.open.at(-1);
  }

  /** The exception that ended a simulation of the current or last round. */
  get failure(): Simulation["failure"] {
    return this.open.findLast((sim) => sim.failure)?.failure;
  }

  /** The total virtual time of all simulations, in ms. */
  get virtualMs(): number {
    return this.open.reduce((sum, sim) => sum + sim.now, this.pastMs);
  }

  /** The number of events in the current or last round. */
  get events(): number {
    return this.open.reduce((sum, sim) => sum + sim.events, 0);
  }

  /** The failed case's simulation, if the round had one for each case. Otherwise the last one. */
  ofCase(
    failed: { readonly index: number; readonly of: number } | undefined,
  ): Simulation | undefined {
    return failed !== undefined && failed.of === this.open.length
      ? this.open[failed.index]
      : this.last;
  }

  add(sim: Simulation): void {
    this.open.push(sim);
  }

  /** Starts a new round, and keeps only a summary of the previous one. */
  begin(): void {
    this.pastMs = this.virtualMs;
    for (const sim of this.open) this.past.push(summary(sim));
    this.open = [];
  }

  /** Discards the current round, which will be run again. */
  forget(): void {
    this.open = [];
  }

  /** Discards the simulations that an exception has ended. */
  forgetFailed(): void {
    this.open = this.open.filter((sim) => !sim.failure);
  }

  /**
   * A summary for comparing engines: each simulation's event count and end time, and the digest of
   * the last one's trace if it has one.
   */
  digests(): string {
    const last = this.last instanceof Untraced ? undefined : this.last;
    return [
      ...this.past,
      ...this.open.map((sim) => (sim === last ? summary(sim) + sim.traceHash() : summary(sim))),
    ].join(",");
  }
}

function summary(sim: Simulation): string {
  return `${sim.events}@${sim.now}`;
}
