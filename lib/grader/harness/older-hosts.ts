import type { EarlyEvent, GuestEvent } from "./protocol";

/** Removes the fields that a host of release 1.3 or before would reject. */
export function removeNewerFields(event: GuestEvent | EarlyEvent): GuestEvent | EarlyEvent {
  if (!("report" in event) || !event.report.schedule) return event;
  const { seed, processes, faults, until } = event.report.schedule;
  return { ...event, report: { ...event.report, schedule: { seed, processes, faults, until } } };
}
