/** Decides which students have an assignment. */
import { group } from "d3-array";
import type { Queryable } from "@/lib/db";
import { sectionKey } from "../basics/sections";

export interface Audience {
  /** Empty for the whole class. */
  readonly section: string;
  /**
   * The item is also assigned to this section in another case, which release 0.2.0 allowed. Then
   * the spelling decides, so that no student has it twice.
   */
  readonly matchCase?: boolean;
  /**
   * The students who have changed sections, by member id. The value is true if they kept this
   * assignment, and false if they kept another assignment of the same item.
   */
  readonly kept?: ReadonlyMap<string, boolean>;
}

/** Without the student's `id`, only their section decides. */
export function appliesTo(
  { section, matchCase, kept }: Audience,
  student: { id?: string; section: string },
): boolean {
  const isKept = student.id === undefined ? undefined : kept?.get(student.id);
  if (isKept !== undefined) return isKept;
  if (section === "" || section === student.section) return true;
  return !matchCase && sectionKey(section) === sectionKey(student.section);
}

/** The rows of a class's assignments, by due date, each with its audience. */
export async function loadAssignmentRows(db: Queryable, classId: string) {
  const rows = await db.assignment.findMany({
    where: { classId },
    orderBy: [{ dueAt: { sort: "asc", nulls: "last" } }, { createdAt: "asc" }, { id: "asc" }],
  });
  const kept = rows.some(({ section }) => section !== "")
    ? await db.keptAssignment.findMany({ where: { assignment: { classId } } })
    : [];
  const itemOf = new Map(rows.map(({ id, item }) => [id, item]));
  const keptByItem = group(kept, ({ assignmentId }) => itemOf.get(assignmentId));
  return rows.map((row) => ({
    ...row,
    matchCase: rows.some(
      (other) =>
        other !== row &&
        other.item === row.item &&
        sectionKey(other.section) === sectionKey(row.section),
    ),
    kept: new Map(
      keptByItem.get(row.item)?.map((each) => [each.memberId, each.assignmentId === row.id]),
    ),
  }));
}

export type AssignmentRow = Awaited<ReturnType<typeof loadAssignmentRows>>[number];

/** Like `isExam`, for code that has a transaction but no catalog to parse the row with. */
export const isExamRow = ({ examId }: { readonly examId: string | null }): boolean =>
  examId !== null;
