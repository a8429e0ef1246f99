import { Flow } from "./flow";

/**
 * Stage 5. The leader's view of one follower's log. The base class `Flow` (flow.ts, given) has the
 * fields and the flow control.
 */
export class Progress extends Flow {
  /** Handles an acknowledgment of the entries up to `index`, and returns whether it is news. */
  maybeUpdate(index: number): boolean {
    throw new Error("not written yet: Progress.maybeUpdate");
  }

  /**
   * Stage 7 is given.
   *
   * Handles the rejection of a message whose prevLogIndex was `rejected`. `hint` is the last index
   * where the logs may match. Lowers `nextIndex`, but keeps it above `matchIndex`, and returns
   * true. A stale rejection changes nothing and returns false.
   */
  maybeDecrTo(rejected: number, hint: number): boolean {
    if (this.state === "replicate") {
      // The rejection is stale if the follower has confirmed that index in the meantime.
      if (rejected <= this.matchIndex) return false;
      this.nextIndex = this.matchIndex + 1;
    } else {
      // The current probe has the prevLogIndex `nextIndex - 1`. A rejection of any other index
      // belongs to an earlier message.
      if (rejected !== this.nextIndex - 1) return false;
      this.nextIndex = Math.max(Math.min(rejected, hint + 1), this.matchIndex + 1);
      this.paused = false;
    }
    this.forgetSentCommit();
    return true;
  }
}
