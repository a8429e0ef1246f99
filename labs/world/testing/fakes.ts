import type { Random, Watch, WatchEvent } from "@reconcile/api";
import { randomFrom } from "@/lib/sim/random/streams";

/**
 * A `Random` whose `next()` always returns `value`. It is the simulation's own, so `int` and `pick`
 * return the result at that point of their range, and a solution may use any of the three.
 */
export function fixedRandom(value: number): Random {
  return randomFrom(() => ({ next: () => value, uint32: () => Math.floor(value * 2 ** 32) }));
}

export const lowestRandom: Random = fixedRandom(0);

/** Returns the upper bound of any range of up to a million integers. */
export const highestRandom: Random = fixedRandom(0.999_999_9);

/** A watch that takes its events from the front of the array, and ends when none is left. */
export function finiteWatch<T>(events: WatchEvent<T>[]): Watch<T> {
  let stopped = false;
  return {
    next: async () => (stopped ? undefined : events.shift()),
    stop() {
      stopped = true;
    },
  };
}
