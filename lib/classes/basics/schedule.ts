/**
 * Date calculations for the page that spreads a course's work over the weeks of a term. They run in
 * the browser, on dates without a time zone.
 */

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

/**
 * Splits work into periods of similar length, in order. Returns the period of each piece.
 * No period stays empty while another has two pieces, and the last piece is in the last period.
 */
export function spread(minutes: readonly number[], periods: number): number[] {
  // With enough periods, each piece gets its own, at even distances.
  if (minutes.length <= periods)
    return minutes.map((_, index) => Math.ceil(((index + 1) * periods) / minutes.length) - 1);
  let best: BestSplits = [{ cost: 0, periodOfPiece: [] }];
  for (let period = 0; period < periods; period++) best = addPeriod(best, minutes, period);
  return best[minutes.length]?.periodOfPiece ?? [];
}

interface Split {
  /** The sum of the squares of the periods' minutes. The most even split has the least. */
  readonly cost: number;
  readonly periodOfPiece: number[];
}

/**
 * At index n, the most even split of the first n pieces among the periods so far, if there is one.
 */
type BestSplits = (Split | undefined)[];

/** Tries each run of pieces, from `start` up to `end`, as the work of one more period. */
function addPeriod(earlier: BestSplits, minutes: readonly number[], period: number): BestSplits {
  const best: BestSplits = [];
  for (let end = 1; end <= minutes.length; end++) {
    let periodMinutes = 0;
    for (let start = end - 1; start >= 0; start--) {
      periodMinutes += minutes[start] ?? 0;
      const before = earlier[start];
      if (!before) continue;
      const cost = before.cost + periodMinutes ** 2;
      const leastCost = best[end]?.cost ?? Infinity;
      if (cost < leastCost) {
        const added = Array<number>(end - start).fill(period);
        best[end] = { cost, periodOfPiece: [...before.periodOfPiece, ...added] };
      }
    }
  }
  return best;
}
