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
  /** Fires when `stop` is called. */
  readonly #stopping = new Stop();
  #reportedLeader = "";

  /** Stage 6. Throws if the settings are invalid. */
  constructor(config: LeaderElectionConfig) {
    this.#config = config;
  }

  /** Returns the last leader that this candidate observed, or `""` if there is none. */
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

  /** Stage 3. Takes note of a spec that was just read from the server. */
  #observe(record: LeaseSpec): void {
    throw new Error("not written yet: LeaderElector.#observe");
  }

  /** Stage 3. Returns whether the observed lease is still valid at `now`, by this process's clock. */
  #isLeaseValid(now: number): boolean {
    throw new Error("not written yet: LeaderElector.#isLeaseValid");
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

  /** Calls `#tryRelease`, and resolves to false if that takes longer than `renewDeadline`. */
  async release(): Promise<boolean> {
    const { clock, renewDeadline } = this.#config;
    const deadline = withTimeout(new Stop(), clock, renewDeadline);
    const released = await deadline.orStopped(this.#tryRelease(deadline));
    deadline.stop();
    return released ?? false;
  }

  /** Stage 5. Releases the lease if this candidate still holds it. Resolves to false on failure. */
  async #tryRelease(deadline: Stop): Promise<boolean> {
    throw new Error("not written yet: LeaderElector.#tryRelease");
  }

  /**
   * Stage 6. Throws if this candidate still considers itself the leader more than
   * `maxTolerableExpiredLease` ms after its lease expired.
   */
  check(maxTolerableExpiredLease: number): void {
    throw new Error("not written yet: LeaderElector.check");
  }

  // The rest of this class is given.

  /** Makes one attempt in a coordinated election, where the API server chooses the holder. */
  async tryCoordinatedRenew(): Promise<boolean> {
    const now = this.#config.clock.now();
    let record: LeaseSpec;
    try {
      record = await this.#config.lock.get();
    } catch (error) {
      return this.#failed("read", error);
    }
    this.#observe(record);
    if (!this.isLeader() || !this.#isLeaseValid(now)) return false;
    if (record.preferredHolder) return false;
    return this.#write("update", record);
  }

  /** Makes one attempt: `tryAcquireOrRenew`, unless the election is coordinated. */
  #try(): Promise<boolean> {
    return this.#config.coordinated ? this.tryCoordinatedRenew() : this.tryAcquireOrRenew();
  }

  /** Waits until this candidate holds the lease. Resolves to false if `stop` is called first. */
  async #acquire(): Promise<boolean> {
    const { clock, random, retryPeriod } = this.#config;
    while (!this.#stopping.stopped) {
      const acquired = await this.#stopping.orStopped(this.#try());
      this.#reportTransition();
      if (acquired) return true;
      await this.#stopping.sleep(clock, retryPeriod * (1 + random.next() * jitterFactor));
    }
    return false;
  }

  /** Calls `onNewLeader` if the leader has changed since the last call. */
  #reportTransition(): void {
    const leader = this.getLeader();
    if (leader === this.#reportedLeader) return;
    this.#reportedLeader = leader;
    this.#config.callbacks.onNewLeader?.(leader);
  }

  /**
   * Writes this candidate into the lease, and remembers the new spec. `before` is the spec that an
   * update replaces. Resolves to whether the write succeeded. It does not check who may write.
   */
  async #write(verb: "create" | "update", before?: LeaseSpec): Promise<boolean> {
    if (this.#stopping.stopped) return false;
    const { lock, clock, leaseDuration } = this.#config;
    const now = microTime(clock.now());
    const own = before?.holderIdentity === lock.identity;
    const changes = before === undefined || own ? 0 : 1;
    const record: LeaseSpec = {
      ...(own ? before : {}),
      holderIdentity: lock.identity,
      leaseDurationSeconds: Math.floor(leaseDuration / 1000),
      acquireTime: (own && before.acquireTime) || now,
      renewTime: now,
      leaseTransitions: (before?.leaseTransitions ?? 0) + changes,
    };
    try {
      await lock[verb](record);
    } catch (error) {
      return this.#failed(verb, error);
    }
    this.#setObservedRecord(record);
    return true;
  }

  /** Logs an error, and returns false. */
  #failed(what: string, error: unknown): false {
    const reason = error instanceof Error ? error.message : String(error);
    this.#config.log?.warn(`could not ${what} the lease: ${reason}`);
    return false;
  }

  /** Remembers a spec, together with the current time. */
  #setObservedRecord(record: LeaseSpec): void {
    this.observedRecord = record;
    this.observedTime = this.#config.clock.now();
  }
}
