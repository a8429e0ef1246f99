import type { Text } from "@/lib/contract/text";
import type { ProcessHandle, Simulation } from "@/lib/sim";
import type { LeaseSpec } from "@reconcile/api";
import {
  Election,
  leaseName,
  leaseNamespace,
  type CandidateLife,
  type CandidateOptions,
} from "../play";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import type { Context } from "./student";

const maxRequestsPerSecond = 300;

export const neverAtRest: Text = {
  en: "The candidates are sending requests in a tight loop. A candidate should wait retryPeriod between attempts.",
  zh: "候选者在不停地请求 API Server。两次尝试之间应等待 retryPeriod。",
};

/** Candidates of the student's making, an API server, and the lease that they compete for. A message takes 1 ms. */
export class Scene {
  readonly sim: Simulation;
  readonly election: Election;
  readonly #t: Context;

  constructor(t: Context, seed = t.seed) {
    this.#t = t;
    this.sim = t.sim({ seed });
    this.election = new Election(this.sim, () => t.afresh());
  }

  /** A candidate whose methods the test calls. */
  candidate(name: string, options: CandidateOptions = {}): Candidate {
    return new Candidate(this, this.election.add(name, { still: true, ...options }));
  }

  /** A candidate that runs by itself. */
  runs(name: string, options: CandidateOptions = {}): ProcessHandle<CandidateLife> {
    return this.election.add(name, options);
  }

  async advance(ms: number): Promise<void> {
    // A request of each candidate every 2 s takes some tens of events.
    const maxEvents = 2_000 + ms;
    const end = this.sim.now + ms;
    // Look once a second. A minute of a tight loop would use up the computation that later tests need.
    do {
      const before = this.election.world.requests.length;
      const outcome = await this.sim.run({ until: Math.min(end, this.sim.now + 1_000), maxEvents });
      const requests = this.election.world.requests.length - before;
      if (outcome.kind === "limit" || requests > maxRequestsPerSecond) this.#t.fail(neverAtRest);
    } while (this.sim.now < end);
  }

  /** Lets time pass until something is the case, at most `limit` ms; how long it took. */
  async until(reached: () => boolean, limit = 60_000): Promise<number> {
    const begun = this.sim.now;
    while (!reached() && this.sim.now < begun + limit) await this.advance(50);
    return this.sim.now - begun;
  }

  /** Lets time pass until the lease has just been renewed. */
  async untilRenewed(): Promise<void> {
    const { renewTime } = this.lease;
    await this.until(() => this.lease.renewTime !== renewTime);
  }

  /** Lets time pass until there is a leader, at most `limit` ms; its name. */
  async untilLed(limit = 30_000): Promise<string | undefined> {
    await this.until(() => this.election.leaders().length > 0, limit);
    return this.election.leaders()[0];
  }

  /** The lease as it is stored; `{}` if there is none. */
  get lease(): LeaseSpec {
    return this.election.lease?.spec ?? {};
  }

  /** Somebody else writes the lease. `renewTime` and `acquireTime` are now, unless given. */
  async writes(spec: LeaseSpec): Promise<void> {
    const leases = this.election.world.client.leases(leaseNamespace);
    const now = timestamp(this.sim.now);
    const record = { leaseTransitions: 0, acquireTime: now, renewTime: now, ...spec };
    const { lease } = this.election;
    await this.sim.drive(() =>
      lease === undefined
        ? leases.create({ metadata: { name: leaseName }, spec: record })
        : leases.update({ ...lease, spec: record }),
    );
    this.election.world.show();
  }

  /** What was asked of the API server since `from`: `["get", "update"]`. */
  requests(from = 0): string[] {
    return this.election.world.requests.slice(from).map(({ verb }) => verb);
  }
}

/** One candidate in the hand of the test. */
export class Candidate {
  readonly #scene: Scene;
  readonly #handle: ProcessHandle<CandidateLife>;

  constructor(scene: Scene, handle: ProcessHandle<CandidateLife>) {
    this.#scene = scene;
    this.#handle = handle;
  }

  get elector(): CandidateLife["elector"] {
    const { component } = this.#handle;
    if (component === undefined) throw new Error(`${this.#handle.name} is down`);
    return component.elector;
  }

  /** One try; `"acquired"` or `"not acquired"`. */
  async tries(): Promise<string> {
    return says(await this.#scene.sim.drive(() => this.elector.tryAcquireOrRenew()));
  }

  async coordinatedTry(): Promise<string> {
    return says(await this.#scene.sim.drive(() => this.elector.tryCoordinatedRenew()));
  }

  async releases(): Promise<boolean> {
    return this.#scene.sim.drive(() => this.elector.release());
  }
}

const says = (has: unknown): string =>
  has === true ? "acquired" : has === false ? "not acquired" : String(has);
