/**
 * Loads the scores of a column that is marked by hand. Each score is stored in the `Adjustment`
 * table, like an instructor's override. So it appears in the history, and it can be undone.
 */
import { group, sum } from "d3-array";
import type { Text } from "@/lib/contract/text";
import type { Queryable } from "@/lib/db";
import { capToRubric, type Mark, marksOf } from "../basics/rubric";
import {
  listedStudents,
  type Member,
  type Membership,
  requireMember,
  requireStudent,
  type Scope,
} from "../model/access";
import { getColumn, listAssignments, type ManualAssignment } from "../model/assignments";
import { appliesTo } from "../model/audience";
import { mayMark, mayReplace, mayUndo } from "../model/marking-rights";
import { compareNames } from "./filter";

/** One student's cell, as the viewer sees it. */
export interface SheetCell {
  /** It grows with each entry and each undo, so a save can tell that the cell has changed. */
  readonly version: number;
  readonly isEditable: boolean;
  /** The entry that applies now. */
  readonly entry?: {
    readonly id: string;
    /** Null if the student is excused. */
    readonly score: number | null;
    readonly marks?: readonly Mark[];
    readonly comment: string;
    /** Null if the account has been deleted. */
    readonly author: string | null;
    readonly canUndo: boolean;
  };
}

/** Loads the marks, overrides and excuses of a column or of one cell, newest first. */
export function loadCellEntries(db: Queryable, where: { assignmentId: string; memberId?: string }) {
  return db.adjustment.findMany({
    where,
    include: { author: { select: { name: true } } },
    orderBy: [{ createdAt: "desc" }, { id: "desc" }],
  });
}

type Entries = Awaited<ReturnType<typeof loadCellEntries>>;

export function toSheetCell(me: Membership, column: ManualAssignment, entries: Entries): SheetCell {
  const entry = entries.find(({ undoneAt }) => !undoneAt);
  const marks = entry && marksOf(entry);
  return {
    // An entry counts once when it is made, and once more when it is undone.
    version: sum(entries, ({ undoneAt }) => (undoneAt ? 2 : 1)),
    isEditable: mayReplace(me, column, entry),
    entry: entry && {
      id: entry.id,
      score:
        entry.hundredths === null
          ? null
          : capToRubric(column.manual.rubric, entry.hundredths / 100, marks),
      marks,
      comment: entry.reason,
      author: entry.author?.name ?? null,
      canUndo: mayUndo(me, column, entry),
    },
  };
}

export interface MarkingSheet {
  readonly column: ManualAssignment;
  /** The students who have the column, by name. */
  readonly rows: readonly { readonly student: Member; readonly cell: SheetCell }[];
}

/** Loads a column with each student's cell. All of the staff may read it. */
export async function getMarkingSheet(scope: Scope, assignmentId: string): Promise<MarkingSheet> {
  const column = await getColumn(scope, assignmentId);
  const me = await requireMember(scope);
  const students = await scope.db.classMember.findMany({
    where: { classId: scope.classId, ...listedStudents },
    omit: { ltiScores: true },
    orderBy: { id: "asc" },
  });
  const entries = group(
    await loadCellEntries(scope.db, { assignmentId }),
    ({ memberId }) => memberId,
  );
  const rows = students
    .filter((student) => appliesTo(column, student))
    .sort((a, b) => compareNames(a.name, b.name))
    .map((student) => ({ student, cell: toSheetCell(me, column, entries.get(student.id) ?? []) }));
  return { column, rows };
}

/** The paths of a student's rows in the columns where the viewer may enter a score. */
export async function listMarkingLinks(
  scope: Scope,
  memberId: string,
): Promise<{ title: Text; path: string }[]> {
  const assignments = await listAssignments(scope);
  const { me, student } = await requireStudent(scope, { id: memberId });
  return assignments
    .filter((each) => mayMark(me, each) && appliesTo(each, student))
    .map(({ title, path }) => ({ title, path: `${path}?student=${student.id}` }));
}
