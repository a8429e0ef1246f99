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
   * Stage 7. Handles the rejection of a message whose prevLogIndex was `rejected`. `hint` is the
   * last index where the logs may match. Returns whether the rejection is fresh.
   */
  maybeDecrTo(rejected: number, hint: number): boolean {
    throw new Error("not written yet: Progress.maybeDecrTo");
  }
}
