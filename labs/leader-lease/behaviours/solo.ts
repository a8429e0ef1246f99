import { newConflict, newNotFound, newServiceUnavailable, type LeaseSpec } from "@reconcile/api";
import type { Simulation } from "@/lib/sim";
import { lowestRandom } from "@/labs/world/testing/fakes";
import { requireThis } from "@/labs/world/testing/given";
import { observeElector } from "../observe";
import { leaseName } from "../play";
import type { LeaderElector } from "../solution/leader_elector";
import { defaultTimes, type LeaderElectionConfig, type ResourceLock } from "../starter/config";
import type { Context } from "./student";

export type Verb = "get" | "create" | "update";

const leases = { group: "coordination.k8s.io", resource: "leases" };

/** A busy loop is cut off here, by requests that never get a response. */
const maxRequests = 300;

export const unavailable = (): never => {
  throw newServiceUnavailable("etcd has no leader");
};
export const conflict = (): never => {
  throw newConflict(leases, leaseName, "the object has been modified");
};
export const hang = (): Promise<never> => new Promise(() => {});

/** The candidate cm-1 with a lock in memory. There is no network and by default no jitter, so times are exact. */
export class Solo {
  readonly sim: Simulation;
  readonly elector: LeaderElector;
  readonly requests: { readonly verb: Verb; readonly at: number }[] = [];
  /** The callbacks so far, and the end of `run`: `0 ms: onStartedLeading`. */
  readonly events: string[] = [];
  /** The arguments of `onNewLeader` so far. */
  readonly leaders: string[] = [];
  lease: LeaseSpec | undefined;
  /** Runs before each request, and may delay or refuse it. */
  intercept: (verb: Verb) => unknown = () => {};
  /** The lease as the candidate last read or wrote it, in place of a resourceVersion. */
  #seen: LeaseSpec | undefined;

  /** @param create creates the elector, if it is not to be a plain one */
  constructor(
    t: Context,
    lease?: LeaseSpec,
    options: Partial<LeaderElectionConfig> = {},
    create?: (config: LeaderElectionConfig) => LeaderElector,
  ) {
    this.sim = t.sim();
    this.lease = lease;
    const host = this.sim.spawn(
      "cm-1",
      ({ clock, log }) => {
        const config: LeaderElectionConfig = {
          ...defaultTimes,
          clock,
          log,
          random: lowestRandom,
          lock: requireThis(t, this.#lock()),
          callbacks: {
            // The work of a leader does not end by itself.
            onStartedLeading: () => {
              this.#record("onStartedLeading");
              return hang();
            },
            onStoppedLeading: () => this.#record("onStoppedLeading"),
            onNewLeader: (identity) => void this.leaders.push(identity),
          },
          ...options,
        };
        return {
          start() {},
          elector: create?.(config) ?? new t.student.leader_elector.LeaderElector(config),
        };
      },
      {
        observe: ({ elector }) => ({
          ...observeElector(elector, {
            name: "cm-1",
            acting: this.events.at(-1)?.endsWith("onStartedLeading") ?? false,
            now: this.sim.now,
            clock: this.sim.now,
            rate: 1,
          }),
          shows: this.lease ? { holderIdentity: String(this.lease.holderIdentity ?? "") } : null,
        }),
      },
    );
    this.elector = host.component!.elector;
  }

  /** The verbs of the requests from the given one on. */
  verbs(from = 0): Verb[] {
    return this.requests.slice(from).map(({ verb }) => verb);
  }

  /** Lets the next requests with this verb go wrong. */
  failNext(verb: Verb, fault: () => unknown, count = 1): void {
    let left = count;
    this.intercept = (next) => (next === verb && left-- > 0 ? fault() : undefined);
  }

  tries(): Promise<boolean> {
    return this.sim.drive(() => this.elector.tryAcquireOrRenew());
  }

  /** Lets time pass until `ms` after the start. */
  until(ms: number): Promise<void> {
    return this.sim.advance(ms - this.sim.now);
  }

  /** Calls `run`, and lets time pass until `ms` after the start. */
  runUntil(ms: number): Promise<void> {
    this.elector.run().then(
      () => this.#record("run() resolved"),
      (error: unknown) => this.sim.reportUnhandled(error),
    );
    return this.until(ms);
  }

  #record(event: string): void {
    this.sim.note(event);
    this.events.push(`${Math.round(this.sim.now)} ms: ${event}`);
  }

  #lock(): ResourceLock {
    const request = async (verb: Verb): Promise<void> => {
      this.sim.note(verb);
      if (this.requests.push({ verb, at: Math.round(this.sim.now) }) > maxRequests) await hang();
      await this.intercept(verb);
    };
    const write = async (verb: Verb, record: LeaseSpec): Promise<void> => {
      await request(verb);
      if (this.lease !== (verb === "create" ? undefined : this.#seen)) conflict();
      this.lease = { ...record };
      this.#seen = this.lease;
    };
    return {
      identity: "cm-1",
      get: async () => {
        await request("get");
        if (this.lease === undefined) throw newNotFound(leases, leaseName);
        this.#seen = this.lease;
        return { ...this.lease };
      },
      create: (record) => write("create", record),
      update: (record) => write("update", record),
    };
  }
}

/** A lease for 15 s, with times from another machine's clock. */
export function heldBy(holderIdentity: string, fields: LeaseSpec = {}): LeaseSpec {
  const time = "2025-06-01T00:00:00.000000Z";
  return {
    holderIdentity,
    leaseDurationSeconds: 15,
    acquireTime: time,
    renewTime: time,
    leaseTransitions: 3,
    ...fields,
  };
}
