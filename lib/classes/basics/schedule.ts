/**
 * Date calculations for the page that spreads a course's work over the weeks of a term. They run in
 * the browser, on dates without a time zone.
 */
import { sum } from "d3-array";

/** Adds days to a date such as `2027-03-01`. It returns "" if `date` is not a valid date. */
export function addToDate(date: string, days: number): string {
  const shifted = new Date(Date.parse(`${date}T00:00Z`) + days * 86_400_000);
  return Number.isNaN(shifted.getTime()) ? "" : shifted.toISOString().slice(0, 10);
}

/** The first date on or after `date` that falls on the given day of the week (0 is Sunday). */
export function nextWeekday(date: string, weekday: number): string {
  return addToDate(date, (weekday - new Date(`${date}T00:00Z`).getUTCDay() + 7) % 7);
}

/** The most assignments that one plan can create. */
export const maxPlannedAssignments = 1000;

export interface SemesterPlan {
  /** The first day of the term. */
  readonly start: string;
  readonly weeks: number;
  /** Weeks from one due date to the next. */
  readonly every: number;
  readonly weekday: number;
}

/** The weeks that lead up to one due date. They count from 1. */
export interface Period {
  readonly firstWeek: number;
  readonly lastWeek: number;
  readonly start: string;
  readonly due: string;
}

export function periodsOf({ start, weeks, every, weekday }: SemesterPlan): Period[] {
  return Array.from({ length: Math.ceil(weeks / every) }, (_, index) => {
    const firstWeek = index * every + 1;
    const lastWeek = Math.min(weeks, firstWeek + every - 1);
    return {
      firstWeek,
      lastWeek,
      start: addToDate(start, (firstWeek - 1) * 7),
      // The search starts on the second day of the period's last week. So if the week starts on the
      // due weekday, work is due seven days later, and not on the week's first day.
      due: nextWeekday(addToDate(start, (lastWeek - 1) * 7 + 1), weekday),
    };
  });
}

/** Work that cannot be divided. */
export interface Piece {
  readonly minutes: number;
  /**
   * The harm of beginning a period with this piece. At 1, it is as bad as one period that takes
   * twice the mean time.
   */
  readonly cutCost?: number;
  /** The index of a piece that has to be due before this one, if the term has enough periods. */
  readonly after?: number | undefined;
}

/** The cost of each minute above a period's limit. It outweighs any `cutCost`. */
const overtimeCost = 10;
/** The cost of ignoring a piece's `after`. It outweighs any overtime. */
const conflictCost = 100_000;

/**
 * Splits work into periods of similar length, in order. Returns the period of each piece.
 * No period stays empty while another has two pieces, and the last piece is in the last period.
 * @param limit the minutes that a period exceeds only if there is no other way
 */
export function spread(pieces: readonly Piece[], periods: number, limit = Infinity): number[] {
  // With enough periods, each piece gets its own, at even distances.
  if (pieces.length <= periods)
    return pieces.map((_, index) => Math.ceil(((index + 1) * periods) / pieces.length) - 1);

  const costUnit = Math.round(sum(pieces, ({ minutes }) => minutes) / periods) ** 2;
  let best: BestSplits = [{ cost: 0, starts: [] }];
  for (let period = 0; period < periods; period++) best = addPeriod(best, pieces, costUnit, limit);

  const starts = best[pieces.length]?.starts ?? [0];
  return pieces.map((_, index) => starts.findLastIndex((start) => start <= index));
}

interface Split {
  /** The squares of the periods' minutes, which an even split minimizes, plus the pieces' costs. */
  readonly cost: number;
  /** The index of each period's first piece. */
  readonly starts: readonly number[];
}

/** At index n, the best split of the first n pieces among the periods so far, if there is one. */
type BestSplits = (Split | undefined)[];

/** Tries each run of pieces, from `start` up to `end`, as the work of one more period. */
function addPeriod(
  earlier: BestSplits,
  pieces: readonly Piece[],
  costUnit: number,
  limit: number,
): BestSplits {
  const best: BestSplits = [];
  for (let end = 1; end <= pieces.length; end++) {
    let periodMinutes = 0;
    let lastNeeded = -1;
    for (let start = end - 1; start >= 0; start--) {
      const { minutes, cutCost = 0, after = -1 } = pieces[start]!;
      periodMinutes += minutes;
      lastNeeded = Math.max(lastNeeded, after);
      const before = earlier[start];
      if (!before) continue;

      const overtime = Math.max(0, periodMinutes - limit);
      const harm = cutCost + overtime * overtimeCost + (start <= lastNeeded ? conflictCost : 0);
      const cost = before.cost + periodMinutes ** 2 + Math.round(harm * costUnit);
      const leastCost = best[end]?.cost ?? Infinity;
      if (cost < leastCost) best[end] = { cost, starts: [...before.starts, start] };
    }
  }
  return best;
}
