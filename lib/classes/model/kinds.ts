/**
 * The kinds of assignment, and the questions that code asks about them. The browser
 * imports this file too.
 */
import type { ExamKind, TimedExamKind } from "@/lib/db/exam-kinds";
import type { ManualColumn } from "../basics/rubric";
import type { Target } from "./item";

type TargetOf<Kind> = Extract<Target, { kind: Kind }>;

interface ExamFields {
  /** The id of the exam. */
  readonly exam: string;
  /** The length of a sitting, in minutes. */
  readonly timeLimit: number;
}

/** The fields that depend on an assignment's kind. */
export type KindFields =
  | TargetOf<"lesson" | "lab" | "stage" | "break-it" | "mission">
  | (TargetOf<"exam"> & ExamFields)
  /**
   * An exam of a single mission. Its assignment names the mission as the assigned work, and each
   * section gets a separate exam.
   */
  | (Omit<TargetOf<"mission">, "kind"> & { readonly kind: "mission-exam" } & ExamFields)
  | (TargetOf<"problem-set"> & { readonly timeLimit: null })
  | (TargetOf<"manual"> & { readonly manual: ManualColumn });

export type AssignmentKind = KindFields["kind"];

/** Either an assignment, or a piece of work that could be assigned. */
type Work = KindFields | Target;
type Only<Each, Kind> = Extract<Each, { kind: Kind }>;

/** Whether it earns points. The server cannot verify that a lesson was read. */
export function hasScore({ kind }: Pick<Work, "kind">): boolean {
  switch (kind) {
    case "lab":
    case "stage":
    case "break-it":
    case "mission":
    case "mission-exam":
    case "exam":
    case "problem-set":
    case "manual":
      return true;
    case "lesson":
      return false;
  }
}

/** Whether students sit it under a time limit. */
export function isExam<Each extends Work>(work: Each): work is Only<Each, TimedExamKind> {
  switch (work.kind) {
    case "exam":
    case "mission-exam":
      return true;
    case "lesson":
    case "lab":
    case "stage":
    case "break-it":
    case "mission":
    case "problem-set":
    case "manual":
      return false;
  }
}

/** Whether each student gets a paper of tasks, as in an exam or a problem set. */
export function hasPaper<Each extends Work>(work: Each): work is Only<Each, ExamKind> {
  return work.kind === "problem-set" || isExam(work);
}

/** Whether it consists of one mission, as homework or as an exam. */
export function isMission<Each extends Work>(
  work: Each,
): work is Only<Each, "mission" | "mission-exam"> {
  switch (work.kind) {
    case "mission":
    case "mission-exam":
      return true;
    case "lesson":
    case "lab":
    case "stage":
    case "break-it":
    case "exam":
    case "problem-set":
    case "manual":
      return false;
  }
}

/** Whether students submit files for it, which a lab's tests grade. */
export function isLabWork<Each extends Work>(
  work: Each,
): work is Only<Each, "lab" | "stage" | "break-it"> {
  switch (work.kind) {
    case "lab":
    case "stage":
    case "break-it":
      return true;
    case "lesson":
    case "mission":
    case "mission-exam":
    case "exam":
    case "problem-set":
    case "manual":
      return false;
  }
}

/** The id under which a lab's files or a mission's recording are submitted. */
export function labIdOf(work: Work): string | undefined {
  return isLabWork(work) || isMission(work) ? work.lab : undefined;
}

/** The kinds whose solution is withheld until a student passes, or an instructor releases it. */
export const withholdingKinds = ["lab", "stage", "mission"] as const;

export function mayWithhold<Each extends Work>(
  work: Each,
): work is Only<Each, (typeof withholdingKinds)[number]> {
  return withholdingKinds.some((kind) => kind === work.kind);
}

/** Whether it can have missions. A problem set has only questions. */
export const mayHaveRuns = (work: Work): boolean => isExam(work) || isMission(work);

export function missionIdOf(work: Work): string | undefined {
  return isMission(work) ? work.mission : undefined;
}

export function examIdOf(work: Work): string | undefined {
  return hasPaper(work) ? work.exam : undefined;
}

/** Whether work after the due date loses a share of its points for each day. */
export function hasLatePenalty({ kind }: Pick<Work, "kind">): boolean {
  switch (kind) {
    case "lab":
    case "stage":
    case "break-it":
    case "mission":
    case "problem-set":
      return true;
    case "lesson":
    case "mission-exam":
    case "exam":
    case "manual":
      return false;
  }
}
