/**
 * The cluster's only use of `Date`. The sandbox's `Date` is in UTC and has no current time, and Node's
 * reads other formats and has a local time zone. These functions give the same result with both.
 */

const rfc3339 =
  /^(\d{4}-\d\d-\d\d)(T(?:[01]\d|2[0-3]):[0-5]\d:[0-5]\d)(?:\.(\d+))?(Z|[-+](?:[01]\d|2[0-3]):[0-5]\d)$/;

/** Use only the result's UTC methods. */
export const dateAt = (unixMs: number): Date => new Date(unixMs);

/** An RFC 3339 timestamp in ms since 1970. NaN for any other text, and for a day that its month lacks. */
export function parseTime(text = ""): number {
  const [, day, clock, fraction = "", zone] = rfc3339.exec(text) ?? [];
  if (!day || dateAt(Date.parse(day)).getUTCDate() !== Number(day.slice(-2))) return NaN;
  return Date.parse(`${day}${clock}${zone}`) + Number(fraction.padEnd(3, "0").slice(0, 3));
}
