import type { Clock } from "@reconcile/api";
import { Stop } from "./stop";

/**
 * Like `context.WithTimeout` in Go: returns a `Stop` that stops after `ms` milliseconds, or as soon
 * as `parent` stops. Stop it yourself when you no longer need it.
 */
export function withTimeout(parent: Stop, clock: Clock, ms: number): Stop {
  const child = new Stop();
  const timer = clock.setTimer(ms, () => child.stop());
  const cancel = parent.onStop(() => child.stop());
  child.onStop(() => {
    timer.stop();
    cancel();
  });
  return child;
}
