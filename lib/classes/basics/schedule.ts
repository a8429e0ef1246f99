/** The arithmetic of the term planner. It runs in the browser, on dates without a time zone. */

/** `2027-03-01`, some days later. Empty if `date` is not a date. */
export function addToDate(date: string, days: number): string {
  const shifted = new Date(Date.parse(`${date}T00:00Z`) + days * 86_400_000);
  return Number.isNaN(shifted.getTime()) ? "" : shifted.toISOString().slice(0, 10);
}

/** The first date on or after `date` that falls on a weekday (0 is Sunday). */
export function nextWeekday(date: string, weekday: number): string {
  return addToDate(date, (weekday - new Date(`${date}T00:00Z`).getUTCDay() + 7) % 7);
}

export interface Rhythm {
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

export function periodsOf({ start, weeks, every, weekday }: Rhythm): Period[] {
  return Array.from({ length: Math.ceil(weeks / every) }, (_, index) => {
    const firstWeek = index * every + 1;
    const lastWeek = Math.min(weeks, firstWeek + every - 1);
    return {
      firstWeek,
      lastWeek,
      start: addToDate(start, (firstWeek - 1) * 7),
      // Work is never due on the day that its week starts: that weekday means the next one.
      due: nextWeekday(addToDate(start, (lastWeek - 1) * 7 + 1), weekday),
    };
  });
}

/**
 * Splits work into periods of similar length, in order. Returns the period of each piece.
 * No period stays empty while another has two pieces, and the last piece is in the last period.
 */
export function spread(minutes: readonly number[], periods: number): number[] {
  if (minutes.length <= periods)
    return minutes.map((_, index) => Math.ceil(((index + 1) * periods) / minutes.length) - 1);
  // best[n] is the most even split of the first n pieces: the one with the least sum of squares.
  let best: ({ cost: number; split: number[] } | undefined)[] = [{ cost: 0, split: [] }];
  for (let period = 0; period < periods; period++) {
    const next: typeof best = [];
    for (let end = 1; end <= minutes.length; end++)
      for (let start = end - 1, sum = 0; start >= 0; start--) {
        sum += minutes[start] ?? 0;
        const before = best[start];
        if (before && before.cost + sum ** 2 < (next[end]?.cost ?? Infinity))
          next[end] = {
            cost: before.cost + sum ** 2,
            split: [...before.split, ...Array<number>(end - start).fill(period)],
          };
      }
    best = next;
  }
  return best[minutes.length]?.split ?? [];
}
