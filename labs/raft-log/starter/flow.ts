/**
 * Given. Flow control for the messages to one follower, as in etcd's tracker/progress.go.
 *
 * - `probe`: the leader does not know how much of the follower's log matches. It sends one batch of
 * entries at a time until one is accepted.
 * - `replicate`: the leader knows where the logs match. It sends without waiting for responses, and
 * advances `nextIndex` as it sends.
 * - `snapshot`: the follower needs deleted entries, so it was sent a snapshot. The leader sends no
 * entries until the follower responds.
 */
export class Flow {
  /** Up to this index, the follower's log is known to match the leader's. */
  matchIndex = 0;
  /** The next entry to send. Always greater than `matchIndex`. */
  nextIndex: number;
  state: "probe" | "replicate" | "snapshot" = "probe";
  /** If true, no more messages may be sent until a response arrives. */
  paused = false;
  /** The index of the last entry in the snapshot that was sent. */
  pendingSnapshot = 0;
  readonly #maxInflight: number;
  /** The index of the last entry in each in-flight (sent but unacknowledged) message. */
  #inflight: number[] = [];
  /** The highest commit index that has been sent. */
  #sentCommit = 0;

  constructor(nextIndex: number, maxInflight: number) {
    this.nextIndex = nextIndex;
    this.#maxInflight = maxInflight;
  }

  /** Whether sending is paused. */
  get isPaused(): boolean {
    return this.state === "snapshot" || this.paused;
  }

  /** Whether the limit on in-flight messages has been reached. */
  get isFull(): boolean {
    return this.state === "replicate" && this.#inflight.length >= this.#maxInflight;
  }

  /** The number of in-flight messages that carry entries. */
  get inflightCount(): number {
    return this.#inflight.length;
  }

  /**
   * Records a sent message: the number of entries in it, starting at `nextIndex`, and its commit
   * index. Call it after every send.
   */
  sent(entries: number, commitIndex: number): void {
    if (this.state === "probe" && entries > 0) this.paused = true;
    if (this.state === "replicate") {
      if (entries > 0) {
        this.nextIndex += entries;
        this.#inflight.push(this.nextIndex - 1);
      }
      this.paused = this.isFull;
    }
    this.#sentCommit = commitIndex;
  }

  /** Frees the in-flight slots of the messages acknowledged up to `index`. */
  freeTo(index: number): void {
    this.#inflight = this.#inflight.filter((last) => last > index);
  }

  /** Whether sending this commit index could advance the follower's commit index. */
  canBumpCommit(commitIndex: number): boolean {
    return commitIndex > this.#sentCommit && this.#sentCommit < this.nextIndex - 1;
  }

  /**
   * Switches to `probe`, starting after `matchIndex`, or after the pending snapshot if there is
   * one.
   */
  becomeProbe(): void {
    this.nextIndex = Math.max(this.matchIndex, this.pendingSnapshot) + 1;
    this.#reset("probe");
    this.forgetSentCommit();
  }

  becomeReplicate(): void {
    this.nextIndex = this.matchIndex + 1;
    this.#reset("replicate");
  }

  becomeSnapshot(index: number): void {
    this.#reset("snapshot");
    this.pendingSnapshot = index;
    this.nextIndex = index + 1;
    this.#sentCommit = index;
  }

  /**
   * Call this after lowering `nextIndex`, so that the commit index in the rejected messages is sent
   * again.
   */
  forgetSentCommit(): void {
    this.#sentCommit = Math.min(this.#sentCommit, this.nextIndex - 1);
  }

  #reset(state: Flow["state"]): void {
    this.state = state;
    this.paused = false;
    this.pendingSnapshot = 0;
    this.#inflight = [];
  }
}
