import type { Json, LeaseSpec } from "@reconcile/api";

/** What is known of a candidate from outside. */
export interface Outside {
  readonly name: string;
  /** Whether it does the work of a leader. */
  readonly acting: boolean;
  /** The true time, and what this process's clock shows, in ms. */
  readonly now: number;
  readonly clock: number;
  /** How fast that clock runs: 1 is right. */
  readonly rate: number;
}

/**
 * A candidate as the trace shows it. What it knows of the lease is there if it keeps it in `observedRecord` and `observedTime`, as the starter
 * does. Those times are by its own clock; here they are translated into true ones, so that candidates can be compared.
 */
export function observeElector(
  elector: object,
  { name, acting, now, clock, rate }: Outside,
): Record<string, Json> {
  const { observedRecord, observedTime } = elector as {
    readonly observedRecord?: LeaseSpec;
    readonly observedTime?: number;
  };
  // A share of a millisecond says nothing.
  const ahead = Math.round(clock - now);
  const state = { candidate: name, acting, ahead, rate };
  const { holderIdentity, leaseDurationSeconds } = observedRecord ?? {};
  if (typeof observedTime !== "number" || typeof leaseDurationSeconds !== "number") return state;
  const seen = now + (observedTime - clock) / rate;
  return {
    ...state,
    holder: String(holderIdentity ?? ""),
    seen,
    expires: seen + (leaseDurationSeconds * 1000) / rate,
  };
}
