/** A student's open assignments. The server lists them, and pages use them to choose the next step. */
import { type EvidenceByLab, evidenceOf } from "./evidence";
import type { StageReference } from "./split-stages";
import { computeStatus } from "./stage-status";
import type { Text } from "./text";
import type { TrackStep } from "./track";

/** An assignment that has opened, and that the student has not handed in. */
export interface OpenWork {
  /** The id of the assignment. */
  readonly assignment: string;
  readonly kind: TrackStep["kind"] | "exam";
  /** The id of the lesson, lab, mission or exam. An exercise "Break it" has that of its lab. */
  readonly id: string;
  readonly title: Text;
  /** Its page, without the language. */
  readonly path: string;
  /** Whether doing it now still counts. Work stops being due when it has no points left to earn. */
  readonly isDue: boolean;
  /** Set if the student submits files for it. */
  readonly code?: {
    /** The id under which they are submitted. */
    readonly lab: string;
    readonly stages: readonly StageReference[];
    /** The time of the student's last submission, or 0. */
    readonly submittedAt: number;
  };
}

export interface Classwork {
  /** The most urgent work comes first. */
  readonly work: readonly OpenWork[];
  /** The `stepKey` of each mission and exercise that would refuse the student now. */
  readonly locked: readonly string[];
}

/**
 * Whether work is "complete, but not submitted": its last stage passed in a browser after the last
 * submission. If the server has rejected the complete work, submitting it again would not help.
 */
export function isUnsubmitted({ code }: OpenWork, all: EvidenceByLab): boolean {
  if (!code) return false;

  const evidence = evidenceOf(all, code.lab);
  const submitted = evidence.filter(
    ({ source, at }) => source === "server" || at <= code.submittedAt,
  );
  const isComplete = computeStatus(code, evidence).done.length === code.stages.length;
  return isComplete && computeStatus(code, submitted).done.length < code.stages.length;
}
