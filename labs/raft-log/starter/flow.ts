/**
 * Given. How a leader sends to one follower, as in etcd's tracker/progress.go.
 *
 * - `probe`: it is not known yet how far the follower's log matches. One
 *   message with entries at a time, until one is accepted.
 * - `replicate`: it is known. Messages are sent one after another without
 *   waiting for answers, and `nextIndex` runs ahead.
 * - `snapshot`: the follower needs deleted entries, and has been sent a
 *   snapshot. No entries until it has it.
 */
export class Flow {
  /** Up to this index, the follower's log is known to match the leader's. */
  matchIndex = 0;
  /** The next entry to send. Always greater than `matchIndex`. */
  nextIndex: number;
  state: "probe" | "replicate" | "snapshot" = "probe";
  /** No more messages may be sent until an answer arrives. */
  paused = false;
  /** The index of the snapshot that was sent. */
  pendingSnapshot = 0;
  readonly #maxInflight: number;
  /** The last index of each message with entries that has not been answered. */
  #inflight: number[] = [];
  /** The highest commit index that has been sent. */
  #sentCommit = 0;

  constructor(nextIndex: number, maxInflight: number) {
    this.nextIndex = nextIndex;
    this.#maxInflight = maxInflight;
  }

  /** Whether nothing may be sent at the moment. */
  get isPaused(): boolean {
    return this.state === "snapshot" || this.paused;
  }

  /** Whether the maximum number of messages with entries is under way. */
  get isFull(): boolean {
    return this.state === "replicate" && this.#inflight.length >= this.#maxInflight;
  }

  /** How many messages with entries are under way. */
  get inflightCount(): number {
    return this.#inflight.length;
  }

  /** Call this after you have sent a message with this many entries, starting at `nextIndex`, together with the commit index. */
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

  /** Messages whose entries do not go beyond `index` have arrived. */
  freeTo(index: number): void {
    this.#inflight = this.#inflight.filter((last) => last > index);
  }

  /** Whether it would help the follower to be sent this commit index. */
  canBumpCommit(commitIndex: number): boolean {
    return commitIndex > this.#sentCommit && this.#sentCommit < this.nextIndex - 1;
  }

  /** Starts again after the last entry that is known to match, or after the snapshot that was sent. */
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

  /** After `nextIndex` was lowered: everything sent beyond it has not arrived. */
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
