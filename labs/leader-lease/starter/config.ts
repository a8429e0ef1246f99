import type { Clock, LeaseSpec, Log, Random } from "@reconcile/api";

/** The timing settings of leader election, in ms. */
export interface ElectionTimes {
  /**
   * How long other candidates wait, after the last change they saw, before taking over the lease.
   */
  readonly leaseDuration: number;
  /** How long the leader keeps retrying a failed renewal before it steps down. */
  readonly renewDeadline: number;
  /** How long to wait between attempts. */
  readonly retryPeriod: number;
}

/** The defaults of Kubernetes' own components. */
export const defaultTimes: ElectionTimes = {
  leaseDuration: 15_000,
  renewDeadline: 10_000,
  retryPeriod: 2_000,
};

/**
 * Keeps waiting candidates from polling at the same moment. Each wait gets a random extra of up to
 * `jitterFactor` times `retryPeriod`.
 */
export const jitterFactor = 1.2;

/** The lock that candidates compete for. `LeaseLock` implements it. */
export interface ResourceLock {
  /** This candidate's unique name. */
  readonly identity: string;
  /** Rejects with a `NotFound` error if there is no lease yet. */
  get(): Promise<LeaseSpec>;
  create(record: LeaseSpec): Promise<void>;
  /**
   * Rejects with a `Conflict` error if the lease has changed since this lock last read or wrote it.
   */
  update(record: LeaseSpec): Promise<void>;
}

export interface LeaderCallbacks {
  /** Starts the leader's work. The elector does not await it. */
  onStartedLeading(): void | Promise<void>;
  /**
   * Stops the leader's work, and resolves once it has stopped. Called even if this candidate never
   * led.
   */
  onStoppedLeading(): void | Promise<void>;
  /** Called with the new leader's identity whenever the leader changes. */
  onNewLeader?(identity: string): void;
}

export interface LeaderElectionConfig extends ElectionTimes {
  readonly lock: ResourceLock;
  readonly clock: Clock;
  readonly random: Random;
  readonly callbacks: LeaderCallbacks;
  /** Whether to release the lease on shutdown, so that the next leader does not have to wait. */
  readonly releaseOnCancel?: boolean;
  /** Whether the API server chooses the leader (stage 7). */
  readonly coordinated?: boolean;
  readonly log?: Pick<Log, "info" | "warn">;
}
