import type { Clock } from "./capabilities";

/** One life of a process, from a start or restart to the next crash. */
export interface Life {
  /** The clock's timers end with this life. */
  readonly clock: Clock;
}

/** The kernel keeps `current` at the life that starts or handles an event. It is undefined for the test. */
export interface LifeTracker {
  current: Life | undefined;
}
