import { describeFault, formatFaults } from "@/lib/sim/faults/format";
import type { Fault } from "@/lib/sim/faults/fault";
import type { Schedule } from "@/lib/sim/search/schedule";
import type { TraceEvent } from "@/lib/sim/trace";
import type { Text } from "./text";

/** A fault of the kernel, with the times that it really had. */
export type KernelFault = Fault & {
  /** The fault was still in effect when the run ended. */
  readonly isUnended?: boolean;
};

/** A fault that only the test can describe, such as a compaction. */
export interface DescribedFault {
  readonly kind: "described";
  readonly at: number;
  readonly text: Text;
}

export type ListedFault = KernelFault | DescribedFault;

/** The schedule of a failed run, as a report has it. */
export interface ReportedSchedule extends Schedule {
  /** Every fault of that run, scheduled or not, in order. Reports of 1.3 and before lack it. */
  readonly happened?: readonly ListedFault[];
}

/** Returns the faults to show with a failure. */
export function listFaults(schedule: ReportedSchedule): readonly ListedFault[] {
  return schedule.happened ?? schedule.faults;
}

/** Returns a fault as one line for a terminal. */
export function formatListedFault(fault: ListedFault, language: keyof Text): string {
  if (fault.kind === "described") return `${fault.at} ms: ${fault.text[language]}`;
  if (fault.isUnended) return `${fault.at} ms to the end: ${describeFault(fault)}`;
  return formatFaults([fault]);
}

/**
 * Reads the faults from a run's events. Crashes and pauses are taken from what happened to the
 * process, because a test can also cause them directly, and because they can overlap.
 */
export function listTracedFaults(events: readonly TraceEvent[], endOfRun: number): KernelFault[] {
  const ended: KernelFault[] = [];
  /** The faults in effect, by the name of the process or by the id of the event. */
  const open = new Map<string | number, Fault>();
  const end = (key: string | number, time: number): void => {
    const fault = open.get(key);
    if (fault) ended.push({ ...fault, for: time - fault.at });
    open.delete(key);
  };
  for (const [index, { id, time, process, kind, cause, detail }] of events.entries()) {
    if (kind === "heal") end(cause, time);
    // A crash ends a pause.
    if (kind === "restart" || kind === "resume" || kind === "crash") end(process, time);
    // A crash that the program's own exception caused is no fault of the test's.
    const previous = events[index - 1];
    const hasThrown = previous?.kind === "error" && previous.process === process;
    if (kind === "pause" || (kind === "crash" && !hasThrown))
      open.set(process, { kind, process, at: time, for: 0, ...readAfterSends(previous) });
    if (kind !== "fault") continue;
    const fault = detail as unknown as Fault;
    if (fault.kind !== "crash" && fault.kind !== "pause") open.set(id, { ...fault, at: time });
  }
  const unended = [...open.values()].map((fault) => ({
    ...fault,
    for: endOfRun - fault.at,
    isUnended: true,
  }));
  return [...ended, ...unended];
}

/** The event before a scheduled crash is its fault, which says whether it waited for a message. */
function readAfterSends(previous: TraceEvent | undefined): { afterSends: number } | undefined {
  const fault = previous?.kind === "fault" ? (previous.detail as unknown as Fault) : undefined;
  return fault?.kind === "crash" && fault.afterSends ? { afterSends: fault.afterSends } : undefined;
}
