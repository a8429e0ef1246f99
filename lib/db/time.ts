/** A time as a driver returns it. SQLite has no type for times: Prisma writes them in ISO form, `CURRENT_TIMESTAMP` without a zone. */
export function readTime(value: string | number): Date {
  return new Date(
    typeof value === "string" && /^[\d-]+ [\d:.]+$/.test(value) ? `${value}Z` : value,
  );
}
