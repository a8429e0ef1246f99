import type { LeaseSpec } from "@reconcile/api";
import type { LeaderElectionConfig } from "./config";
import { Stop } from "./stop";

/** Takes part in the election of a leader. */
export class LeaderElector {
  /** What the lease said when it was last seen to change. */
  observedRecord: LeaseSpec = {};
  /** When that was, by this process's own clock. */
  observedTime = 0;
  readonly #config: LeaderElectionConfig;
  readonly #stopping = new Stop();

  constructor(config: LeaderElectionConfig) {
    // Stage 6: some settings are refused here.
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
   * Stage 3. One try to get the lease, or to keep it. Resolves to whether this
   * candidate has it now. Never rejects.
   */
  async tryAcquireOrRenew(): Promise<boolean> {
    throw new Error("not written yet: LeaderElector.tryAcquireOrRenew");
  }

  /**
   * Stage 4. Waits for the lease, leads, and resolves when that is over: the
   * lease was lost, or `stop` was called.
   */
  async run(): Promise<void> {
    throw new Error("not written yet: LeaderElector.run");
  }

  /** Ends `run`. */
  stop(): void {
    this.#stopping.stop();
  }

  /**
   * Stage 5. Gives the lease back, if it is still this candidate's. Resolves to
   * false if that failed.
   */
  async release(): Promise<boolean> {
    throw new Error("not written yet: LeaderElector.release");
  }

  /**
   * Stage 6. Throws if this candidate believes that it leads, although its
   * lease ran out more than `maxTolerableExpiredLease` ms ago.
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
