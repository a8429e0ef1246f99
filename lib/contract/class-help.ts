/** A class's notes and a student's questions, as a lab's page and the terminal get them. */
import { fingerprint } from "./known-mistakes";
import type { TestReport } from "./report";

export interface ShownNote {
  readonly id: string;
  /** Plain text, with code in backticks. */
  readonly text: string;
  /** Empty for a note on the whole assignment. */
  readonly test: string;
  /** Empty unless the note is for one way in which the test fails. */
  readonly fingerprint: string;
}

/** Identifies the way in which a test has failed. It is empty for a hidden test, whose report does not say. */
export function identifyFailure({
  failure,
  hidden,
}: Pick<TestReport, "failure" | "hidden">): string {
  return failure && !hidden ? String(fingerprint(failure)) : "";
}

export function listNotesOn(notes: readonly ShownNote[], result: TestReport): ShownNote[] {
  const fitting = ["", identifyFailure(result)];
  return notes.filter((note) => note.test === result.id && fitting.includes(note.fingerprint));
}

export const listAssignmentNotes = (notes: readonly ShownNote[]): ShownNote[] =>
  notes.filter(({ test }) => test === "");

export interface ShownThread {
  readonly classId: string;
  /** The test or the line that it is about. */
  readonly title: string;
  /** The page of its submission, if it has one. */
  readonly href?: string | undefined;
  readonly state: "waiting" | "answered" | "closed";
  readonly messages: readonly {
    readonly id: string;
    readonly author: string;
    readonly time: string;
    readonly text: string;
    readonly isOwn: boolean;
    readonly isUnread: boolean;
  }[];
}

export interface LabHelp {
  /** The class that gets the student's questions. */
  readonly classId: string;
  readonly className: string;
  readonly notes: readonly ShownNote[];
  /** The newest comes first. */
  readonly threads: readonly ShownThread[];
}
