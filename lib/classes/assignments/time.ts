import { DateTime } from "luxon";
import { Problem } from "@/lib/i18n/problem";

export const dayMs = 24 * 60 * 60_000;
const wallClock = "yyyy-MM-dd'T'HH:mm";

/**
 * Reads `2027-03-01T23:59` in a time zone. A time that daylight saving skips is refused; one that
 * happens twice means the later one.
 */
export function parseLocalTime(text: string, zone: string): Date {
  const time = DateTime.fromFormat(text, wallClock, { zone, locale: "en" });
  if (!time.isValid || time.year < 2000 || time.toFormat(wallClock) !== text)
    throw new Problem("due-invalid");
  return new Date(Math.max(...time.getPossibleOffsets().map((each) => each.toMillis())));
}

export function toLocalTime(at: number, zone: string): string {
  return DateTime.fromMillis(at, { zone, locale: "en" }).toFormat(wallClock);
}

/** Days late, rounded up. Work that is due at 23:59 is on time until that minute is over. */
export function daysLate(at: number, dueAt: number | null): number {
  return dueAt === null ? 0 : Math.max(0, Math.floor((at - dueAt - 60_000) / dayMs) + 1);
}
