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

/** How many seats a level's requests asked for in the last period, whether they got them or had to wait. */
export interface SeatDemand {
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

/** Divides the server's seats by shares (finishQueueSetReconfigsLocked of apf_controller.go). All numbers are rounded as upstream rounds them. */
export function limitsOf(
  levels: readonly PriorityLevelConfiguration[],
  serverLimit: number,
): LevelLimits[] {
  const shares = levels.map(sharesOf);
  const sum = shares.reduce((total, share) => total + share, 0);
  return levels.map(({ spec }, i) => {
    const nominal = sum === 0 ? 0 : Math.ceil((serverLimit * shares[i]!) / sum);
    const percent = (part: number) => Math.round((nominal * part) / 100);
    const { lendablePercent = 0 } = spec?.limited ?? spec?.exempt ?? {};
    const borrowing = spec?.limited?.borrowingLimitPercent;
    return {
      nominal,
      min: nominal - percent(lendablePercent),
      max: nominal + (borrowing === undefined ? serverLimit : percent(borrowing)),
    };
  });
}

/**
 * Returns a level's claim on the seats. The level gets the seats that it needed, up to its nominal
 * limit, before other levels may borrow any (updateBorrowingLocked).
 */
export function claimOf({ nominal, min, max }: LevelLimits, demand: SeatDemand): Claim {
  const lower = Math.max(min, Math.min(nominal, demand.peak));
  return { lower, upper: max, target: Math.max(lower, demand.smoothed) };
}

/**
 * Divides `total` seats in proportion to the targets. Every claim gets the same multiple of its
 * target, limited to its bounds (conc_alloc.go). Returns undefined if the bounds do not allow this
 * total.
 */
export function allocate(total: number, claims: readonly Claim[]): number[] | undefined {
  const seatsAt = (proportion: number) =>
    claims.map(({ target, lower, upper }) =>
      Math.max(lower, Math.min(upper, proportion * positive(target))),
    );
  const sumAt = (proportion: number) => seatsAt(proportion).reduce((sum, seats) => sum + seats, 0);
  // An edge is a proportion at which a claim reaches one of its bounds. Between two edges, the sum
  // of the seats grows linearly, so the right proportion can be interpolated.
  const edges = claims
    .flatMap(({ target, lower, upper }) => [lower / positive(target), upper / positive(target)])
    .sort((a, b) => a - b);
  const next = edges.findIndex((edge) => sumAt(edge) >= total - rounding);
  const end = edges[next];
  if (end === undefined || sumAt(0) > total + rounding) return undefined;
  const start = edges[next - 1] ?? 0;
  const rise = sumAt(end) - sumAt(start);
  return seatsAt(rise === 0 ? end : start + ((end - start) * (total - sumAt(start))) / rise);
}

const rounding = 1e-7;

/**
 * Raises a target of 0 to a small positive number, as Kubernetes does, so that spare seats are
 * assigned even if no level needs them.
 */
function positive(target: number): number {
  return Math.max(target, 0.001);
}

function sharesOf({ spec }: PriorityLevelConfiguration): number {
  return spec?.type === "Exempt"
    ? (spec.exempt?.nominalConcurrencyShares ?? 0)
    : (spec?.limited?.nominalConcurrencyShares ?? 30);
}
