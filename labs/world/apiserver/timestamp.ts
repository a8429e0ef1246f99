/**
 * API timestamps are strings with a precision of one second. A component's clock counts
 * milliseconds since the simulation began.
 */

/** The date that corresponds to virtual time 0. */
const epoch = Date.UTC(2026, 0, 1);

/** An RFC 3339 timestamp of a virtual time in ms, to the second. */
export function timestamp(now: number): string {
  return new Date(epoch + Math.floor(now / 1000) * 1000).toISOString().replace(".000Z", "Z");
}

/** The virtual time of a timestamp, in ms. */
export function timeOf(text: string): number {
  return Date.parse(text) - epoch;
}
