import type { Trace } from "@/lib/sim";

/** The limit on events in a failed test's trace. */
export const shownEvents = 4_000;
/** The limits on process names in a report (read-events.ts). Student code can send to any name. */
const maxProcesses = 10_000;
const maxNameLength = 1_000;

/**
 * Returns as much of the end of a trace as fits. Student code controls the size of events, and a
 * report that is too long is rejected.
 * @param room the limit on the JSON's length
 * @returns undefined if not even the process names fit
 */
export function shownTrace(trace: Trace, room: number): Trace | undefined {
  const { processes, events } = trace;
  if (processes.length > maxProcesses || processes.some((name) => name.length > maxNameLength))
    return undefined;
  let left = room - JSON.stringify({ ...trace, events: [] }).length;
  if (left < 0) return undefined;
  let from = events.length;
  for (; from > 0 && events.length - from < shownEvents; from--) {
    left -= JSON.stringify(events[from - 1]).length + 1;
    if (left < 0) break;
  }
  return from > 0 ? { ...trace, events: events.slice(from), truncated: true } : trace;
}
