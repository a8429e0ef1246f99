import { deepEqual, isConflict, isNotFound, type LeaseSpec } from "@reconcile/api";
import { jitterFactor, type LeaderElectionConfig } from "./config";
import { validateTimes } from "./election_times";
import { microTime } from "./micro_time";
import { Stop } from "./stop";
import { withTimeout } from "./timeout";

/** One candidate in a leader election. */
export class LeaderElector {
  /** The most recently observed lease spec. */
  observedRecord: LeaseSpec = {};
  /** When `observedRecord` last changed, by this process's clock. */
  observedTime = 0;
  readonly #config: LeaderElectionConfig;
  readonly #stopping = new Stop();

  constructor(config: LeaderElectionConfig) {
    // Stage 6: reject invalid settings here.
    this.#config = config;
  }

  /** The leader as far as this candidate knows; `""` if there is none. */
  getLeader(): string {
    return this.observedRecord.holderIdentity ?? "";
  }

  isLeader(): boolean {
    return this.getLeader() === this.#config.lock.identity;
  }

  /**
   * Stage 3. Makes one attempt to acquire or renew the lease. Resolves to whether this candidate
   * now holds it. Never rejects.
   */
  async tryAcquireOrRenew(): Promise<boolean> {
    throw new Error("not written yet: LeaderElector.tryAcquireOrRenew");
  }

  /**
   * Stage 4. Acquires the lease and keeps renewing it. Resolves when the lease is lost or `stop` is
   * called.
   */
  async run(): Promise<void> {
    throw new Error("not written yet: LeaderElector.run");
  }

  /** Ends `run`. */
  stop(): void {
    this.#stopping.stop();
  }

  /** Stage 5. Releases the lease if this candidate still holds it. Resolves to false on failure. */
  async release(): Promise<boolean> {
    throw new Error("not written yet: LeaderElector.release");
  }

  /**
   * Stage 6. Throws if this candidate still considers itself the leader more than
   * `maxTolerableExpiredLease` ms after its lease expired.
   */
  check(maxTolerableExpiredLease: number): void {
    throw new Error("not written yet: LeaderElector.check");
  }

  /**
   * Stage 7. Like `tryAcquireOrRenew`, but renews only a lease that the API
   * server has given to this candidate.
   */
  async tryCoordinatedRenew(): Promise<boolean> {
    throw new Error("not written yet: LeaderElector.tryCoordinatedRenew");
  }
}
