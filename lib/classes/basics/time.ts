/** Converts between moments and the wall-clock times of a class's zone, and counts days late. */
import { LRUCache } from "lru-cache";
import { DateTime } from "luxon";
import { Problem } from "@/lib/i18n/problem";

export const minuteMs = 60_000;
export const dayMs = 24 * 60 * minuteMs;
/** Work that is due at 23:59 is on time until that minute is over. */
export const dueMinuteMs = 60_000;
const wallClock = "yyyy-MM-dd'T'HH:mm";

/**
 * Converts a time to milliseconds. When clocks go back, a wall-clock time happens twice, and this
 * returns the later moment.
 */
const latest = (time: DateTime): number =>
  Math.max(...time.getPossibleOffsets().map((each) => each.toMillis()));

/** Reads `2027-03-01T23:59` in a time zone. A time that daylight saving skips is refused. */
export function parseLocalTime(text: string, zone: string): Date {
  const time = DateTime.fromFormat(text, wallClock, { zone, locale: "en" });
  if (!time.isValid || time.year < 2000 || time.toFormat(wallClock) !== text)
    throw new Problem("due-invalid");
  return new Date(latest(time));
}

/**
 * Parses a time from a form, but keeps the stored moment if the text was not edited. When clocks go
 * back, a wall-clock time happens twice, so parsing the same text again could move it by an hour.
 */
export function parseEditedTime(
  text: string,
  stored: number | null | undefined,
  zone: string,
): Date {
  const isUnchanged = typeof stored === "number" && toLocalTime(stored, zone) === text;
  return isUnchanged ? new Date(stored) : parseLocalTime(text, zone);
}

export function toLocalTime(at: number, zone: string): string {
  return DateTime.fromMillis(at, { zone, locale: "en" }).toFormat(wallClock);
}

/** The Monday of a moment's week, such as `2027-03-01`. */
export function weekOf(at: number, zone: string): string {
  const { year, month, day, weekday } = DateTime.fromMillis(at, { zone });
  return new Date(Date.UTC(year, month - 1, day - weekday + 1)).toISOString().slice(0, 10);
}

/** Calendar days from a moment's date in a zone to a date such as `2027-03-01`. */
export function daysUntil(at: number, date: string, zone: string): number {
  const [from, to] = [toLocalTime(at, zone).slice(0, 10), date].map((each) =>
    parseLocalTime(`${each}T00:00`, "UTC"),
  );
  return (Number(to) - Number(from)) / dayMs;
}

/** Time zone arithmetic is slow, and a gradebook asks about the same few days for every student. */
const shifted = new LRUCache<string, number>({ max: 20_000 });

/** The same wall-clock time, some days later. A time that daylight saving skips moves forward. */
export function addDays(at: number, days: number, zone: string): number {
  const key = `${zone} ${at} ${days}`;
  let result = shifted.get(key);
  if (result === undefined) {
    result = latest(DateTime.fromMillis(at, { zone }).plus({ days }));
    shifted.set(key, result);
  }
  return result;
}

/** The same wall-clock time in another zone. A time that daylight saving skips moves forward. */
export function moveToZone(at: number, from: string, to: string): number {
  return latest(DateTime.fromMillis(at, { zone: from }).setZone(to, { keepLocalTime: true }));
}

export function isPastDue(at: number, dueAt: number | null): boolean {
  return dueAt !== null && at >= dueAt + dueMinuteMs;
}

/**
 * Days late, rounded up. A late day ends at the due time on the zone's clock, so it can
 * have 23 or 25 hours.
 */
export function daysLate(at: number, dueAt: number | null, zone: string): number {
  if (dueAt === null || !isPastDue(at, dueAt)) return 0;
  let days = Math.max(1, Math.floor((at - dueAt) / dayMs));
  while (isPastDue(at, addDays(dueAt, days, zone))) days++;
  return days;
}
