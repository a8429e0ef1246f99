/** These functions describe a failed run. They are part of the page, so they load no viewer code. */
import {
  type ListedFault,
  listFaults,
  listTracedFaults,
  type ReportedSchedule,
} from "@/lib/contract/fault-list";
import { isFailedCheck, type NamedEvent } from "@/lib/contract/story";
import type { Trace } from "@/lib/sim";
import { faultOf } from "../model/fields";

/** A run of up to this many events can be read whole. */
const maxShortRun = 30;
/** Only a schedule is shrunk. A longer list of any other test's faults would point at nothing. */
const maxUnshrunkFaults = 5;

/** The fields of a test's report that describe its run. */
export interface FailedRun {
  readonly trace?: Trace | undefined;
  readonly traceFocus?: number | undefined;
  readonly story?: readonly NamedEvent[] | undefined;
  readonly schedule?: ReportedSchedule | undefined;
}

export function isShort({ events }: Trace): boolean {
  return events.length <= maxShortRun;
}

/**
 * Whether we know the events that led to a failure: either its check has named them, or the run
 * stopped at an event whose cause the kernel has recorded.
 */
export function hasStory({ trace, traceFocus, story }: FailedRun): boolean {
  if (!trace) return false;
  if (story?.length) return true;
  if (isShort(trace)) return false;

  const last = trace.events[traceFocus ?? -1];
  if (!last || last.cause < 0) return false;
  // A check that fails in the middle of a run may be about any earlier event.
  return last.kind === "violation" || (last.kind === "error" && !isFailedCheck(last));
}

/** Index of the last event that a check has named. Undefined if the trace does not have it. */
export function findStoryEnd({ trace, story }: FailedRun): number | undefined {
  const id = story?.at(-1)?.id;
  const index = trace?.events.findIndex((event) => event.id === id) ?? -1;
  return index < 0 ? undefined : index;
}

/** The faults of a failed run: its schedule's, or else the few that the test has caused directly. */
export function listRunFaults({ schedule, trace }: FailedRun): readonly ListedFault[] {
  if (schedule) return listFaults(schedule);
  if (!trace || trace.truncated) return [];

  // A report comes from the student's run, so its faults may be malformed.
  const events = trace.events.filter(({ kind, detail }) => kind !== "fault" || faultOf(detail));
  const faults = listTracedFaults(events, events.at(-1)?.time ?? 0);
  return faults.length > maxUnshrunkFaults ? [] : faults.sort((a, b) => a.at - b.at);
}
