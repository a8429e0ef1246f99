/** Loads a class's assignments. */
import { Problem } from "@/lib/i18n/problem";
import type { Criterion, ManualColumn } from "../basics/rubric";
import { dueMinuteMs } from "../basics/time";
import { requireStaff, type Scope, type Site } from "./access";
import { type AssignmentRow, type Audience, loadAssignmentRows } from "./audience";
import { installedItem, type Target, targetOf } from "./catalog";
import { loadExamTitles } from "./exam";
import { type Absence, type Given, givenOf, parseAbsences } from "./given";

export interface Assignment extends Target, Audience, Given {
  readonly id: string;
  readonly item: string;
  readonly opensAt: number | null;
  readonly dueAt: number | null;
  readonly points: number;
  readonly partialCredit: boolean;
  readonly withholdReference: boolean;
  readonly latePenalty: number;
  /** The length of an exam's sitting, in minutes. */
  readonly timeLimit?: number | null;
  readonly absences?: readonly Absence[];
  /** The course no longer has the item, so it has no page. Its results still count. */
  readonly leftOut?: boolean;
  /** The name of the category that was chosen for it. Without one, its kind decides. */
  readonly category?: string | null;
  /** Present if it is marked by hand. Its `path` then leads to the staff's page for entering scores. */
  readonly manual?: ManualColumn;
}

/** A column that is marked by hand is not in the catalog, so its row describes it. */
function manualFields({ id, classId, columnName, rubric, assistantsMayMark }: AssignmentRow) {
  if (columnName === null || rubric === null) return undefined;
  return {
    title: { en: columnName, zh: columnName },
    path: `/classes/${classId}/assignments/${id}/marks`,
    leftOut: false,
    manual: { rubric: JSON.parse(rubric) as Criterion[], assistantsMayMark },
  };
}

/** By due date. The caller has checked access. */
export async function loadAssignments(
  { db, catalog }: Site,
  classId: string,
): Promise<Assignment[]> {
  const rows = await loadAssignmentRows(db, classId);
  const examTitles = await loadExamTitles(db, classId, rows);
  return rows.map((row) => {
    const target = targetOf(row.item, classId);
    const item = installedItem(catalog, row.item);
    const given = row.given
      ? (JSON.parse(row.given) as Given)
      : { ...givenOf(item ?? { title: { en: row.item, zh: row.item } }), upgradedAt: Infinity };
    const examTitle = examTitles.get(row.examId ?? "");
    // A mission that is now for exams only has no page on which to do it as homework.
    const isOffered = catalog.items.has(row.item) && !(item?.examOnly && !row.examId);
    return {
      ...row,
      ...target,
      exam: row.examId ?? undefined,
      leftOut: !isOffered,
      ...given,
      title: item?.title ?? given.title,
      absences: parseAbsences(row.absences),
      ...(examTitle && { leftOut: false, title: { en: examTitle, zh: examTitle } }),
      opensAt: row.opensAt?.getTime() ?? null,
      dueAt: row.dueAt?.getTime() ?? null,
      ...manualFields(row),
    };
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

export type ManualAssignment = Assignment & { readonly manual: ManualColumn };

export async function getColumn(scope: Scope, id: string): Promise<ManualAssignment> {
  const { manual, ...assignment } = await getAssignment(scope, id);
  if (!manual) throw new Problem("not-found");
  return { ...assignment, manual };
}
