import { deepEqual, isConflict, isNotFound, type LeaseSpec } from "@reconcile/api";
import { jitterFactor, type LeaderElectionConfig } from "./config";
import { validateTimes } from "./election_times";
import { microTime } from "./micro_time";
import { Stop } from "./stop";
import { withTimeout } from "./timeout";

/**
 * One candidate in a leader election (tools/leaderelection/leaderelection.go). It is safer than
 * client-go's in two ways: it stops the leader's work before it releases the lease, and it releases
 * the lease only if it still holds it.
 */
export class LeaderElector {
  /**
   * The lease's latest known record, and the time by this process's own clock at which it saw the
   * record change.
   */
  observedRecord: LeaseSpec = {};
  observedTime = 0;
  readonly #config: LeaderElectionConfig;
  readonly #stopping = new Stop();
  #reportedLeader = "";

  constructor(config: LeaderElectionConfig) {
    if (config.lock.identity === "") throw new Error("the lock's identity is empty");
    validateTimes(config);
    this.#config = config;
  }

  /**
   * Acquires the lease and keeps renewing it. Resolves when the lease is lost or `stop` is called.
   */
  async run(): Promise<void> {
    const { callbacks, releaseOnCancel } = this.#config;
    const acquired = await this.#acquire();
    if (acquired) {
      void callbacks.onStartedLeading();
      await this.#renew();
      // An attempt that is still in progress must not acquire the lease again.
      this.stop();
    }
    await callbacks.onStoppedLeading();
    if (acquired && releaseOnCancel) await this.release();
  }

  stop(): void {
    this.#stopping.stop();
  }

  /** Returns the last leader that this candidate observed, or `""` if there is none. */
  getLeader(): string {
    return this.observedRecord.holderIdentity ?? "";
  }

  isLeader(): boolean {
    return this.getLeader() === this.#config.lock.identity;
  }

  /** Throws if this leader's lease ran out more than `maxTolerableExpiredLease` ms ago, and it has not stopped. */
  check(maxTolerableExpiredLease: number): void {
    const { clock, leaseDuration } = this.#config;
    const age = clock.now() - this.observedTime;
    if (this.isLeader() && age > leaseDuration + maxTolerableExpiredLease)
      throw new Error(`failed to renew the lease for ${age} ms`);
  }

  /** Makes one attempt to acquire or renew the lease. Returns whether it succeeded. */
  async tryAcquireOrRenew(): Promise<boolean> {
    const now = this.#config.clock.now();
    // The leader assumes that the lease is unchanged since its last write, and skips the read. If
    // it has changed, the update fails with a conflict.
    if (this.isLeader() && this.#isLeaseValid(now)) {
      if (await this.#write("update", this.observedRecord)) return true;
    }
    let record: LeaseSpec;
    try {
      record = await this.#config.lock.get();
    } catch (error) {
      return isNotFound(error) ? this.#write("create") : this.#failed("read", error);
    }
    this.#observe(record);
    if (record.holderIdentity && this.#isLeaseValid(now) && !this.isLeader()) return false;
    return this.#write("update", record);
  }

  /**
   * Renews a lease that the API server has assigned to this candidate. It never acquires a lease by
   * itself.
   */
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
    // The API server prefers another candidate, so stop renewing and let the lease expire.
    if (record.preferredHolder) return false;
    return this.#write("update", record);
  }

  /** Releases the lease, if this candidate still holds it. */
  async release(): Promise<boolean> {
    const { clock, renewDeadline } = this.#config;
    const deadline = withTimeout(new Stop(), clock, renewDeadline);
    const released = await deadline.orStopped(this.#tryRelease(deadline));
    deadline.stop();
    return released ?? false;
  }

  async #tryRelease(deadline: Stop): Promise<boolean> {
    const { lock, clock } = this.#config;
    while (!deadline.stopped) {
      try {
        const { leaseTransitions = 0, holderIdentity } = await lock.get();
        if (holderIdentity !== lock.identity) return true;
        const now = microTime(clock.now());
        const free = {
          holderIdentity: "",
          leaseDurationSeconds: 1,
          acquireTime: now,
          renewTime: now,
          leaseTransitions,
        };
        await lock.update(free);
        this.#setObservedRecord(free);
        return true;
      } catch (error) {
        // A conflict means that another write, such as a late renewal, came first. In that case,
        // read the lease again and retry.
        if (!isConflict(error)) return this.#failed("release", error);
      }
    }
    return false;
  }

  /**
   * Retries until this candidate holds the lease. Returns false if the elector is stopped first.
   */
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

  /**
   * Keeps renewing the lease until renewals have failed for `renewDeadline` ms, or the elector is
   * stopped.
   */
  async #renew(): Promise<void> {
    const { clock, retryPeriod } = this.#config;
    while (await this.#renewInTime()) await this.#stopping.sleep(clock, retryPeriod);
  }

  async #renewInTime(): Promise<boolean> {
    const { clock, retryPeriod, renewDeadline } = this.#config;
    const deadline = withTimeout(this.#stopping, clock, renewDeadline);
    let renewed = false;
    while (!renewed && !deadline.stopped) {
      const next = clock.now() + retryPeriod;
      // A request that hangs must not keep this candidate leading past its deadline.
      renewed = (await deadline.orStopped(this.#try())) ?? false;
      this.#reportTransition();
      if (!renewed) await deadline.sleep(clock, next - clock.now());
    }
    deadline.stop();
    return renewed;
  }

  #try(): Promise<boolean> {
    return this.#config.coordinated ? this.tryCoordinatedRenew() : this.tryAcquireOrRenew();
  }

  /** Writes this candidate as the lease's holder. `before` is the lease's current record. */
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

  #failed(what: string, error: unknown): false {
    const reason = error instanceof Error ? error.message : String(error);
    this.#config.log?.warn(`could not ${what} the lease: ${reason}`);
    return false;
  }

  /**
   * Notes when the record changed, by the local clock. The timestamps in the record are not used,
   * because other machines' clocks may be wrong.
   */
  #observe(record: LeaseSpec): void {
    if (!deepEqual(record, this.observedRecord)) this.#setObservedRecord(record);
  }

  #setObservedRecord(record: LeaseSpec): void {
    this.observedRecord = record;
    this.observedTime = this.#config.clock.now();
  }

  #isLeaseValid(now: number): boolean {
    const { leaseDurationSeconds = 0 } = this.observedRecord;
    return this.observedTime + leaseDurationSeconds * 1000 > now;
  }

  #reportTransition(): void {
    const leader = this.getLeader();
    if (leader === this.#reportedLeader) return;
    this.#reportedLeader = leader;
    this.#config.callbacks.onNewLeader?.(leader);
  }
}
