/**
 * Parses a time from a driver. SQLite stores times as text: Prisma writes ISO strings, and
 * `CURRENT_TIMESTAMP` has no time zone.
 */
export function readTime(value: string | number): Date {
  return new Date(
    typeof value === "string" && /^[\d-]+ [\d:.]+$/.test(value) ? `${value}Z` : value,
  );
}
