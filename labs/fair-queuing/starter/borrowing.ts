import type { PriorityLevelConfiguration } from "@reconcile/api";

/** The range in which a level's concurrency limit can vary. */
export interface LevelLimits {
  /** The level's own seats, before any lending or borrowing. */
  readonly nominal: number;
  /** The seats it keeps after lending as many as allowed. */
  readonly min: number;
  /** The seats it has after borrowing as many as allowed. */
  readonly max: number;
}

/** The seats that a level's running and waiting requests needed over the last 10 s. */
export interface SeatDemand {
  /** The highest demand at any one time. */
  readonly peak: number;
  /** A moving average that decays slowly after a busy period. */
  readonly smoothed: number;
}

/** The number of seats a level asks for, and the bounds on what it can get. */
export interface Claim {
  readonly target: number;
  readonly lower: number;
  readonly upper: number;
}

/** Stage 6. Returns each level's limits, in the same order as `levels`. */
export function limitsOf(
  levels: readonly PriorityLevelConfiguration[],
  serverLimit: number,
): LevelLimits[] {
  throw new Error("not written yet: limitsOf");
}

/** Stage 6. Returns a level's claim on seats for the next 10 s. */
export function claimOf(limits: LevelLimits, demand: SeatDemand): Claim {
  throw new Error("not written yet: claimOf");
}

/**
 * Stage 6. Divides `total` seats among the claims. Returns undefined if their bounds make that
 * impossible.
 */
export function allocate(total: number, claims: readonly Claim[]): number[] | undefined {
  throw new Error("not written yet: allocate");
}
