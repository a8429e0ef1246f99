import { describeFault, formatFaults } from "@/lib/sim/faults/format";
import type { Fault } from "@/lib/sim/faults/fault";
import type { Schedule } from "@/lib/sim/search/schedule";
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
