import type { Event } from "@reconcile/api";
import { timeOf } from "@/labs/world/apiserver/timestamp";

export const none = "<none>";

/** Two or three significant digits, as in kubectl's AGE column (apimachinery's HumanDuration). */
export function humanDuration(ms: number): string {
  const seconds = Math.max(0, Math.floor(ms / 1000));
  const minutes = Math.floor(seconds / 60);
  const hours = Math.floor(minutes / 60);
  const days = Math.floor(hours / 24);
  const rest = (count: number, unit: string) => (count === 0 ? "" : `${count}${unit}`);
  if (seconds < 120) return `${seconds}s`;
  if (minutes < 10) return `${minutes}m${rest(seconds % 60, "s")}`;
  if (hours < 3) return `${minutes}m`;
  if (hours < 8) return `${hours}h${rest(minutes % 60, "m")}`;
  if (hours < 48) return `${hours}h`;
  return days < 8 ? `${days}d${rest(hours % 24, "h")}` : `${days}d`;
}

export const ageOf = (timestamp: string | undefined, now: number) =>
  timestamp ? humanDuration(now - timeOf(timestamp)) : "<unknown>";

/** Returns ` (x3 over 2m)`, or nothing for an event that happened once. */
export function formatRepeats(event: Event, now: number): string {
  const count = event.series?.count ?? event.count ?? 1;
  return count > 1
    ? ` (x${count} over ${ageOf(event.eventTime ?? event.firstTimestamp, now)})`
    : "";
}

/** `["app=web", "tier=front"]` */
export const pairsOf = (map: Readonly<Record<string, string>> = {}) =>
  Object.keys(map)
    .sort()
    .map((key) => `${key}=${map[key]}`);

export const joined = (items: readonly unknown[] = []) => items.join(",") || none;
