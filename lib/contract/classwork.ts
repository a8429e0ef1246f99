/** A student's open assignments. The server lists them, and pages use them to choose the next step. */
import { type EvidenceByLab, evidenceOf } from "./evidence";
import type { StageReference } from "./split-stages";
import { computeStatus } from "./stage-status";
import type { Text } from "./text";
import type { TrackStep } from "./track";
import { type AccountCode, listUnsubmittedStages, type TestedCode } from "./unsubmitted";

/** An assignment that has opened, and that the student has not handed in. */
export interface OpenWork {
  /** The id of the assignment. */
  readonly assignment: string;
  readonly kind: TrackStep["kind"] | "exam" | "problem-set";
  /** The id of the lesson, lab, mission, exam or problem set. An exercise "Break it" has that of its lab. */
  readonly id: string;
  readonly title: Text;
  /** Its page, without the language. */
  readonly path: string;
  /** Whether doing it now still counts. Work stops being due when it has no points left to earn. */
  readonly isDue: boolean;
  /** The student's own due date, in ms since the epoch. */
  readonly dueAt?: number | undefined;
  /** Set if the student submits files for it. */
  readonly code?: {
    /** The id under which they are submitted. */
    readonly lab: string;
    readonly stages: readonly StageReference[];
  };
}

/** The account's code in a lab that has due work. */
export interface LabCode extends AccountCode {
  readonly version: string;
  /** The lab's stages. */
  readonly stages: readonly StageReference[];
  /** The paths of the files that a fingerprint covers. */
  readonly paths: readonly string[];
  /** The browser adds this to the server's response. */
  readonly lastRun?: TestedCode | undefined;
}

export interface Classwork {
  /** The most urgent work comes first. */
  readonly work: readonly OpenWork[];
  /** The `stepKey` of each mission and exercise that would refuse the student now. */
  readonly locked: readonly string[];
  /** By the id under which the code is submitted. */
  readonly labs: Readonly<Record<string, LabCode>>;
}

/** Whether due work is "complete, but not submitted". */
export function isUnsubmitted(
  { code, isDue }: OpenWork,
  { labs }: Classwork,
  all: EvidenceByLab,
): boolean {
  const lab = code && labs[code.lab];
  if (!lab || !isDue) return false;

  const { done } = computeStatus(lab, evidenceOf(all, code.lab));
  const unsubmitted = listUnsubmittedStages({ ...lab, done });
  return code.stages.every(({ id }) => unsubmitted.includes(id));
}

/** Weekly due dates are seven days apart, give or take a change of the clocks. */
const restOfWeekMs = 6 * 24 * 60 * 60_000;

/** Whether no work is due in the week of a finished assignment, or in this week if that was late. */
export function isWeekDone({ work }: Classwork, finishedDueAt = 0, now = Date.now()): boolean {
  const weekEnd = Math.max(finishedDueAt, now) + restOfWeekMs;
  return work.every(({ isDue, dueAt = Infinity }) => !isDue || dueAt > weekEnd);
}
