/** Combines a class's stored assignments with the course. Scores and pages work with the result. */
import type { Text } from "@/lib/contract/text";
import type { ExamKind, TimedExamKind } from "@/lib/db/exam-kinds";
import { Problem } from "@/lib/i18n/problem";
import { dayMs, dueMinuteMs } from "../basics/time";
import { type ClassSite, requireStaff, type Scope } from "./access";
import { type AssignedStages, findAssignedStages } from "./assigned-stages";
import { type AssignmentRow, loadAssignmentRows, parseKind } from "./assignment-rows";
import type { Audience } from "./audience";
import { type Catalog, findItem, installedItem } from "./catalog";
import { type Exam, loadExamTitles } from "./exam";
import {
  type Absence,
  type AssignedVersion,
  givenBeforeUpgrade,
  readAbsences,
  readGiven,
} from "./given";
import { pathOfItem } from "./item";
import { type AssignmentKind, hasPaper, type KindFields } from "./kinds";
import type { Terms } from "./terms";

/**
 * The settings whose stored value is not used as it is: it is parsed, or only some kinds have it.
 */
type ParsedTerm = "opensAt" | "dueAt" | "timeLimit" | "columnName" | "rubric" | "assistantsMayMark";

interface CommonFields extends Omit<Terms, ParsedTerm>, Audience, AssignedVersion {
  readonly id: string;
  readonly item: string;
  /** Its name on every page, with the stage numbers that the lab has today. */
  readonly title: Text;
  /**
   * Its name in exports and in an LMS. They match columns by name, so this is the name under which
   * it was assigned. Only an instructor changes it, by renaming an exam or a hand-marked column.
   */
  readonly columnTitle: Text;
  /**
   * Its page, without the language. For a column that is marked by hand, only the staff
   * can open it.
   */
  readonly path: string;
  readonly opensAt: number | null;
  readonly dueAt: number | null;
  readonly absences: readonly Absence[];
  /** The course no longer has the assigned work, so it has no page. Its results still count. */
  readonly leftOut: boolean;
}

export type Assignment = CommonFields & AssignedStages & KindFields;
export type AssignmentOf<Kind extends AssignmentKind> = Extract<Assignment, { kind: Kind }>;
export type ExamAssignment = AssignmentOf<ExamKind>;
export type TimedExamAssignment = AssignmentOf<TimedExamKind>;
export type ManualAssignment = AssignmentOf<"manual">;

/**
 * Parses the fields that every kind of assignment has. `given` is a snapshot of the work from when
 * it was assigned.
 */
function parseCommonFields(catalog: Catalog, row: AssignmentRow): CommonFields {
  const item = installedItem(catalog, row.item);
  const fallback = item ?? { title: inBothLanguages(row.item) };
  const given = row.given ? readGiven(row.given) : givenBeforeUpgrade(fallback, Infinity);
  return {
    ...row,
    ...given,
    title: item?.title ?? given.title,
    columnTitle: given.title,
    path: pathOfItem(row.item, row.classId),
    opensAt: row.opensAt?.getTime() ?? null,
    dueAt: row.dueAt?.getTime() ?? null,
    absences: readAbsences(row.absences ?? "[]"),
    leftOut: findItem(catalog, row.item) === undefined,
  };
}

const inBothLanguages = (text: string): Text => ({ en: text, zh: text });

function parseAssignment(
  catalog: Catalog,
  row: AssignmentRow,
  examTitles: ReadonlyMap<string, string>,
): Assignment {
  const fields = { ...parseCommonFields(catalog, row), ...parseKind(row) };
  const assignment = { ...fields, assignedStages: findAssignedStages(catalog, fields) };
  switch (assignment.kind) {
    case "lesson":
    case "lab":
    case "stage":
    case "break-it":
    case "mission-exam":
      return assignment;
    case "mission": {
      // A mission that is now for exams only has no page on which to do it as homework.
      const isExamOnly = catalog.items.get(row.item)?.examOnly === true;
      return { ...assignment, leftOut: assignment.leftOut || isExamOnly };
    }
    case "exam":
    case "problem-set": {
      const title = inBothLanguages(examTitles.get(assignment.exam) ?? row.item);
      return { ...assignment, title, columnTitle: title, leftOut: false };
    }
    case "manual": {
      const title = inBothLanguages(row.columnName ?? row.item);
      const path = `/classes/${row.classId}/assignments/${row.id}/marks`;
      return { ...assignment, title, columnTitle: title, path, leftOut: false };
    }
  }
}

/** A class's assignments, by due date. The caller has checked access. */
export async function loadAssignments(
  { db, catalog }: ClassSite,
  classId: string,
): Promise<Assignment[]> {
  const rows = await loadAssignmentRows(db, classId);
  const examTitles = rows.some(hasPaper) ? await loadExamTitles(db, classId) : new Map();
  return rows.map((row) => parseAssignment(catalog, row, examTitles));
}

/** The assignments of one exam. Each of a student's saves needs them, so it reads no others. */
export async function loadExamAssignments(
  { db, catalog }: ClassSite,
  classId: string,
  { id, kind, title }: Exam,
): Promise<ExamAssignment[]> {
  // Another section may have the same mission as other work, which a student can have kept.
  const rows = await loadAssignmentRows(db, classId, kind === "mission-exam" ? undefined : id);
  const titles = new Map([[id, title]]);
  return assignmentsOfExam(
    rows.map((row) => parseAssignment(catalog, row, titles)),
    id,
  );
}

export async function listAssignments(scope: Scope): Promise<Assignment[]> {
  return loadAssignments(scope, (await requireStaff(scope)).id);
}

export async function getAssignment(scope: Scope, id: string): Promise<Assignment> {
  const found = (await listAssignments(scope)).find((assignment) => assignment.id === id);
  if (!found) throw new Problem("not-found");
  return found;
}

/** A query filter for the assignments that are not yet due, or of which an extension is running. */
export function notYetDue(now: Date) {
  const isAhead = { dueAt: { gt: new Date(now.getTime() - dueMinuteMs) } };
  return { OR: [{ dueAt: null }, isAhead, { extensions: { some: isAhead } }] };
}

/** The time from which an exam or a problem set takes no more work, with all extensions and late days. */
export function findClosingTime(
  row: Pick<Terms, "dueAt" | "lateDays"> & { readonly extensions: readonly { dueAt: Date }[] },
): number {
  const dueDates = [row, ...row.extensions].map(({ dueAt }) => dueAt?.getTime() ?? Infinity);
  return Math.max(...dueDates) + (row.lateDays ?? 0) * dayMs + dueMinuteMs;
}

/** The link to an assignment, without the language. A lab's page then works toward this one. */
export function linkTo({ id, kind, path }: Assignment): string {
  return kind === "lab" || kind === "stage" ? `${path}#assignment-${id}` : path;
}

/** An assignment that is a column marked by hand. Throws `not-found` for any other kind. */
export async function getColumn(scope: Scope, id: string): Promise<ManualAssignment> {
  const assignment = await getAssignment(scope, id);
  if (assignment.kind !== "manual") throw new Problem("not-found");
  return assignment;
}

/** An exam has one assignment for the whole class, or one for each section. */
export function assignmentsOfExam(
  assignments: readonly Assignment[],
  examId: string,
): ExamAssignment[] {
  return assignments.filter(hasPaper).filter(({ exam }) => exam === examId);
}
