import { Flow } from "./flow";

/**
 * Stage 5. The leader's view of one follower's log. The base class `Flow` (flow.ts, given) has the
 * fields and the flow control.
 */
export class Progress extends Flow {
  /**
   * Records that the follower's log matches up to `index`. If that is progress, it ends any pause
   * and returns true. A stale response changes nothing.
   */
  maybeUpdate(index: number): boolean {
    throw new Error("not written yet: Progress.maybeUpdate");
  }

  /**
   * Stage 7. Handles the rejection of a message whose prevLogIndex was `rejected`. `hint` is the
   * last index where the logs may match. Lowers `nextIndex` and returns true. A stale rejection
   * changes nothing and returns false.
   */
  maybeDecrTo(rejected: number, hint: number): boolean {
    throw new Error("not written yet: Progress.maybeDecrTo");
  }
}
