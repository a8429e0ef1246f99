/** Parses the stored assignments of a class. All other code works with the result. */
import type { Text } from "@/lib/contract/text";
import { Problem } from "@/lib/i18n/problem";
import { readRubric } from "../basics/rubric";
import { dueMinuteMs } from "../basics/time";
import { type ClassSite, requireStaff, type Scope } from "./access";
import { type AssignmentRow, type Audience, isExamRow, loadAssignmentRows } from "./audience";
import { type Catalog, installedItem } from "./catalog";
import { type ExamHeading, loadExamHeadings } from "./exam";
import { type Absence, type Given, givenBeforeUpgrade, readAbsences, readGiven } from "./given";
import { parseItem, pathOfItem } from "./item";
import { type AssignmentKind, type ExamKind, isExam, type KindFields } from "./kinds";
import type { Terms } from "./terms";

/** The terms that are parsed, or that only some kinds have. */
type ParsedTerm = "opensAt" | "dueAt" | "timeLimit" | "columnName" | "rubric" | "assistantsMayMark";

interface CommonFields extends Omit<Terms, ParsedTerm>, Audience, Given {
  readonly id: string;
  readonly item: string;
  /** Its page, without the language. For a column that is marked by hand, only the staff can open it. */
  readonly path: string;
  readonly opensAt: number | null;
  readonly dueAt: number | null;

  readonly absences: readonly Absence[];
  /** The course no longer has the item, so it has no page. Its results still count. */
  readonly leftOut: boolean;
}

export type Assignment = CommonFields & KindFields;
export type AssignmentOf<Kind extends AssignmentKind> = Extract<Assignment, { kind: Kind }>;
export type ExamAssignment = AssignmentOf<ExamKind>;
export type ManualAssignment = AssignmentOf<"manual">;

/** The fields that have the same source for every kind. The title comes from the course. */
function parseCommonFields(catalog: Catalog, row: AssignmentRow): CommonFields {
  const item = installedItem(catalog, row.item);
  const fallback = item ?? { title: inBothLanguages(row.item) };
  const given = row.given ? readGiven(row.given) : givenBeforeUpgrade(fallback, Infinity);
  return {
    ...row,
    ...given,
    title: item?.title ?? given.title,
    path: pathOfItem(row.item, row.classId),
    opensAt: row.opensAt?.getTime() ?? null,
    dueAt: row.dueAt?.getTime() ?? null,
    absences: readAbsences(row.absences ?? "[]"),
    leftOut: !catalog.items.has(row.item),
  };
}

const inBothLanguages = (text: string): Text => ({ en: text, zh: text });

/** @param exam the row's exam, if it has one */
function parseAssignment(
  catalog: Catalog,
  row: AssignmentRow,
  exam: ExamHeading | undefined,
): Assignment {
  const common = parseCommonFields(catalog, row);
  const target = parseItem(row.item);
  const timeLimit = row.timeLimit ?? 0;
  switch (target.kind) {
    case "lesson":
    case "lab":
    case "stage":
    case "break-it":
      return { ...common, ...target };
    case "mission": {
      if (exam?.kind === "mission-exam")
        return { ...common, ...target, kind: exam.kind, exam: exam.id, timeLimit };
      // A mission that is now for exams only has no page on which to do it as homework.
      const isExamOnly = catalog.items.get(row.item)?.examOnly === true;
      return { ...common, ...target, leftOut: common.leftOut || isExamOnly };
    }
    case "exam": {
      const title = inBothLanguages(exam?.title ?? row.item);
      return { ...common, ...target, title, timeLimit, leftOut: false };
    }
    case "manual":
      return {
        ...common,
        ...target,
        title: inBothLanguages(row.columnName ?? row.item),
        path: `/classes/${row.classId}/assignments/${row.id}/marks`,
        leftOut: false,
        manual: {
          rubric: readRubric(row.rubric ?? "[]"),
          assistantsMayMark: row.assistantsMayMark,
        },
      };
  }
}

/** By due date. The caller has checked access. */
export async function loadAssignments(
  { db, catalog }: ClassSite,
  classId: string,
): Promise<Assignment[]> {
  const rows = await loadAssignmentRows(db, classId);
  const exams = rows.some(isExamRow) ? await loadExamHeadings(db, classId) : [];
  return rows.map((row) => {
    const exam = exams.find(({ id }) => id === row.examId);
    return parseAssignment(catalog, row, exam);
  });
}

export async function listAssignments(scope: Scope): Promise<Assignment[]> {
  return loadAssignments(scope, (await requireStaff(scope)).id);
}

export async function getAssignment(scope: Scope, id: string): Promise<Assignment> {
  const found = (await listAssignments(scope)).find((assignment) => assignment.id === id);
  if (!found) throw new Problem("not-found");
  return found;
}

/** A query filter for assignments that are not yet due. Extensions count: everyone's, or those of the given members. */
export function notYetDue(now: Date, memberId?: { in: string[] }) {
  const cutoff = new Date(now.getTime() - dueMinuteMs);
  return {
    OR: [
      { dueAt: null },
      { dueAt: { gt: cutoff } },
      { extensions: { some: { memberId, dueAt: { gt: cutoff } } } },
    ],
  };
}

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
  return assignments.filter(isExam).filter(({ exam }) => exam === examId);
}
