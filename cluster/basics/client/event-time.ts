/**
 * An Event's timestamps have whole seconds, and a pod starts in less than one. The exact times are
 * in the Event's name, which ends with its first time in hexadecimal ns, and in its `series`.
 */
import type { Event } from "@reconcile/api";
import { timeOf, timestamp } from "@/labs/world/apiserver/timestamp";

/** Turns a time in ms into one in µs that it has not returned before. */
export type EventClock = (ms: number) => number;

export type TimedEvent = Partial<
  Pick<Event, "metadata" | "series" | "eventTime" | "firstTimestamp" | "lastTimestamp">
>;

const rememberedMilliseconds = 4_096;
/** Virtual time 0, in µs since 1970. */
const epoch = -timeOf("1970-01-01T00:00:00Z") * 1_000;

/** Virtual time stands still while code runs, so the events of one ms get consecutive µs. */
export function newEventClock(): EventClock {
  const counts = new Map<number, number>();
  return (ms) => {
    const wholeMs = Math.floor(ms);
    const count = counts.get(wholeMs) ?? 0;
    counts.set(wholeMs, count + 1);
    if (counts.size > rememberedMilliseconds) counts.delete(counts.keys().next().value!);
    return wholeMs * 1_000 + count;
  };
}

/** @param time in µs */
export function formatEventName(objectName: string | undefined, time: number): string {
  const nanoseconds = BigInt(epoch + time) * 1_000n;
  return `${objectName}.${nanoseconds.toString(16)}`;
}

/** @param time in µs */
export function formatMicroTime(time: number): string {
  const fraction = String((epoch + time) % 1_000_000).padStart(6, "0");
  return timestamp(time / 1_000).replace("Z", `.${fraction}Z`);
}

/** Returns the time in µs. */
function parseMicroTime(text: string): number {
  const [, fraction = ""] = /\.(\d{1,6})/.exec(text) ?? [];
  return timeOf(text.replace(/\.\d+/, "")) * 1_000 + Number(fraction.padEnd(6, "0"));
}

/** Returns the µs within the second of `firstTimestamp`, if the name has a time. */
function fractionInName({ metadata }: TimedEvent): number | undefined {
  const [, digits] = /\.([0-9a-f]{16})$/.exec(metadata?.name ?? "") ?? [];
  return digits === undefined ? undefined : Number((BigInt(`0x${digits}`) / 1_000n) % 1_000_000n);
}

/** Whether the Event has a time that is more exact than a second. */
export function hasExactTime(event: TimedEvent): boolean {
  return Boolean(event.eventTime) || fractionInName(event) !== undefined;
}

/** In µs. An Event without a time comes before all others. */
function exactTimeOf(event: TimedEvent, microTime?: string, time?: string): number {
  if (microTime) return parseMicroTime(microTime);
  return time ? parseMicroTime(time) + (fractionInName(event) ?? 0) : Number.MIN_SAFE_INTEGER;
}

function firstSeenAt(event: TimedEvent): number {
  return exactTimeOf(event, event.eventTime, event.firstTimestamp);
}

function lastSeenAt(event: TimedEvent): number {
  const { series, lastTimestamp } = event;
  if (!series?.lastObservedTime && !lastTimestamp) return firstSeenAt(event);
  return exactTimeOf(event, series?.lastObservedTime, lastTimestamp);
}

export function compareFirstSeen(a: TimedEvent, b: TimedEvent): number {
  return firstSeenAt(a) - firstSeenAt(b);
}

export function compareLastSeen(a: TimedEvent, b: TimedEvent): number {
  return lastSeenAt(a) - lastSeenAt(b);
}
