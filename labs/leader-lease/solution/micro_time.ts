import { timestamp } from "./timestamp";

/** Formats a time for a Lease, for example `"2026-01-01T00:00:12.345000Z"`. */
export function microTime(now: number): string {
  const ms = now - Math.floor(now / 1000) * 1000;
  const fraction = String(Math.floor(ms * 1000)).padStart(6, "0");
  return timestamp(now).replace("Z", `.${fraction}Z`);
}
